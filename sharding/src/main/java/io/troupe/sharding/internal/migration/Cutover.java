package io.troupe.sharding.internal.migration;

import io.troupe.persistence.Printable;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.tables.ChangeLog;
import io.troupe.sharding.internal.migration.tables.OrderedEventTable;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.LeftBehind;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationSource;
import io.troupe.sharding.internal.proto.migration.WorkerLag;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The cutover, and its dry run. Until the record has the new phase, {@link #undo} gives the
 * database back to the old cluster. All methods block.
 */
record Cutover(
    ActorSystem<?> system,
    WorkerRecord record,
    OldDatabase database,
    DatabaseMarks marks,
    ForwardCopy forward) {
  /** The fence would end the service of an old cluster that has written within this time. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  /** The record lists so many workers, first those that hold the cutover up. */
  private static final int MAX_LISTED = 200;

  private ProjectionOffsets offsets() {
    return new ProjectionOffsets(
        system.classicSystem(), database, new StoreRecords(record.shards()));
  }

  /** Notes what a cutover would refuse or leave behind now. */
  void dryRun() {
    note(offsets().behindDatabase(new HashMap<>()));
  }

  private void note(List<WorkerLag> workers) {
    List<String> leftBehind =
        Stream.concat(offsets().warnings().stream(), LeftBehind.on(system).stream()).toList();
    List<WorkerLag> listed =
        workers.stream()
            .sorted(Comparator.comparing(it -> it.getProblem().isEmpty()))
            .limit(MAX_LISTED)
            .toList();
    record.update(next ->
        next.clearWorkers().addAllWorkers(listed).clearLeftBehind().addAllLeftBehind(leftBehind));
  }

  void run(StepOptions options, Job job) throws IOException, InterruptedException {
    undo();
    MigrationRecord now = record.read();
    MigrationStatus.requireNone(MigrationStatus.verificationObstacle(now, options));
    requireSamePlugins(now.getSource());
    requireAtRest(job);
    List<String> left = requireNoObstacle(options, new HashMap<>());
    record.update(next -> next.setIsCuttingOver(true).clearLeftWorkers().addAllLeftWorkers(left));
    if (!marks.logs().isEmpty()) {
      record.show(new Progress("fencing the database", 0, 0));
      forward.catchUp(ChangeLog.CUT_OVER, /* comparesAll= */ false, job);
    }
    Map<String, Long> reached = new HashMap<>();
    List<String> leftNow = requireNoObstacle(options, reached);
    record.seal(/* isSealed= */ false); // against a write of this worker that is still on its way
    StoreRecords store = new StoreRecords(record.shards());
    long here =
        new CopyNotes(
                store, database.plugins().journal().orElse(""), new TypeFilter(database.plugins()))
            .endAllNow(reached, record.run());
    offsets().bySlices().ifPresent(workers -> marks.during(() -> workers.moveIn(leftNow, here)));
    long lastOrdering =
        database.tables().all(OrderedEventTable.class).stream()
            .mapToLong(OrderedEventTable::lastOrdering)
            .min()
            .orElse(0);
    boolean follows = !options.has(Option.NO_FOLLOW);
    Optional<CutPosition> base =
        follows
            ? Optional.of(ReverseCopy.takeBase(system, record.shards(), now))
            : Optional.empty();
    record.answer(next -> {
      next.addAllReplaced(StoreNode.get(system).shards().migrationGate().replaced());
      marks
          .save(next)
          .setPhase(Phase.CUT_OVER)
          .setIsCuttingOver(false)
          .setDatabaseFollows(follows)
          .clearWarnings()
          .clearWorkers();
      next.setCutoverMillis(record.nowMillis())
          .setCurrentAt(follows ? record.nowMillis() : 0)
          .getAtCutoverBuilder()
          .setEvent(lastOrdering);
      leftNow.stream()
          .limit(MAX_LISTED)
          .forEach(worker ->
              next.addWarnings(
                  "the worker %s is left out, and fails unless it had caught up"
                      .formatted(Printable.of(worker))));
      base.ifPresent(next::setBase);
    });
  }

  /** A table that was made after the start has no triggers, and is in no comparison. */
  private void requireSamePlugins(MigrationSource source) {
    MigrationSource.Builder copied =
        source.toBuilder().clearNamesTags().clearTags().clearLeavesUnlistedIds();
    if (!OldDatabase.sourceIn(system).build().equals(copied.build())) {
      throw new Refusal(
          "the plugins or their tables are not those of the start: run `troupe migrate start`"
              + " again");
    }
  }

  /**
   * Without triggers, only a comparison of all ids that finds nothing new shows that all is copied.
   */
  private void requireAtRest(Job job) throws IOException, InterruptedException {
    boolean hasChanged = forward.catchUp(ChangeLog.FOLLOWING, /* comparesAll= */ false, job);
    if (hasChanged || !marks.logs().isEmpty()) {
      record.show(new Progress("checking that the database has stopped changing", 0, 0));
      Thread.sleep(marks.logs().isEmpty() ? QUIET : QUIET.minus(forward.sinceLastRead()));
      if (forward.catchUp(ChangeLog.FOLLOWING, /* comparesAll= */ false, job)) {
        throw new Refusal("the database still changes: stop all nodes of the old cluster first");
      }
    }
  }

  /** Returns the workers that are left out. */
  private List<String> requireNoObstacle(StepOptions options, Map<String, Long> reached) {
    List<WorkerLag> workers = offsets().behindDatabase(reached);
    MigrationStatus.requireKnown(options, workers.stream().map(WorkerLag::getName).toList());
    MigrationStatus.requireNone(
        MigrationStatus.obstacles(
            record.read().toBuilder().clearWorkers().addAllWorkers(workers).build(), options));
    note(workers);
    return workers.stream()
        .filter(it -> !it.getProblem().isEmpty() || options.names(it.getName()))
        .map(WorkerLag::getName)
        .toList();
  }

  /** The change of the record comes first, so that no late answer can open the store afterwards. */
  void undo() {
    if (record.read().getIsCuttingOver()
        && record.update(_ -> {}).record().getPhase() == Phase.FOLLOWING) {
      marks.check(ChangeLog.FOLLOWING);
      offsets().bySlices().ifPresent(workers -> marks.during(workers::undoMoveIn));
      record.update(next -> marks.save(next).setIsCuttingOver(false).clearLeftWorkers());
    }
  }
}
