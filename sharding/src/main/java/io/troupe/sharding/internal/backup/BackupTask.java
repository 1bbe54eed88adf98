package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.admin.job.Refusal;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.backup.cut.Cuts;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.common.Steps;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a cut into a target, as a full backup or an increment. One step runs at a time. */
final class BackupTask {
  private static final Logger LOG = LoggerFactory.getLogger(BackupTask.class);

  /** The most cuts that one backup takes, if replicas lose the earlier cuts. */
  private static final int MAX_CUTS = 5;

  /**
   * Pages of so many shards are read side by side, and so lie side by side in the pieces. A restore
   * loads them in that order: with fewer it would wait for commits, with more for compactions.
   */
  private static final int SHARDS_AT_ONCE = 4;

  /** Says whether a full backup is stored when no increment can be. */
  enum Full {
    ALLOWED,
    UNLESS_EMPTY,
    REFUSED
  }

  /** Is told of each cut that is copied. */
  interface Listener {
    Listener NONE = (writer, moment) -> {};

    /** The cut is taken, and nothing of it is written yet. */
    void beforeCopy(BackupWriter writer, Moment moment);

    /** The cut is closed, in whatever way. The task goes on when the result completes. */
    default CompletionStage<Boolean> afterCopy() {
      return CompletableFuture.completedStage(true);
    }
  }

  /**
   * The backup to be taken.
   *
   * @param store when the store was founded, in milliseconds since 1970
   * @param parent the backup to which an increment is added if possible; empty for a full one
   */
  record Order(
      BackupTarget target,
      long store,
      Optional<Manifest> parent,
      Full full,
      Listener listener,
      Job job) {}

  /**
   * A cut that was copied.
   *
   * @param manifest empty if the backup was skipped
   * @param cutNanos when the cut was taken, by the monotonic clock
   */
  record Result(Optional<Manifest> manifest, long cutMillis, long cutNanos) {}

  private final Order order;
  private final Cuts cuts;
  private final Steps steps;

  BackupTask(Order order, Cuts cuts, Steps steps) {
    this.order = order;
    this.cuts = cuts;
    this.steps = steps;
  }

  CompletionStage<Result> run() {
    return run(1);
  }

  private CompletionStage<Result> run(int attempt) {
    return order
        .job()
        .reportAsync(new Progress("holding the shards", 0, 0))
        .thenCompose(reported -> cuts.takeBase())
        .thenCompose(this::copyAndClose)
        .exceptionallyCompose(
            failure -> {
              if (!(Stages.causeOf(failure) instanceof Cut.Lost lost)) {
                return CompletableFuture.failedStage(failure);
              } else if (attempt == MAX_CUTS) {
                throw new Refusal(
                    "the backup was begun %d times, and then %s. Try again when nodes and shards"
                            .formatted(MAX_CUTS, lost.getMessage())
                        + " stay where they are");
              }
              LOG.info("The backup begins again: {}", lost.getMessage());
              return run(attempt + 1);
            });
  }

  private CompletionStage<Result> copyAndClose(Cut cut) {
    CompletionStage<Result> copied = copy(cut).whenComplete((result, failure) -> cut.close());
    return copied
        .handle((result, failure) -> order.listener())
        .thenCompose(Listener::afterCopy)
        .thenCompose(told -> copied);
  }

  private CompletionStage<Result> copy(Cut cut) {
    long cutNanos = steps.nowNanos();
    Optional<CutPosition> base =
        order
            .parent()
            .flatMap(parent -> Manifests.position(parent.getMoment()))
            .filter(position -> position.getGenerationsCount() == cut.shards());
    return Stages.all(
            IntStream.range(0, cut.shards())
                .mapToObj(shard -> cut.summary(shard, base.map(it -> Cut.baseOf(it, shard)))))
        .thenCompose(
            summaries -> {
              boolean isIncrement = summaries.stream().allMatch(ShardSummary::getHasBase);
              if (!isIncrement && order.full() == Full.REFUSED) {
                throw new Refusal("not all shards know the last backup of the chain");
              } else if (order.parent().isPresent() && !isIncrement) {
                LOG.info(
                    "The backup is a full one: not all shards know the last one in its target");
              }
              return steps
                  .blocking(() -> new Copy(cut, base.filter(any -> isIncrement)))
                  .thenCompose(copy -> copy.run(momentOf(cut, summaries)));
            })
        .thenApply(manifest -> new Result(manifest, cut.millis(), cutNanos));
  }

  private static Moment momentOf(Cut cut, List<ShardSummary> summaries) {
    CutPosition.Builder position = CutPosition.newBuilder().setCut(cut.id());
    Moment.Builder moment = Moment.newBuilder().setMillis(cut.millis()).setShards(cut.shards());
    for (ShardSummary shard : summaries) {
      position.addGenerations(shard.getGeneration());
      moment.setPassedOffset(Math.max(moment.getPassedOffset(), shard.getPassedOffset()));
      moment.setClockShift(Math.max(moment.getClockShift(), shard.getClockShift()));
    }
    return moment.setPosition(position.build().toByteString()).build();
  }

  /** The pages of one cut on their way into one writer. */
  private final class Copy {
    private final Cut cut;

    /** The shards that are not copied to their end, in the order of their numbers. */
    private final List<Cut.Pages> unfinished;

    private final BackupWriter writer;
    private final boolean isFull;
    private long records;

    /** Blocks. */
    private Copy(Cut cut, Optional<CutPosition> base) throws IOException {
      SplittableRandom random = new SplittableRandom(cut.id());
      this.cut = cut;
      this.isFull = base.isEmpty();
      this.unfinished =
          IntStream.range(0, cut.shards())
              .mapToObj(it -> cut.forBackup(it, base.map(position -> Cut.baseOf(position, it))))
              .collect(Collectors.toCollection(ArrayList::new));
      this.writer =
          isFull
              ? BackupWriter.full(order.target(), order.store(), random)
              : BackupWriter.increment(order.target(), order.parent().orElseThrow(), random);
    }

    private CompletionStage<Optional<Manifest>> run(Moment moment) {
      order.listener().beforeCopy(writer, moment);
      return report()
          .thenCompose(reported -> steps.repeat(this::copyPages))
          .thenCompose(all -> steps.blocking(() -> complete(moment)))
          .exceptionallyCompose(
              failure ->
                  steps
                      .blocking(this::abandon)
                      .thenCompose(abandoned -> CompletableFuture.failedStage(failure)));
    }

    /** Copies the next page of a few shards, and returns whether any page is left. */
    private CompletionStage<Boolean> copyPages() {
      return Stages.all(unfinished.stream().limit(SHARDS_AT_ONCE).map(Cut.Pages::next))
          .thenCompose(pages -> steps.blocking(() -> add(pages)))
          .thenCompose(hasEnded -> hasEnded ? report() : CompletableFuture.completedStage(null))
          .thenApply(reported -> !unfinished.isEmpty());
    }

    /** Returns whether one of these pages was the last of its shard. */
    private boolean add(List<List<BackupRecord>> pages) throws IOException {
      for (List<BackupRecord> page : pages) {
        for (BackupRecord record : page) {
          writer.add(record);
        }
        records += page.size();
      }
      return unfinished.removeIf(shard -> !shard.hasNext());
    }

    private CompletionStage<Void> report() {
      int done = cut.shards() - unfinished.size();
      return order.job().reportAsync(new Progress("copying shards", done, cut.shards()));
    }

    private Optional<Manifest> complete(Moment moment) throws IOException {
      cut.close();
      if (isFull && records == 0 && order.full() == Full.UNLESS_EMPTY) {
        return Optional.empty();
      }
      try {
        return Optional.of(writer.complete(moment));
      } finally {
        if (writer.mayBeComplete()) {
          order.job().beginChanges(); // pieces without a manifest are no backup
        }
      }
    }

    private boolean abandon() {
      writer.abandon();
      return true;
    }
  }
}
