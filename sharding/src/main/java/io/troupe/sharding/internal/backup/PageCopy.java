package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.cut.Checkpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The pages of one cut on their way into one writer. Call a method when the one before has ended.
 */
final class PageCopy {

  /**
   * Pages of so many shards are read side by side, and so lie side by side in the pieces. A restore
   * loads them in that order: with fewer it would wait for commits, with more for compactions.
   */
  private static final int SHARDS_AT_ONCE = 4;

  /**
   * The result of reading one cut.
   *
   * @param manifest empty if the backup goes on, or is skipped
   */
  record Outcome(Optional<Manifest> manifest, boolean goesOn) {
    static final Outcome INTERRUPTED = new Outcome(Optional.empty(), true);
    static final Outcome SKIPPED = new Outcome(Optional.empty(), false);
  }

  private final DescribedCut from;
  private final BackupWriter writer;
  private final Job job;
  private final Uploads uploads;
  private final Steps steps;

  PageCopy(DescribedCut from, BackupWriter writer, Job job, int uploadsAtOnce, Steps steps) {
    this.from = from;
    this.writer = writer;
    this.job = job;
    this.steps = steps;
    this.uploads = new Uploads(uploadsAtOnce, steps);
    writer.uploadBy(uploads);
  }

  /** Copies all pages of some shards. */
  CompletionStage<Boolean> all(String step, List<Cut.Pages> shards) {
    return until(OptionalLong.empty(), step, shards);
  }

  /**
   * Copies pages of some shards until a time, and one at least. Returns whether that was all.
   *
   * @param step for the progress, in which all other shards count as done
   */
  CompletionStage<Boolean> until(OptionalLong endNanos, String step, List<Cut.Pages> shards) {
    List<Cut.Pages> unfinished = new ArrayList<>(shards);
    return report(step, unfinished)
        .thenCompose(reported ->
            steps.repeat(() ->
                copyPages(step, unfinished)
                    .thenCompose(copied -> awaitRoom(endNanos))
                    .thenApply(room -> !unfinished.isEmpty() && !hasPassed(endNanos))))
        .thenApply(ended -> unfinished.isEmpty());
  }

  private boolean hasPassed(OptionalLong endNanos) {
    return endNanos.isPresent() && steps.nowNanos() - endNanos.getAsLong() >= 0;
  }

  /** A target that is slow or away does not keep the cut open beyond its time. */
  private CompletionStage<Void> awaitRoom(OptionalLong endNanos) {
    CompletableFuture<Void> room = uploads.room();
    if (room.isDone() || endNanos.isEmpty()) {
      return room;
    }
    return steps.atMost(
        Duration.ofNanos(Math.max(0, endNanos.getAsLong() - steps.nowNanos())), room);
  }

  private CompletionStage<Void> copyPages(String step, List<Cut.Pages> unfinished) {
    return Stages.all(unfinished.stream().limit(SHARDS_AT_ONCE).map(Cut.Pages::next))
        .thenCompose(pages -> steps.blocking(() -> add(pages)))
        .thenCompose(added ->
            unfinished.removeIf(shard -> !shard.hasNext())
                ? report(step, unfinished)
                : CompletableFuture.completedStage(null));
  }

  private boolean add(List<List<BackupRecord>> pages) throws IOException {
    for (List<BackupRecord> page : pages) {
      for (BackupRecord record : page) {
        writer.add(record);
      }
    }
    return true;
  }

  private CompletionStage<Void> report(String step, List<Cut.Pages> unfinished) {
    int shards = from.cut().shards();
    return job.reportAsync(new Progress(step, shards - unfinished.size(), shards));
  }

  /** Ends the cut, and stores the rest with a checkpoint. */
  CompletionStage<Checkpoint> interrupt(Checkpoint.Builder progress) {
    return afterUploads(() -> writer.interrupt(progress));
  }

  /** Ends the cut, and stores the rest with the manifest. */
  CompletionStage<Outcome> complete() {
    return afterUploads(() -> {
      try {
        return new Outcome(Optional.of(writer.complete(from.moment())), false);
      } finally {
        if (writer.mayBeComplete()) {
          job.beginChanges(); // pieces without a manifest are no backup
        }
      }
    });
  }

  private <T> CompletionStage<T> afterUploads(Callable<T> code) {
    from.cut().close();
    return uploads.all().thenCompose(all -> steps.blocking(code));
  }

  /** Has a failure of some work delete the pieces that no checkpoint has. */
  <T> CompletionStage<T> abandonIfFailed(CompletionStage<T> work) {
    return work.exceptionallyCompose(failure -> {
      from.cut().close();
      return uploads
          .all()
          .handle((all, anyFailure) -> true)
          .thenCompose(ended -> steps.blocking(this::abandon))
          .thenCompose(abandoned -> CompletableFuture.failedStage(failure));
    });
  }

  private boolean abandon() {
    writer.abandon();
    return true;
  }
}
