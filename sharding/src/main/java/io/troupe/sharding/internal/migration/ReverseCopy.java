package io.troupe.sharding.internal.migration;

import com.typesafe.config.Config;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.backup.cut.Cuts;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.core.Copy;
import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.copy.to.AnnouncedStates;
import io.troupe.sharding.internal.migration.copy.to.ChangesDestination;
import io.troupe.sharding.internal.migration.copy.to.PluginDestination;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.internal.proto.migration.DatabasePosition;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.shard.client.Shards;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Sequence;

/**
 * The rounds in which the database follows the store. Each looks for the rows of other writers,
 * takes a cut, and writes what has changed since the cut before. An id with such rows is left alone
 * from then on (I92). Not thread-safe; all methods block.
 */
final class ReverseCopy implements AutoCloseable {
  /** The last batch of an earlier worker stays known while the next worker writes its first. */
  private static final int MAX_ANNOUNCED = 2 * AnnouncedStates.MAX_STATES;

  private final ActorSystem<?> system;
  private final Copies copies;
  private final WorkerRecord record;
  private final OldDatabase database;
  private final PluginDestination plugins;
  private final ChangesDestination changes;
  private final AnnouncedStates states;

  ReverseCopy(ActorSystem<?> system, Copies copies, WorkerRecord record, OldDatabase database) {
    StoreRecords store = new StoreRecords(record.shards());
    this.system = system;
    this.copies = copies;
    this.record = record;
    this.database = database;
    this.plugins =
        new PluginDestination(
            system.classicSystem(),
            database.plugins(),
            database.tables(),
            store,
            /* comparesWriters= */ true);
    this.changes = new ChangesDestination(plugins, store, record.read().getCutoverMillis());
    this.states = new AnnouncedStates(plugins, store);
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
   * Gives the database every write that was acknowledged before this call.
   *
   * @param retriesRefused whether to copy all ids if some are refused, as they may have been
   *     repaired
   */
  void round(boolean retriesRefused, Job job) throws IOException {
    MigrationRecord now = findOtherWriters();
    if (!now.hasBase() || (retriesRefused && now.getRefusedCount() > 0) || !copyChanges(now, job)) {
      copyAll(now, job);
    }
  }

  /**
   * Does what must not wait until a rollback has ended the writes: it finds the ids to refuse, and
   * copies all data if that is due. It leaves the changes, as the writers of an overloaded store
   * break the cuts.
   */
  void prepareRollback(Job job) throws IOException {
    MigrationRecord now = findOtherWriters();
    if (!now.hasBase() || now.getRefusedCount() > 0) {
      copyAll(now, job);
    }
  }

  private MigrationRecord findOtherWriters() {
    MigrationRecord before = record.read();
    Config config = system.settings().config();
    DatabasePosition checked = before.getChecked();
    DatabasePosition end = database.position(config);
    Refusals refusals = refusalsOf(before.getRefusedMap());
    try {
      database
          .tables()
          .orderedEvents()
          .ifPresent(table ->
              table.scan(
                  checked.getEvent(),
                  (id, number, tag, offset) -> {
                    if (((Sequence) offset).value() <= end.getEvent()) {
                      refusals.unlessRefused(id, () -> changes.requireOwnEvent(id, number));
                    }
                  }));
      checkStates(before, end.getState(), refusals);
    } catch (RuntimeException failure) {
      record.update(now -> now.putAllRefused(refusals.all())); // also if they are too many
      throw failure;
    }
    MigrationRecord after =
        end.equals(checked)
            ? before
            : record.update(now -> now.setChecked(end).putAllRefused(refusals.all())).record();
    changes.forgetWrites();
    return after;
  }

  /** Checks the rows of durable states up to an offset. */
  private void checkStates(MigrationRecord before, long end, Refusals refusals) {
    Set<Long> announced = Set.copyOf(before.getAnnouncedList());
    database
        .orderedStates(system.settings().config())
        .ifPresent(table ->
            table.listChanges(
                before.getChecked().getState(),
                end,
                (id, row) ->
                    refusals.unlessRefused(id, () -> states.requireOwn(id, row, announced, end))));
  }

  private AnnouncedStates.Batches batchesFor(Destination others, Refusals refusals) {
    return states.new Batches(others, refusals, fingerprints -> announce(fingerprints, refusals));
  }

  private long announce(List<Long> fingerprints, Refusals refusals) {
    MigrationRecord before = record.read();
    long end = database.position(system.settings().config()).getState();
    checkStates(before, end, refusals);
    List<Long> all =
        Stream.concat(before.getAnnouncedList().stream(), fingerprints.stream()).toList();
    record.update(next -> {
      next.clearAnnounced()
          .addAllAnnounced(all.subList(Math.max(0, all.size() - MAX_ANNOUNCED), all.size()))
          .putAllRefused(refusals.all());
      next.getCheckedBuilder().setState(end);
    });
    return end;
  }

  private static Refusals refusalsOf(Map<String, String> refused) {
    Refusals refusals = new Refusals("Another cluster may write to the database");
    refused.forEach(refusals::add);
    return refusals;
  }

  /** Returns false if a shard no longer knows what has changed. */
  private boolean copyChanges(MigrationRecord now, Job job) throws IOException {
    long beganMillis = record.nowMillis();
    Cuts cuts = cutsOf(system, record.shards());
    Refusals refusals = refusalsOf(now.getRefusedMap());
    AnnouncedStates.Batches batches = batchesFor(changes, refusals);
    try (Staging staging = new Staging(changes, ScratchSpace.read(system.settings().config()));
        Copy copy = new Copy(staging, batches, refusals, job, OrderedTasks.unpaced())) {
      CutPosition position;
      long erasures;
      try (Cut cut =
          Blocking.await(cuts.takeRound(now.getBase().getCut(), record::giveWayToRollback))) {
        List<ShardSummary> summaries = summariesOf(cut, Optional.of(now.getBase()));
        if (!summaries.stream().allMatch(ShardSummary::getHasBase)) {
          return false;
        }
        position = positionOf(cut, summaries);
        erasures = stage(cut, now.getBase(), staging, job);
      }
      copy.check();
      copy.write();
      batches.flush();
      record.endRound(next ->
          next.setBase(position)
              .setCurrentAt(beganMillis)
              .putAllRefused(refusals.all())
              .setHasErasures(next.getHasErasures() || erasures > 0));
      return true;
    }
  }

  /** Returns the number of erasures. */
  private long stage(Cut cut, CutPosition base, Staging staging, Job job) {
    List<Cut.Pages> shards =
        IntStream.range(0, cut.shards())
            .mapToObj(shard -> cut.urgentChanges(shard, Cut.baseOf(base, shard)))
            .toList();
    List<CompletionStage<List<BackupRecord>>> firstPages =
        shards.stream().map(Cut.Pages::next).toList();
    long erasures = 0;
    for (int shard = 0; shard < shards.size(); shard++) {
      Cut.Pages pages = shards.get(shard);
      for (List<BackupRecord> page = Blocking.await(firstPages.get(shard));
          ;
          page = Blocking.await(pages.next())) {
        job.report(new Progress("reading the changes of shards", shard, shards.size()));
        for (BackupRecord change : page) {
          if (!OwnStates.include(change.getState().getPersistenceId())) {
            erasures += change.hasErased() ? 1 : 0;
            changes.stage(change, staging);
          }
        }
        if (!pages.hasNext()) {
          break;
        }
      }
    }
    return erasures;
  }

  /** The id of a foreign durable state stays refused until its row is gone. */
  private void copyAll(MigrationRecord now, Job job) throws IOException {
    long beganMillis = record.nowMillis();
    CutPosition base = takeBase(system, record.shards(), now);
    Map<String, String> withStates = new HashMap<>(now.getRefusedMap());
    withStates.keySet().removeIf(id -> !changes.hasState(id));
    Refusals refusals = refusalsOf(withStates);
    changes.expectOtherWrites();
    AnnouncedStates.Batches batches = batchesFor(plugins, refusals);
    copies.copyTo(database.plugins(), batches, plugins.collations(), refusals, job);
    batches.flush();
    // The copy does not look at an id that only the database has.
    now.getRefusedMap()
        .forEach((id, why) -> {
          if (changes.hasEventsBeyondStore(id)) {
            refusals.add(id, why);
          }
        });
    record.endRound(next ->
        next.setBase(base).setCurrentAt(beganMillis).clearRefused().putAllRefused(refusals.all()));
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
