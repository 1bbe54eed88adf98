package io.troupe.sharding.internal.migration;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.backup.cut.Cuts;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.core.Copy;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.copy.to.ChangesDestination;
import io.troupe.sharding.internal.migration.copy.to.PluginDestination;
import io.troupe.sharding.internal.migration.export.StoreReader;
import io.troupe.sharding.internal.migration.tables.ChangeLog;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.shard.client.Shards;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The rounds in which the database follows the store. Each takes a cut, and writes what has changed
 * since the cut before. Not thread-safe; all methods block.
 */
final class ReverseCopy implements AutoCloseable {
  private final ActorSystem<?> system;
  private final Copies copies;
  private final WorkerRecord record;
  private final OldDatabase database;
  private final DatabaseMarks marks;
  private final PluginDestination plugins;
  private final ChangesDestination changes;

  ReverseCopy(
      ActorSystem<?> system,
      Copies copies,
      WorkerRecord record,
      OldDatabase database,
      DatabaseMarks marks) {
    StoreRecords store = new StoreRecords(record.shards());
    this.system = system;
    this.copies = copies;
    this.record = record;
    this.database = database;
    this.marks = marks;
    this.plugins =
        new PluginDestination(
            system.classicSystem(),
            database.plugins(),
            database.tables(),
            store,
            /* isOnlyWriter= */ true);
    this.changes = new ChangesDestination(plugins, store, record.read().getCutoverMillis());
  }

  /**
   * Takes a cut from which on the shards list their changes.
   *
   * @param now has the base that the shards must keep, if any
   */
  static CutPosition takeBase(ActorSystem<?> system, Shards shards, MigrationRecord now) {
    try (Cut cut =
        Blocking.await(cutsOf(system, shards).takeRound(now.getBase().getCut(), () -> {}))) {
      return positionOf(cut, summariesOf(cut, Optional.empty()));
    }
  }

  private static Cuts cutsOf(ActorSystem<?> system, Shards shards) {
    return BackupModule.backupsOf(system).cutsOf(shards.all());
  }

  /**
   * Gives the database every write that was acknowledged before this call. It pauses while an old
   * node projects, which would handle each event a second time, unless the operator has asked.
   *
   * @param comparesAll whether to compare all ids, and so also those that are refused
   */
  void round(boolean comparesAll, Job job) throws IOException {
    MigrationRecord now = marks.check(ChangeLog.CUT_OVER);
    if (now.getHasOldNode() && !now.getRequest().getIsOpen()) {
      throw new Refusal(
          "a node of the old cluster still runs a projection: stop that node, and run `troupe"
              + " migrate verify`");
    } else if (comparesAll || now.getComparesAll() || !now.hasBase() || !copyChanges(now, job)) {
      copyAll(now, job);
    }
  }

  private static Refusals newRefusals() {
    return new Refusals("Another cluster may have written to the database");
  }

  /** Returns false if a shard no longer knows what has changed. */
  private boolean copyChanges(MigrationRecord now, Job job) throws IOException {
    long beganMillis = record.nowMillis();
    Cuts cuts = cutsOf(system, record.shards());
    Refusals refusals = newRefusals();
    now.getRefusedMap().forEach(refusals::add);
    try (Staging staging = new Staging(changes, ScratchSpace.read(system.settings().config()));
        Copy copy = new Copy(staging, changes, refusals, job, OrderedTasks.unpaced())) {
      CutPosition position;
      try (Cut cut =
          Blocking.await(cuts.takeRound(now.getBase().getCut(), record::giveWayToRequest))) {
        List<ShardSummary> summaries = summariesOf(cut, Optional.of(now.getBase()));
        if (!summaries.stream().allMatch(ShardSummary::getHasBase)) {
          return false;
        }
        position = positionOf(cut, summaries);
        stage(cut, now.getBase(), staging, job);
      }
      if (!staging.isEmpty()) {
        write(() -> {
          copy.check();
          return copy.write();
        });
      }
      endRound(position, beganMillis, refusals);
      return true;
    }
  }

  private void stage(Cut cut, CutPosition base, Staging staging, Job job) {
    List<Cut.Pages> shards =
        IntStream.range(0, cut.shards())
            .mapToObj(shard -> cut.urgentChanges(shard, Cut.baseOf(base, shard)))
            .toList();
    List<CompletionStage<List<BackupRecord>>> firstPages =
        shards.stream().map(Cut.Pages::next).toList();
    for (int shard = 0; shard < shards.size(); shard++) {
      Cut.Pages pages = shards.get(shard);
      for (List<BackupRecord> page = Blocking.await(firstPages.get(shard));
          ;
          page = Blocking.await(pages.next())) {
        job.report(new Progress("reading the changes of shards", shard, shards.size()));
        page.stream()
            .filter(change -> !OwnStates.include(change.getState().getPersistenceId()))
            .forEach(change -> changes.stage(change, staging));
        if (!pages.hasNext()) {
          break;
        }
      }
    }
  }

  private void copyAll(MigrationRecord now, Job job) {
    long beganMillis = record.nowMillis();
    CutPosition base = takeBase(system, record.shards(), now);
    Refusals refusals = newRefusals();
    write(() -> copies.copyTo(database.plugins(), plugins, database.tables(), refusals, job));
    endRound(base, beganMillis, refusals);
  }

  private void write(StoreReader.Attempt<Copied> work) {
    marks.during(() -> {
      try {
        work.run();
      } catch (IOException e) {
        throw new IllegalStateException(Job.reasonOf(e), e);
      }
    });
  }

  private void endRound(CutPosition base, long beganMillis, Refusals refusals) {
    record.endRound(next -> {
      marks.save(next).setComparesAll(false).setBase(base).setCurrentAt(beganMillis).clearRefused();
      refusals.all().forEach((id, why) -> next.putRefused(id, OldDatabase.withUsersIds(why)));
    });
  }

  private static List<ShardSummary> summariesOf(Cut cut, Optional<CutPosition> base) {
    return Blocking.await(
        Stages.all(
            IntStream.range(0, cut.shards())
                .mapToObj(shard -> cut.summary(shard, base.map(it -> Cut.baseOf(it, shard))))));
  }

  private static CutPosition positionOf(Cut cut, List<ShardSummary> summaries) {
    return CutPosition.newBuilder()
        .setCut(cut.id())
        .addAllGenerations(summaries.stream().map(ShardSummary::getGeneration).toList())
        .build();
  }

  @Override
  public void close() {
    plugins.close();
  }
}
