package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.HoldEntity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The entities of a shard that must rest for a mend. Every replica knows them, so that a new leader
 * goes on with a hold. They are no part of the replicated state: a replica that lacks a hold can
 * only make the shard refuse the mend. Thread-safe.
 */
public final class EntityHolds {
  /** A hold ends by itself after this time, by each replica's own clock. */
  public static final Duration MAX_TIME = Duration.ofSeconds(10);

  private static final int MAX_HOLDS = 1_024;

  /** A hold that lasts, with its random number. */
  public record Hold(long number, Duration timeLeft) {}

  private record Entry(long number, long endNanos, boolean isStopped) {}

  private final LongSupplier nanos;
  private final Map<String, Entry> byId = new LinkedHashMap<>();
  private final Set<Consumer<String>> watchers = new CopyOnWriteArraySet<>();

  public EntityHolds(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Adds one who is told of the holds that last, and on the replica's thread of each that begins or
   * is ended.
   *
   * @param watcher gets the persistence id, and must return at once
   */
  public synchronized void watch(Consumer<String> watcher) {
    watchers.add(watcher);
    List.copyOf(byId.keySet()).forEach(watcher);
  }

  public void unwatch(Consumer<String> watcher) {
    watchers.remove(watcher);
  }

  public synchronized void apply(HoldEntity step) {
    String id = step.getPersistenceId();
    long now = nanos.getAsLong();
    byId.values().removeIf(entry -> entry.endNanos() - now <= 0);
    Optional<Entry> named =
        Optional.ofNullable(byId.get(id)).filter(entry -> entry.number() == step.getHold());
    switch (step.getStep()) {
      case BEGIN -> {
        if (byId.size() < MAX_HOLDS) {
          byId.put(id, new Entry(step.getHold(), now + MAX_TIME.toNanos(), false));
          watchers.forEach(each -> each.accept(id));
        }
      }
      case STOPPED ->
          named.ifPresent(it -> byId.put(id, new Entry(it.number(), it.endNanos(), true)));
      case END -> named.ifPresent(it -> end(id));
      case STEP_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalStateException(
              "a command of a later release of Troupe: upgrade this node");
    }
  }

  /** Ends the hold of an id, if it has one. */
  public synchronized void end(String id) {
    if (byId.remove(id) != null) {
      watchers.forEach(each -> each.accept(id));
    }
  }

  public synchronized Optional<Hold> of(String id) {
    return Optional.ofNullable(byId.get(id))
        .map(it -> new Hold(it.number(), Duration.ofNanos(it.endNanos() - nanos.getAsLong())))
        .filter(hold -> hold.timeLeft().toNanos() > 0);
  }

  /** Returns the number of the hold for which an entity's actor has ended; 0 if there is none. */
  synchronized long stoppedFor(String id) {
    Entry entry = byId.get(id);
    return entry != null && entry.isStopped() && of(id).isPresent() ? entry.number() : 0;
  }
}
