package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.persistence.internal.settings.Section;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of all entity types, from {@code troupe.sharding.entities}.
 *
 * @param maxHeldMessages the number of messages of one type that may wait for a leader on a node,
 *     and for a quorum in a shard
 * @param maxHeldTime how long a message may wait for a leader
 * @param stopTimeout how long an entity may take to stop when its shard is handed over
 * @param passivationTimeout after which an entity that is being passivated is stopped by force
 * @param refusesHopelessAsks whether asks that would time out in an overload fail at once
 * @param dropsTimedOutAsks whether plain asks that have timed out in an outage are dropped
 * @param interruptsAsks whether a plain ask fails at once when its node has died
 * @param keyRetention how long the receipt of a caller's key is kept
 * @param overdueAfter how long a send or a timer may be due before health names it
 * @param leases whether the leaders of shards have leases
 * @param underLease the entity types whose messages wait only for the lease, not for a quorum
 * @param quickTakeover the daemon processes whose workers do not wait for their predecessors
 */
public record EntitySettings(
    int maxHeldMessages,
    Duration maxHeldTime,
    Duration stopTimeout,
    Optional<Duration> passivationTimeout,
    boolean refusesHopelessAsks,
    boolean dropsTimedOutAsks,
    boolean interruptsAsks,
    Duration keyRetention,
    Duration overdueAfter,
    boolean leases,
    List<String> underLease,
    List<String> quickTakeover) {
  private static final int PEKKO_BUFFER_SIZE = 100_000;

  public EntitySettings {
    underLease = List.copyOf(underLease);
    quickTakeover = List.copyOf(quickTakeover);
  }

  /**
   * Reads and checks the settings.
   *
   * @throws TroupeConfigurationException naming the key and the fix
   */
  public static EntitySettings read(Config system) {
    Section store = StoreSettings.section(system);
    boolean leases = store.flag("raft.leases");
    List<String> underLease = ConfigLists.strings(system, store.pathOf("entities.under-lease"));
    store.require(
        leases || underLease.isEmpty(),
        "entities.under-lease",
        "turn " + store.pathOf("raft.leases") + " on, on all nodes, or leave the list empty");
    store.require(
        !store.flag("entities.drop-timed-out-asks") || store.flag("entities.interrupt-asks"),
        "entities.drop-timed-out-asks",
        "turn it off, or turn troupe.sharding.entities.interrupt-asks on");
    return new EntitySettings(
        store
            .heapFor("entities.max-held-messages")
            .queue(store.number("entities.max-held-messages")),
        store.duration("entities.max-held-time"),
        store.duration("entities.stop-timeout"),
        store.text("entities.passivation-timeout").equals("off")
            ? stopTimeoutOfPekko(system)
            : Optional.of(
                store.duration(
                    "entities.passivation-timeout", Duration.ofSeconds(1), Duration.ofDays(366))),
        store.flag("entities.refuse-hopeless-asks"),
        store.flag("entities.drop-timed-out-asks"),
        store.flag("entities.interrupt-asks"),
        store.duration("entities.key-retention", RowLimits.SHORT_RETENTION, Duration.ofDays(366)),
        store.duration("entities.overdue-after", Duration.ofSeconds(1), Duration.ofDays(366)),
        leases,
        underLease,
        ConfigLists.strings(system, store.pathOf("entities.quick-takeover")));
  }

  /** Only Pekko 2 has this key. Pekko checks its value when it reads the settings of a type. */
  private static Optional<Duration> stopTimeoutOfPekko(Config system) {
    String key = "pekko.cluster.sharding.passivation.stop-timeout";
    return system.hasPath(key)
            && !Set.of("off", "none").contains(system.getString(key).toLowerCase(Locale.ROOT))
        ? Optional.of(system.getDuration(key))
        : Optional.empty();
  }

  /** Returns Pekko's {@code buffer-size} if it was changed, and otherwise Troupe's own bound. */
  public int maxBuffered(int pekkoBufferSize) {
    return pekkoBufferSize == PEKKO_BUFFER_SIZE ? maxHeldMessages : pekkoBufferSize;
  }
}
