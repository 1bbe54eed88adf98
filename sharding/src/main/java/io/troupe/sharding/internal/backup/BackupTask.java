package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.backup.cut.Cuts;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.spi.BackupTarget;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * Takes one cut after the other, until a full backup or an increment is stored. One step runs at a
 * time.
 */
final class BackupTask {
  private static final Logger LOG = LoggerFactory.getLogger(BackupTask.class);

  /** The most cuts in a row that bring a backup no further, as replicas lose them. */
  private static final int MAX_CUTS = 5;

  /** Says whether a full backup is stored when no increment can be. */
  enum Full {
    ALLOWED,
    UNLESS_EMPTY,
    REFUSED
  }

  /** Is told of each cut that is copied. */
  interface Listener {
    Listener NONE = (writer, bases, oldestBase) -> {};

    /**
     * The cut is taken, and nothing of it is written yet.
     *
     * @param bases the number of this cut among those of backups
     * @param oldestBase that of the earliest cut that the shards must still know for this backup
     */
    void beforeCopy(BackupWriter writer, long bases, long oldestBase);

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
      ByteString auditKey,
      Optional<Manifest> parent,
      Full full,
      boolean isScheduled,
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
  private final BackupSettings settings;
  private final Cuts cuts;
  private final Steps steps;
  private final FullBackup full;
  private int lostCuts;
  private @Nullable Result result;

  BackupTask(Order order, BackupSettings settings, Cuts cuts, Steps steps) {
    this.order = order;
    this.settings = settings;
    this.cuts = cuts;
    this.steps = steps;
    this.full = new FullBackup(order, settings, steps);
  }

  CompletionStage<Result> run() {
    return steps.repeat(this::copyNextCut).thenApply(ended -> Objects.requireNonNull(result));
  }

  /** Returns whether a further cut is needed. */
  private CompletionStage<Boolean> copyNextCut() {
    CompletionStage<?> reported =
        full.isUnderWay()
            ? CompletableFuture.completedStage(true)
            : order.job().reportAsync(new Progress("holding the shards", 0, 0));
    return reported
        .thenCompose(done -> cuts.takeBase())
        .thenCompose(this::copyAndClose)
        .exceptionallyCompose(this::goOnIfCutIsLost);
  }

  private CompletionStage<Boolean> goOnIfCutIsLost(Throwable failure) {
    if (!(Stages.causeOf(failure) instanceof Cut.Lost lost)) {
      return CompletableFuture.failedStage(failure);
    } else if (++lostCuts == MAX_CUTS) {
      throw new Refusal(
          "the backup was begun %d times, and then %s. Try again when nodes and shards"
                  .formatted(MAX_CUTS, lost.getMessage())
              + " stay where they are");
    }
    LOG.info("The backup takes a new cut: {}", lost.getMessage());
    return CompletableFuture.completedStage(true);
  }

  private CompletionStage<Boolean> copyAndClose(Cut cut) {
    CompletionStage<Boolean> copied = copy(cut).whenComplete((goesOn, failure) -> cut.close());
    return copied
        .handle((goesOn, failure) -> order.listener())
        .thenCompose(Listener::afterCopy)
        .thenCompose(told -> copied);
  }

  private CompletionStage<Boolean> copy(Cut cut) {
    long cutNanos = steps.nowNanos();
    Optional<CutPosition> base =
        order
            .parent()
            .filter(parent -> !full.isUnderWay())
            .flatMap(parent -> Manifests.position(parent.getMoment()))
            .filter(position -> position.getGenerationsCount() == cut.shards());
    return Stages.all(
            IntStream.range(0, cut.shards())
                .mapToObj(shard -> cut.summary(shard, base.map(it -> Cut.baseOf(it, shard)))))
        .thenCompose(summaries -> copy(new DescribedCut(cut, summaries), base))
        .thenApply(outcome -> {
          lostCuts = 0;
          result = new Result(outcome.manifest(), cut.millis(), cutNanos);
          return outcome.goesOn();
        });
  }

  private CompletionStage<PageCopy.Outcome> copy(DescribedCut from, Optional<CutPosition> base) {
    if (from.summaries().stream().allMatch(ShardSummary::getHasBase)) {
      return copyChanges(from, base.orElseThrow());
    } else if (order.full() == Full.REFUSED) {
      throw new Refusal("not all shards know the last backup of the chain");
    } else if (order.parent().isPresent() && !full.isUnderWay()) {
      LOG.info("The backup is a full one: not all shards know the last one in its target");
    }
    return full.copy(from);
  }

  private CompletionStage<PageCopy.Outcome> copyChanges(DescribedCut from, CutPosition base) {
    Cut cut = from.cut();
    BackupWriter writer =
        BackupWriter.increment(order.target(), order.parent().orElseThrow(), from.random());
    if (cut.hasBlocks()) {
      writer.useBlocks();
    }
    writer.carryAuditKey(order.auditKey());
    order.listener().beforeCopy(writer, from.bases(), from.bases());
    List<Cut.Pages> pages =
        IntStream.range(0, cut.shards())
            .mapToObj(shard -> cut.increment(shard, Cut.baseOf(base, shard), writer.hasBlocks()))
            .toList();
    PageCopy copy = new PageCopy(from, writer, order.job(), settings.uploadsAtOnce(), steps);
    return copy.abandonIfFailed(
        copy.all("copying shards", pages).thenCompose(all -> copy.complete()));
  }
}
