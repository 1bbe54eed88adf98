package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.HoldEntity;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.EntityHolds;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Keeps one entity at rest while it is mended. Its methods are called one after the other. */
final class Hold {
  /** The mend stops an actor that has not ended in this time. */
  private static final Duration STOP_TIME = EntityHolds.MAX_TIME.dividedBy(2);

  /** Leaves the mend's command time to arrive before the hold ends. */
  private static final Duration PLAN_TIME = EntityHolds.MAX_TIME.minusSeconds(1);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(160);

  private final Shard shard;
  private final String id;
  private final long number;
  private final Steps steps;
  private volatile long beginNanos;

  /**
   * @param number random, and not 0
   */
  Hold(StoredEntity entity, long number, Steps steps) {
    this.shard = entity.shard();
    this.id = entity.id();
    this.number = number;
    this.steps = steps;
  }

  /** Returns the entity's status when it has finished its commands, or has had the time to. */
  CompletionStage<MendStatus> begin() {
    return send(HoldEntity.Step.BEGIN)
        .thenCompose(begun -> {
          beginNanos = steps.nowNanos();
          return awaitStop(FIRST_PAUSE);
        });
  }

  private CompletionStage<MendStatus> awaitStop(Duration pause) {
    Duration next = pause.compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : pause;
    return steps
        .pause(pause)
        .thenCompose(paused -> StoredEntity.statusOf(shard, id))
        .thenCompose(status ->
            hasStopped(status) || hasLasted(STOP_TIME) ? completedStage(status) : awaitStop(next));
  }

  /** Returns whether the entity's actor has ended for this hold. */
  boolean hasStopped(MendStatus status) {
    return status.getStoppedFor() == number;
  }

  /** Refuses a mend that would stop an entity that has got its messages again. */
  void requireLasts() {
    if (hasLasted(PLAN_TIME)) {
      throw new Refusal(
          "its repair has taken longer than the %d s for which its commands can wait: repeat the repair when it has fewer"
              .formatted(EntityHolds.MAX_TIME.toSeconds()));
    }
  }

  private boolean hasLasted(Duration time) {
    return steps.nowNanos() - beginNanos > time.toNanos();
  }

  /** Lets the entity go on without a mend. If that fails, the hold ends by itself. */
  void end() {
    send(HoldEntity.Step.END);
  }

  private CompletionStage<?> send(HoldEntity.Step step) {
    HoldEntity.Builder hold =
        HoldEntity.newBuilder().setPersistenceId(id).setHold(number).setStep(step);
    return shard.write(Command.newBuilder().setHoldEntity(hold).build());
  }
}
