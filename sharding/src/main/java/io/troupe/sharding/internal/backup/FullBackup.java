package io.troupe.sharding.internal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Checkpoints;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.cut.Checkpoint;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ShardCopy;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies all records from one cut after the other, with a checkpoint after each. The changes of
 * each shard since its first cut then close the backup, which so holds the moment of the last cut
 * (I35). One step runs at a time.
 */
final class FullBackup {

  private static final Logger LOG = LoggerFactory.getLogger(FullBackup.class);

  /** The most times that one task begins anew, as shards have lost its cuts. */
  private static final int MAX_BEGINNINGS = 5;

  private static final ShardCopy NOT_BEGUN =
      ShardCopy.newBuilder().setNext(CutCursor.getDefaultInstance()).build();

  private final BackupTask.Order order;
  private final BackupSettings settings;

  private final Steps steps;
  private @Nullable Checkpoint last;
  private int beginnings = 1;

  FullBackup(BackupTask.Order order, BackupSettings settings, Steps steps) {
    this.order = order;
    this.settings = settings;

    this.steps = steps;
  }

  /** Returns whether this task has a checkpoint. */
  boolean isUnderWay() {
    return last != null;
  }

  /** Copies from the next cut. After a failure, the next call goes on from the last checkpoint. */
  CompletionStage<PageCopy.Outcome> copy(DescribedCut from) {

    CompletionStage<Optional<Checkpoint>> known =
        isUnderWay()
            ? completedStage(Optional.ofNullable(last))
            : steps.blocking(() -> Checkpoints.find(order.target(), order.store()));
    return known
        .thenCompose(
            found -> found.map(it -> ifUsable(it, from.cut())).orElse(completedStage(found)))
        .thenCompose(usable -> {
          last = usable.orElse(null);
          return steps.blocking(() -> new Round(from, usable.orElse(null)));
        })
        .thenCompose(Round::run);
  }

  private CompletionStage<Optional<Checkpoint>> ifUsable(Checkpoint checkpoint, Cut cut) {
    return whyUnusable(checkpoint, cut)
        .thenCompose(why -> {
          if (why.isPresent()) {
            return steps.blocking(() -> discard(checkpoint, why.get()));
          } else if (!isUnderWay()) {
            LOG.info(
                "The full backup goes on after the {} bytes that are stored",
                Manifests.describe(checkpoint.getManifest()).bytes());
          }
          return completedStage(Optional.of(checkpoint));
        });
  }

  /** An operator may ask for a backup in order to have one without what was erased. */
  private CompletionStage<Optional<String>> whyUnusable(Checkpoint checkpoint, Cut cut) {
    if (checkpoint.getShardsCount() != cut.shards()) {
      return completedStage(Optional.of("its checkpoint has another number of shards"));
    }
    return anyBegun(checkpoint, shard -> lacksBase(checkpoint, cut, shard))
        .thenCompose(lacksBase -> {
          if (lacksBase) {
            return completedStage(Optional.of("not all shards know its earlier cuts"));
          } else if (isUnderWay() || order.isScheduled()) {
            return completedStage(Optional.empty());
          }
          return anyBegun(checkpoint, shard -> hasErased(checkpoint, cut, shard))
              .thenApply(
                  any -> Optional.of("its pieces may have data that is erased").filter(it -> any));
        });
  }

  private static CompletionStage<Boolean> anyBegun(
      Checkpoint checkpoint, IntFunction<CompletionStage<Boolean>> test) {
    return Stages.all(
            IntStream.range(0, checkpoint.getShardsCount())
                .filter(shard -> checkpoint.getShards(shard).hasBase())
                .mapToObj(test))
        .thenApply(results -> results.contains(true));
  }

  /** A shard that was recovered from an older replica may know the first cut, and not the last. */
  private static CompletionStage<Boolean> lacksBase(Checkpoint checkpoint, Cut cut, int shard) {
    return Stages.all(
            Stream.of(checkpoint.getShards(shard).getBase(), Cut.baseOf(checkpoint.getCut(), shard))
                .distinct()
                .map(base -> cut.summary(shard, Optional.of(base))))
        .thenApply(summaries -> !summaries.stream().allMatch(ShardSummary::getHasBase));
  }

  private CompletionStage<Boolean> hasErased(Checkpoint checkpoint, Cut cut, int shard) {
    long since = checkpoint.getShards(shard).getBase().getGeneration();
    Cut.Pages decisions = cut.decisions(shard);
    boolean[] isFound = {false};
    return steps
        .repeat(() ->
            decisions
                .next()
                .thenApply(page -> {
                  isFound[0] =
                      page.stream().anyMatch(it -> it.getErased().getGeneration() >= since);
                  return !isFound[0] && decisions.hasNext();
                }))
        .thenApply(ended -> isFound[0]);
  }

  private Optional<Checkpoint> discard(Checkpoint checkpoint, String why) throws IOException {
    Checkpoints.delete(order.target(), checkpoint);
    if (++beginnings > MAX_BEGINNINGS) {
      throw new Refusal(
          "the backup was begun %d times, and then %s".formatted(MAX_BEGINNINGS, why));
    }
    LOG.info("The full backup begins again: {}", why);
    return Optional.empty();
  }

  /** The work on one cut. */
  private final class Round {
    private final DescribedCut from;
    private final Cut cut;

    private final List<ShardCopy> before;
    private final BackupWriter writer;
    private final PageCopy copy;

    /** Of the shards that are not copied to their end, by number. */
    private final Map<Integer, Cut.Pages> records = new TreeMap<>();

    /** Blocks. */
    private Round(DescribedCut from, @Nullable Checkpoint after) throws IOException {
      this.from = from;
      this.cut = from.cut();

      this.before =
          after != null ? after.getShardsList() : Collections.nCopies(cut.shards(), NOT_BEGUN);
      this.writer =
          after != null
              ? BackupWriter.after(order.target(), after, from.random())
              : BackupWriter.full(order.target(), order.store(), from.random());
      if (after == null && cut.hasBlocks()) {
        writer.useBlocks();
      }
      writer.carryAuditKey(order.auditKey());
      this.copy = new PageCopy(from, writer, order.job(), settings.uploadsAtOnce(), steps);
      for (int number = 0; number < cut.shards(); number++) {
        ShardCopy shard = before.get(number);
        long lastOffset = shard.hasBase() ? shard.getPassedOffset() : Long.MAX_VALUE;
        if (shard.hasNext()) {
          records.put(
              number, cut.recordsFrom(number, shard.getNext(), lastOffset, writer.hasBlocks()));
        }
      }
    }

    private CompletionStage<PageCopy.Outcome> run() {
      long bases = basesSinceFirstCut();
      order.listener().beforeCopy(writer, from.bases(), from.bases() - bases);
      Duration length = InterimIncrements.intervalAfter(bases, settings.cutInterval());
      OptionalLong end = OptionalLong.of(steps.nowNanos() + length.toNanos());
      return copy.abandonIfFailed(
          copy.until(end, "copying shards", List.copyOf(records.values()))
              .thenCompose(isAll -> isAll ? close() : interrupt()));
    }

    private long basesSinceFirstCut() {
      return begunEarlier()
          .mapToLong(it ->
              from.bases(it)
                  - (before.get(it).getBase().getGeneration() - before.get(it).getRounds()))
          .max()
          .orElse(0);
    }

    private IntStream begunEarlier() {
      return IntStream.range(0, cut.shards()).filter(shard -> before.get(shard).hasBase());
    }

    private CompletionStage<PageCopy.Outcome> interrupt() {
      CutPosition position = from.position();
      Checkpoint.Builder progress = Checkpoint.newBuilder().setCut(position).addAllShards(before);
      records.forEach((number, pages) -> {
        ShardCopy.Builder shard = progress.getShardsBuilder(number).clearNext();
        pages.cursor().ifPresent(shard::setNext);
        if (pages.hasBegun() && !shard.hasBase()) {
          shard
              .setBase(Cut.baseOf(position, number))
              .setRounds(from.summaries().get(number).getRounds())
              .setPassedOffset(from.summaries().get(number).getPassedOffset());
        }
      });
      return copy.interrupt(progress)
          .thenApply(stored -> {
            last = stored;
            return PageCopy.Outcome.INTERRUPTED;
          });
    }

    private CompletionStage<PageCopy.Outcome> close() {
      return addChanges()
          .thenCompose(added -> addDecisions())
          .thenCompose(added ->
              writer.isEmpty() && order.full() == BackupTask.Full.UNLESS_EMPTY && !isUnderWay()
                  ? completedStage(PageCopy.Outcome.SKIPPED)
                  : copy.complete());
    }

    private CompletionStage<Boolean> addChanges() {
      List<Cut.Pages> changes =
          begunEarlier()
              .mapToObj(it -> cut.changes(it, before.get(it).getBase(), writer.hasBlocks()))
              .toList();
      if (changes.isEmpty()) {
        return completedStage(true);
      }
      return steps
          .blocking(() -> {
            writer.beginClosing();
            return true;
          })
          .thenCompose(begun -> copy.all("copying the changes of shards", changes));
    }

    private CompletionStage<Boolean> addDecisions() {
      return copy.all(
          "listing the erasures of shards",
          IntStream.range(0, cut.shards()).mapToObj(cut::decisions).toList());
    }
  }
}
