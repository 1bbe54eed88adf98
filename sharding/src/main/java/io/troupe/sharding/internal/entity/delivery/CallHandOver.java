package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.ShardHandOver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * Holds up the hand-over of a shard while its calls are under way, so that the next leader need not
 * make them again. Calls stop before the entities, which can therefore take the outcomes. Belongs
 * to the {@link LeaderWork}.
 */
final class CallHandOver implements ShardHandOver.Entities {
  private static final String NAME = NodeCalls.asType("");
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Leaves the entities some of the time for which the group waits. */
  private static final Duration PATIENCE_IF_URGENT = Duration.ofSeconds(2);

  private final LeaderWork work;
  private final List<CompletableFuture<Done>> waiting = new ArrayList<>();
  private @Nullable Runnable wakeLeader;
  private boolean isStopping;

  private CallHandOver(LeaderWork work) {
    this.work = work;
  }

  /** Call it once for a shard. */
  static CallHandOver of(Shard shard, LeaderWork work) {
    CallHandOver calls = new CallHandOver(work);
    shard.group().watchLeader(now -> calls.resume());
    shard.handOver().addWorkers(NAME, () -> {});
    shard.handOver().add(NAME, calls);
    return calls;
  }

  /**
   * Sets who makes the calls of the shard.
   *
   * @param wake is run when {@link #isStopping} changes; null for nobody
   */
  void watch(@Nullable Runnable wake) {
    wakeLeader = wake;
    if (wake == null) {
      letGo();
    }
  }

  /** Returns whether no attempt may begin. */
  boolean isStopping() {
    return isStopping;
  }

  /** Lets the hand-over go on. */
  void letGo() {
    List<CompletableFuture<Done>> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(stopped -> stopped.complete(Done.getInstance()));
  }

  @Override
  public void stop(boolean isUrgent, CompletableFuture<Done> stopped) {
    work.schedule(
        isUrgent ? PATIENCE_IF_URGENT : PATIENCE, () -> stopped.complete(Done.getInstance()));
    work.execute(() -> {
      waiting.add(stopped);
      setStopping(true);
    });
  }

  @Override
  public void resume() {
    work.execute(() -> setStopping(false));
  }

  private void setStopping(boolean stops) {
    isStopping = stops;
    if (wakeLeader != null) {
      wakeLeader.run();
    }
    if (wakeLeader == null || !stops) {
      letGo();
    }
  }
}
