package io.troupe.sharding.internal.migration;

import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.from.ChangedIds;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.tables.ChangeLog;
import io.troupe.sharding.internal.migration.tables.ChangeLog.Change;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The rounds in which the store follows the database. Not thread-safe; all methods block. */
final class ForwardCopy {
  private static final int MAX_CHANGES = 20_000;
  private static final int MAX_WARNINGS = 20;

  private final Copies copies;
  private final WorkerRecord record;
  private final OldDatabase database;
  private final DatabaseMarks marks;

  /** The number of this object's seal, by which the shards refuse all earlier copies; 0 before. */
  private long worker;

  private long readNanos;
  private volatile boolean hasChanged;

  ForwardCopy(Copies copies, WorkerRecord record, OldDatabase database, DatabaseMarks marks) {
    this.copies = copies;
    this.record = record;
    this.database = database;
    this.marks = marks;
  }

  /**
   * Copies what was committed before this call, and returns whether the store has changed.
   *
   * @param phase that the marks get first
   * @param comparesAll without triggers, each call does so
   */
  boolean catchUp(String phase, boolean comparesAll, Job job) throws IOException {
    hasChanged = false;
    boolean isFirst = worker == 0;
    if (isFirst) {
      worker = record.seal(/* isSealed= */ false);
    }
    boolean isDone =
        round(phase, comparesAll || marks.logs().isEmpty(), /* retriesRefused= */ isFirst, job);
    while (!isDone) {
      isDone = round(phase, /* comparesAll= */ false, /* retriesRefused= */ false, job);
    }
    return hasChanged;
  }

  /** Returns the time since the last round has asked the database for its changes. */
  Duration sinceLastRead() {
    return Duration.ofNanos(record.nowNanos() - readNanos);
  }

  /** Returns false if it may have left changes to the next round. */
  private boolean round(String phase, boolean comparesAll, boolean retriesRefused, Job job)
      throws IOException {
    long beganMillis = record.nowMillis();
    MigrationRecord now = marks.check(phase);
    boolean isWhole = comparesAll || now.getComparesAll();
    Map<ChangeLog, List<Change>> rows = new HashMap<>();
    marks.logs().forEach(log -> rows.put(log, log.changes(MAX_CHANGES)));
    readNanos = record.nowNanos();
    ChangedIds changed = idsOf(rows, now.getRefusedMap().keySet(), retriesRefused);
    Refusals refusals = new Refusals("See to their cause in the database");
    List<String> warnings = new ArrayList<>(now.getWarningsList());
    if (marks.logs().isEmpty()) {
      database
          .tables()
          .obstacle(Tables.Use.WRITING)
          .map(
              "the migration has no triggers and no fence. Troupe needs the tables for these, but "
                  ::concat)
          .ifPresent(warnings::addFirst);
    }
    if (isWhole || !changed.isEmpty()) {
      Copies.Round round =
          new Copies.Round(
              Optional.of(changed).filter(_ -> !isWhole),
              reading -> {
                marks.during(reading);
                record.update(marks::save);
              },
              refusals);
      StoreRecords store =
          new StoreRecords(
              record.shards(), /* leavesOutErased= */ false, _ -> hasChanged = true, worker);
      warnings.addAll(
          copies.copyFrom(database.plugins(), database.tables(), store, round, job).warnings());
    }
    now.getRefusedMap().entrySet().stream()
        .filter(old -> !isWhole && !changed.has(old.getKey()))
        .forEach(old -> refusals.add(old.getKey(), old.getValue()));
    boolean hasAll = refusals.leftOutCount() == 0;
    boolean isDone = hasAll && rows.values().stream().allMatch(some -> some.size() < MAX_CHANGES);
    record.endRound(next -> {
      marks.save(next).setComparesAll(false).clearRefused().clearWarnings();
      refusals.all().forEach((id, why) -> next.putRefused(id, OldDatabase.withUsersIds(why)));
      warnings.stream()
          .map(OldDatabase::withUsersIds)
          .distinct()
          .limit(MAX_WARNINGS)
          .forEach(next::addWarnings);
      next.setCurrentAt(isDone ? beganMillis : next.getCurrentAt());
    });
    if (hasAll) {
      rows.forEach(ChangeLog::delete);
    }
    return isDone && (!isWhole || marks.logs().isEmpty()); // a whole round may have taken long
  }

  /** A refused id is read whole, as the store may lack any part of it. */
  private static ChangedIds idsOf(
      Map<ChangeLog, List<Change>> rows, Set<String> refused, boolean retriesRefused) {
    ChangedIds ids = new ChangedIds(new HashMap<>(), new HashSet<>());
    rows.forEach((log, changes) ->
        changes.forEach(change -> {
          if (log.kind() == PluginKind.STATES) {
            ids.states().add(change.id());
          } else {
            ids.histories()
                .merge(
                    change.id(),
                    log.kind() == PluginKind.JOURNAL
                        ? Math.max(0, change.number())
                        : Long.MAX_VALUE,
                    Math::min);
          }
        }));
    refused.stream()
        .filter(id -> retriesRefused || ids.has(id))
        .forEach(id -> {
          ids.histories().put(id, 0L);
          ids.states().add(id);
        });
    return ids;
  }
}
