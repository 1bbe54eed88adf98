package io.troupe.sharding.internal.backup;

import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the schedule's increments while a long backup is copied under the same lock. No increment
 * runs while the long backup takes a cut. So the order of all cuts is known without a clock, and
 * between two cuts of long backups no cut is open, which lets an erasure's scrub end. Thread-safe.
 */
final class InterimIncrements implements BackupTask.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(InterimIncrements.class);

  /** Takes one increment. */
  interface Taker {
    /**
     * Returns when the increment is stored.
     *
     * @param earlier a backup of the chain to extend; empty for the newest chain
     */
    CompletionStage<BackupTask.Result> take(
        Optional<Manifest> earlier, BackupTask.Listener listener);
  }

  /** The long backup that is being copied. */
  private record Copying(String attempt, long bases, long oldestBase) {}

  private final Duration interval;
  private final Taker taker;
  private final Steps steps;

  /** The end of the chain that the long backups replace; null if they go to another target. */
  private @Nullable Manifest oldChainEnd;

  private @Nullable Copying copying;
  private CompletionStage<Boolean> running = CompletableFuture.completedStage(true);
  private BackupTask.@Nullable Result newest;
  private long lastTryNanos;

  /** The generations that backups have begun since the oldest base of the long backup. */
  private long generations;

  private String failure = "";

  /**
   * @param age of the schedule's last good backup
   */
  InterimIncrements(
      Optional<Manifest> oldChainEnd, Duration interval, Duration age, Taker taker, Steps steps) {
    this.oldChainEnd = oldChainEnd.orElse(null);
    this.interval = interval;
    this.taker = taker;
    this.steps = steps;
    this.lastTryNanos = steps.nowNanos() - age.toNanos();
  }

  /**
   * Returns the time between increments. The long backup must stay among the bases that the shards
   * know. So once half of these are used up, the time doubles with each further fortieth.
   */
  static Duration intervalAfter(long generations, Duration usual) {
    long beyondHalf = Math.min(generations, ChangeIndex.MAX_BASES) - ChangeIndex.MAX_BASES / 2;
    return usual.multipliedBy(1L << (Math.max(0, beyondHalf) / (ChangeIndex.MAX_BASES / 40)));
  }

  /** Returns the old chain's last increment, if it holds a later moment than a long backup. */
  synchronized Optional<BackupTask.Result> laterThan(BackupTask.Result backup) {
    return Optional.ofNullable(newest)
        .filter(increment -> oldChainEnd != null && increment.cutNanos() - backup.cutNanos() > 0);
  }

  @Override
  public synchronized void beforeCopy(BackupWriter writer, long bases, long oldestBase) {
    if (oldChainEnd != null) {
      writer.overlapAfter(oldChainEnd);
    }
    Copying now = new Copying(writer.attemptName(), bases, oldestBase);
    copying = now;
    generations = bases - oldestBase;
    steps.repeat(() -> steps.pause(Schedule.CHECK_INTERVAL).thenCompose(paused -> takeIfDue(now)));
  }

  @Override
  public synchronized CompletionStage<Boolean> afterCopy() {
    copying = null;
    return running;
  }

  /** Returns whether the long backup was still being copied. */
  private synchronized CompletionStage<Boolean> takeIfDue(Copying backup) {
    Duration waited = Duration.ofNanos(steps.nowNanos() - lastTryNanos);
    if (!backup.equals(copying) || waited.compareTo(intervalAfter(generations, interval)) < 0) {
      return CompletableFuture.completedStage(backup.equals(copying));
    }
    lastTryNanos = steps.nowNanos();
    running =
        taker
            .take(
                Optional.ofNullable(oldChainEnd),
                (writer, bases, base) -> onCut(backup, writer, bases))
            .handle(this::onEnd);
    return running;
  }

  private synchronized void onCut(Copying backup, BackupWriter writer, long bases) {
    generations = bases - backup.oldestBase();
    if (oldChainEnd != null) {
      writer.takeDuring(backup.attempt());
    }
  }

  private synchronized boolean onEnd(
      BackupTask.@Nullable Result result, @Nullable Throwable thrown) {
    if (result != null) {
      newest = result;
      oldChainEnd = oldChainEnd == null ? null : result.manifest().orElseThrow();
      failure = "";
    } else if (thrown != null && !Job.reasonOf(thrown).equals(failure)) {
      failure = Job.reasonOf(thrown);
      LOG.warn(
          "No increment could be taken during a long backup; this is tried again: {}", failure);
    }
    return true;
  }
}
