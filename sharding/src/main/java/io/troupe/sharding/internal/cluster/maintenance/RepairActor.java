package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.database.Damage;
import io.troupe.sharding.internal.shard.database.Repair;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the evidence that the {@link Repair} of a damaged database needs, in rounds. A round asks
 * this node's damaged replicas where their logs begin, and then the other nodes whether they have a
 * state that reaches those logs. No evidence outlives its round. Blocks on files.
 */
final class RepairActor extends AbstractBehavior<RepairActor.Event> {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The time for which this node's replicas are waited for. */
  private static final Duration LOCAL_WAIT = Duration.ofMillis(250);

  /** The messages to this actor. */
  sealed interface Event {}

  private record Begin() implements Event {}

  private record LogStart(long round, int shard, long index) implements Event {}

  private record AskOthers() implements Event {}

  private record Confirmed(Set<Integer> shards) implements Event {}

  /**
   * The dependencies of this actor.
   *
   * @param askOthers takes the index after which each damaged shard's log begins here, and returns
   *     the shards of which another node confirms a state that goes as far
   */
  record Setup(
      Repair repair,
      ReplicaHost host,
      List<Shard> shards,
      Function<Map<Integer, Long>, CompletionStage<Set<Integer>>> askOthers) {}

  private final Setup setup;
  private final TimerScheduler<Event> timers;
  private final Map<Integer, Long> logStarts = new TreeMap<>();
  private long round;

  private RepairActor(ActorContext<Event> context, TimerScheduler<Event> timers, Setup setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    timers.startSingleTimer(new Begin(), INTERVAL);
  }

  static Behavior<Event> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RepairActor(context, timers, setup)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(Begin.class, begin -> onBegin())
        .onMessage(LogStart.class, this::onLogStart)
        .onMessage(AskOthers.class, ask -> onAskOthers())
        .onMessage(Confirmed.class, this::onConfirmed)
        .build();
  }

  private Behavior<Event> onBegin() {
    Damage damage = setup.repair().isNeeded() ? setup.repair().check().orElse(null) : null;
    if (damage == null) {
      timers.startSingleTimer(new Begin(), INTERVAL);
      return this;
    }
    long asked = ++round;
    logStarts.clear();
    for (int shard : damage.shards()) {
      logStarts.put(shard, Long.MAX_VALUE);
      getContext()
          .pipeToSelf(
              setup.shards().get(shard).group().status(),
              (status, stopped) -> new LogStart(asked, shard, logStart(status)));
    }
    timers.startSingleTimer(new AskOthers(), LOCAL_WAIT);
    return this;
  }

  private static long logStart(@Nullable GroupStatus status) {
    return status == null || status.lastIndex() == 0 ? Long.MAX_VALUE : status.snapshotIndex();
  }

  private Behavior<Event> onLogStart(LogStart start) {
    if (start.round() == round) {
      logStarts.put(start.shard(), start.index());
    }
    return this;
  }

  private Behavior<Event> onAskOthers() {
    getContext()
        .pipeToSelf(
            setup.askOthers().apply(new TreeMap<>(logStarts)),
            (shards, failure) -> new Confirmed(failure == null ? shards : Set.of()));
    return this;
  }

  /** No other node is needed for a log that has every entry, or for a shard that has moved away. */
  private Behavior<Event> onConfirmed(Confirmed confirmed) {
    Set<Integer> replaceable = new TreeSet<>(confirmed.shards());
    logStarts.keySet().stream()
        .filter(shard -> logStarts.getOrDefault(shard, Long.MAX_VALUE) == 0 || !isHeld(shard))
        .forEach(replaceable::add);
    setup.repair().proceed(replaceable);
    timers.startSingleTimer(new Begin(), INTERVAL);
    return this;
  }

  private boolean isHeld(int shard) {
    return setup.host().hasReplica(setup.shards().get(shard).group().id());
  }
}
