package io.troupe.sharding.internal.cluster.placement;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.concurrent.ExecutionContext;

/**
 * Delays the coordinated shutdown of a node while a shard that has no majority without it is
 * getting a third replica. It gives up when the shards stop moving, as the other nodes may be
 * leaving, too; the timeout of Pekko's phase bounds the whole wait.
 */
public final class Departure {
  private static final int SAFE_REPLICAS = 3;
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** The number of pauses without a new placement after which the node leaves all the same. */
  private static final int MAX_IDLE_PAUSES = 40;

  private final NodeId self;
  private final ReplicaHost host;
  private final int replicas;
  private final Supplier<Optional<Placement>> placement;
  private final ExecutionContext executor;
  private final CompletableFuture<Done> done = new CompletableFuture<>();

  private Departure(
      ActorSystem<?> system, ReplicaHost host, Supplier<Optional<Placement>> placement) {
    this.self = host.self().orElseThrow();
    this.host = host;
    this.replicas = system.settings().config().getInt("troupe.sharding.replicas");
    this.placement = placement;
    this.executor = system.dispatchers().lookup(ShardingDispatcher.SELECTOR);
  }

  /**
   * Adds the task to the coordinated shutdown, after the hand-over of leaders.
   *
   * @param placement returns the newest one, on any thread
   */
  public static void register(
      ActorSystem<?> system, ReplicaHost host, Supplier<Optional<Placement>> placement) {
    Departure departure = new Departure(system, host, placement);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseClusterShardingShutdownRegion(),
            "troupe-wait-for-replicas",
            () -> {
              departure.check(Optional.empty(), 0);
              return departure.done;
            });
  }

  private void check(Optional<Placement> before, int idlePauses) {
    Optional<Placement> now = placement.get();
    if (now.filter(this::isNeeded).isEmpty() || idlePauses >= MAX_IDLE_PAUSES) {
      done.complete(Done.getInstance());
    } else {
      int idle = now.equals(before) ? idlePauses + 1 : 0;
      host.scheduler().scheduleOnce(PAUSE, () -> check(now, idle), executor);
    }
  }

  private boolean isNeeded(Placement now) {
    long there = now.members().stream().filter(member -> host.isReachable(member.node())).count();
    return Math.min(replicas, there) >= SAFE_REPLICAS
        && now.table().replicas().stream()
            .anyMatch(nodes -> nodes.contains(self) && nodes.size() < SAFE_REPLICAS);
  }
}
