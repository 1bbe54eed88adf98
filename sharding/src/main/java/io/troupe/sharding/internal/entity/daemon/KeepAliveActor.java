package io.troupe.sharding.internal.entity.daemon;

import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.sharding.ShardRegion.StartEntity;
import org.apache.pekko.cluster.sharding.ShardRegion.StartEntityAck;

/**
 * Starts the workers of one daemon process whose shards this node leads: when it becomes their
 * leader, and then at intervals. The region sees to it that none runs twice.
 */
final class KeepAliveActor extends AbstractBehavior<Object> {
  /**
   * A start is repeated after this time, and then after twice as long each time: the region may
   * have heard of the new leader later than this actor, and have sent it to the old one.
   */
  private static final Duration FIRST_RETRY = Duration.ofMillis(50);

  /**
   * @param type of the entities that the workers are
   * @param interval after which a worker that has stopped by itself is started again
   */
  record Setup(
      String type,
      int workers,
      Duration interval,
      org.apache.pekko.actor.ActorRef region,
      NodeRun run,
      ShardAccess shards) {}

  private record LeaderChanged(List<String> workers, boolean isThisNode) {}

  private record KeepAlive() {}

  private record Retry(int pauses) {}

  private record Resumed(List<String> workers) {}

  private final Setup setup;
  private final TimerScheduler<Object> timers;
  private final Set<String> here = new HashSet<>();
  private final Set<String> unconfirmed = new HashSet<>();

  private KeepAliveActor(ActorContext<Object> context, TimerScheduler<Object> timers, Setup setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    ActorRef<Object> self = context.getSelf();
    setup.shards().open().thenAccept(self::tell);
    timers.startTimerWithFixedDelay(new KeepAlive(), setup.interval());
  }

  static Behavior<Object> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new KeepAliveActor(context, timers, setup)));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Shards.class, this::watchLeaders)
        .onMessage(LeaderChanged.class, this::onLeaderChanged)
        .onMessage(KeepAlive.class, keepAlive -> start(here))
        .onMessage(Retry.class, retry -> startUnconfirmed(retry.pauses()))
        .onMessage(Resumed.class, this::onResumed)
        .onMessage(StartEntityAck.class, this::onStarted)
        .build();
  }

  private Behavior<Object> watchLeaders(Shards shards) {
    Map<Integer, List<String>> byShard = new HashMap<>();
    for (int number = 0; number < setup.workers(); number++) {
      byShard
          .computeIfAbsent(shards.numberOf(setup.type() + "|" + number), shard -> new ArrayList<>())
          .add(String.valueOf(number));
    }
    ActorRef<Object> self = getContext().getSelf();
    byShard.forEach((number, workers) -> {
      Shard shard = shards.all().get(number);
      shard.handOver().addWorkers(setup.type(), () -> self.tell(new Resumed(workers)));
      shard
          .group()
          .watchLeader(now -> self.tell(new LeaderChanged(workers, now.isOf(setup.run().self()))));
    });
    if (!byShard.isEmpty()) {
      setup.shards().usedTypes().of(setup.type()).runsByItselfIn(byShard.keySet());
    }
    return this;
  }

  private Behavior<Object> onResumed(Resumed resumed) {
    resumed.workers().stream().filter(here::contains).forEach(unconfirmed::add);
    return startUnconfirmed(0);
  }

  private Behavior<Object> onLeaderChanged(LeaderChanged changed) {
    if (!changed.isThisNode()) {
      changed.workers().forEach(here::remove);
      changed.workers().forEach(unconfirmed::remove);
      return this;
    }
    here.addAll(changed.workers());
    unconfirmed.addAll(changed.workers());
    return startUnconfirmed(0);
  }

  private Behavior<Object> startUnconfirmed(int pauses) {
    Duration retryAfter = new Backoff(FIRST_RETRY, setup.interval()).pause(pauses);
    if (!unconfirmed.isEmpty() && retryAfter.compareTo(setup.interval()) < 0) {
      timers.startSingleTimer(Retry.class, new Retry(pauses + 1), retryAfter);
    }
    return start(unconfirmed);
  }

  private Behavior<Object> start(Set<String> workers) {
    org.apache.pekko.actor.ActorRef self = Adapter.toClassic(getContext().getSelf());
    workers.forEach(worker -> setup.region().tell(new StartEntity(worker), self));
    return this;
  }

  /** An answer from another node is one to a start that an earlier leader has carried out. */
  private Behavior<Object> onStarted(StartEntityAck started) {
    if (setup.shards().hosted().termOf(setup.type() + "|" + started.entityId()).isPresent()) {
      unconfirmed.remove(started.entityId());
    }
    return this;
  }
}
