package io.troupe.sharding.internal.migration;

import io.troupe.sharding.internal.migration.tables.ChangeLog;
import io.troupe.sharding.internal.migration.tables.DatabaseFailure;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.DatabaseMark;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The {@link ChangeLog}s of all plugins, and what the record knows of their marks. Without triggers
 * there is no log, and nothing to check. Not thread-safe; all methods block.
 */
record DatabaseMarks(WorkerRecord record, List<ChangeLog> logs) {
  /** Refuses a database whose data another store has taken over. */
  static void requireUnmoved(List<ChangeLog> logs, long store) {
    for (ChangeLog log : logs) {
      DatabaseMark mark = log.read();
      if (mark.getMigration() != store
          && mark.getMigration() != 0
          && !mark.getPhase().equals(ChangeLog.FOLLOWING)) {
        throw new Refusal(
            OldDatabase.withUsersIds(
                ("the data of %s has moved to the store that was bootstrapped at %s, so the"
                     + " database is stale. Start that store's nodes with their data directories,"
                     + " or restore its backup. Only if that store is lost for good, run this SQL"
                     + " first: %s;")
                    .formatted(
                        log.pluginId(),
                        Instant.ofEpochMilli(mark.getMigration()),
                        logs.stream()
                            .flatMap(it -> it.removal().stream())
                            .collect(Collectors.joining("; ")))));
      }
    }
  }

  /** Installs what is missing, and takes the marks over from a migration that was given up. */
  void install() {
    long store = record.read().getStore();
    requireUnmoved(logs, store);
    List<ChangeLog> missing =
        logs.stream().filter(log -> log.read().getFingerprint().isEmpty()).toList();
    try {
      missing.forEach(ChangeLog::install);
    } catch (DatabaseFailure failure) {
      if (!failure.is(DatabaseFailure.Cause.NO_RIGHT)) {
        throw failure;
      }
      List<String> script =
          missing.stream()
              .flatMap(log -> log.installation().stream())
              .map(sql -> sql + ";")
              .toList();
      record.update(next -> next.clearStatements().addAllStatements(script));
      throw new Refusal(
          "the plugin's user may not make triggers: have the tables' owner run the SQL that `troupe"
              + " migrate status` prints, and repeat the step. Or do without triggers: `troupe"
              + " migrate start --no-triggers`");
    }
    for (ChangeLog log : logs) {
      DatabaseMark mark = log.read();
      if (mark.getMigration() != store) {
        log.take(
            mark,
            store,
            record.update(next -> next.setComparesAll(true).clearStatements()).revision());
      }
    }
  }

  /** Returns whether each plugin still has this migration's mark. */
  boolean areThere() {
    long store = record.read().getStore();
    return logs.stream().allMatch(log -> log.read().getMigration() == store);
  }

  /**
   * Begins a round: takes the marks, gives them a phase, and notes in the record if the database
   * has changed unseen (I94). Returns the record.
   */
  MigrationRecord check(String phase) {
    MigrationRecord now = record.read();
    for (ChangeLog log : logs) {
      DatabaseMark mark = log.read();
      DatabaseMark known = now.getMarksOrThrow(log.pluginId());
      if (mark.getMigration() != now.getStore() || mark.getFingerprint().isEmpty()) {
        throw new Refusal(
            "the database of %s lacks the triggers or the mark of this migration. If it is the right database, run `troupe migrate start`"
                .formatted(log.pluginId()));
      }
      boolean isCutOver = now.getPhase() == Phase.CUT_OVER || now.getPhase() == Phase.ROLLING_BACK;
      if (hasGoneBack(mark, known)
          || !mark.getFingerprint().equals(known.getFingerprint())
          || (isCutOver && !mark.getIsFenced())) {
        now = record.update(next -> next.setComparesAll(true).clearAtCutover()).record();
      }
      if (isCutOver && mark.getRefusedOffsets() > known.getRefusedOffsets()) {
        DatabaseMark seen = known.toBuilder().setRefusedOffsets(mark.getRefusedOffsets()).build();
        now =
            record.update(next -> next.setHasOldNode(true).putMarks(log.pluginId(), seen)).record();
      }
      take(log, mark);
      if (!mark.getPhase().equals(phase)
          || mark.getIsFenced() == phase.equals(ChangeLog.FOLLOWING)) {
        log.enter(phase, now.getLeftWorkersList());
      }
    }
    return now;
  }

  /**
   * A former worker can raise the counter of a database that has gone back, but has a lower number.
   */
  private static boolean hasGoneBack(DatabaseMark mark, DatabaseMark known) {
    return mark.getWorker() == known.getWorker()
        ? mark.getCounter() < known.getCounter()
        : mark.getWorker() < known.getWorker();
  }

  /** The mark was read before the record is changed, so a former worker fails at one of the two. */
  private void take(ChangeLog log, DatabaseMark mark) {
    if (!mark.equals(log.own())) {
      log.take(mark, mark.getMigration(), record.update(_ -> {}).revision());
    }
  }

  /**
   * Runs a round's work on the database. The record must then get {@link #save} before it counts.
   */
  void during(Runnable work) {
    Runnable all = work;
    for (ChangeLog log : logs) {
      Runnable inner = all;
      all = () -> log.during(inner);
    }
    all.run();
  }

  MigrationRecord.Builder save(MigrationRecord.Builder next) {
    logs.forEach(log -> next.putMarks(log.pluginId(), log.own()));
    return next;
  }

  /** Drops all that this migration has made in the database. */
  void remove() {
    long store = record.read().getStore();
    for (ChangeLog log : logs) {
      DatabaseMark mark = log.read();
      if (mark.getMigration() == store
          || (mark.getMigration() == 0 && !mark.getPhase().isEmpty())) {
        take(log, mark);
        log.remove();
      }
    }
  }
}
