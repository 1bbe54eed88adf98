package io.troupe.sharding.internal.migration;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Progress;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationStep;
import io.troupe.sharding.internal.proto.migration.MigrationVerification;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Tells the operator what the record of a migration means. */
public final class MigrationStatus {
  private static final Duration MAX_LAG = Duration.ofMinutes(1);

  private MigrationStatus() {}

  /**
   * Returns the status that a record stands for.
   *
   * @param nowMillis the time of day
   */
  public static Migration of(MigrationRecord record, long nowMillis) {
    MigrationStep step = record.getStep();
    return new Migration(
        Migration.Phase.valueOf(record.getPhase().name()),
        Optional.of(record).filter(MigrationStatus::hasWork).map(it -> new NodeId(it.getWorker())),
        Optional.of(new Progress(step.getName(), step.getDone(), step.getTotal()))
            .filter(any -> record.hasStep()),
        lagOf(record, nowMillis),
        Optional.of(record.getProblem()).filter(text -> !text.isEmpty()),
        Optional.of(record.getVerification())
            .filter(any -> record.hasVerification())
            .map(MigrationStatus::resultOf),
        new TreeMap<>(record.getRefusedMap()),
        warningsOf(record),
        new TreeMap<>(record.getOffsetsMap()),
        record.getStatementsList(),
        nextAfter(record));
  }

  /** Returns whether a node must copy, or answer a request. */
  static boolean hasWork(MigrationRecord record) {
    return switch (record.getPhase()) {
      case COPYING, FOLLOWING, ROLLING_BACK -> true;
      case CUT_OVER -> record.getDatabaseFollows() || record.getRequest().getIsOpen();
      case WAITING, ROLLED_BACK, COMPLETE, NONE, UNRECOGNIZED -> false;
    };
  }

  private static Optional<Duration> lagOf(MigrationRecord record, long nowMillis) {
    return hasWork(record) && record.getCurrentAt() > 0
        ? Optional.of(Duration.ofMillis(Math.max(0, nowMillis - record.getCurrentAt())))
        : Optional.empty();
  }

  private static Rehearsal.Result resultOf(MigrationVerification found) {
    return new Rehearsal.Result(
        found.getSame(),
        found.getDifferent(),
        found.getBehind(),
        found.getFailed(),
        0,
        new TreeMap<>(found.getFindingsMap()),
        found.getWarningsList());
  }

  private static List<String> warningsOf(MigrationRecord record) {
    List<String> warnings = new ArrayList<>(record.getWarningsList());
    if (record.getHasErasures()) {
      warnings.add(
          "an erasure does not reach the database: remove the rows of the erased entities there,"
              + " too");
    }
    return warnings;
  }

  static boolean isVerified(MigrationRecord record) {
    return record.getVerification().getSame() > 0
        && record.getVerification().getDifferent()
                + record.getVerification().getFailed()
                + record.getVerification().getBehind()
            == 0;
  }

  private static String nextAfter(MigrationRecord record) {
    boolean hasRefused = record.getRefusedCount() > 0;
    return switch (record.getPhase()) {
      case NONE, COMPLETE, UNRECOGNIZED ->
          "nothing: the store is open, and leaves the database alone";
      case WAITING -> "run `troupe migrate start`, or `troupe init` to begin without data";
      case COPYING -> "wait for the copy: `troupe migrate start` shows its progress";
      case FOLLOWING -> {
        if (hasRefused) {
          yield "see to the refused ids, which each round tries again";
        } else if (isVerified(record)) {
          yield "let the old cluster's projections catch up, stop it, and run `troupe migrate"
              + " cutover`";
        }
        yield (record.hasVerification() ? "see to what the verification has found, and run" : "run")
            + " `troupe migrate verify`";
      }
      case CUT_OVER ->
          hasRefused
              ? "stop whatever else writes to the database, remove its rows of the refused ids, and"
                  + " run `troupe migrate verify`"
              : "send the requests to these nodes. Later, run `troupe migrate complete`, or `troupe"
                  + " migrate rollback`";
      case ROLLING_BACK -> "wait for the rollback: `troupe migrate rollback` shows its progress";
      case ROLLED_BACK ->
          "stop these nodes, %s, and start the old cluster"
              .formatted(
                  record.getStatementsCount() > 0
                      ? "run the statements in the database"
                      : "give each projection the offset of its tag");
    };
  }

  /** Health is open to all, so the findings have no id. */
  static List<Finding> problems(MigrationRecord record, long nowMillis) {
    List<Finding> problems = new ArrayList<>();
    boolean isCutOver = record.getPhase() == Phase.CUT_OVER;
    if (isCutOver && record.getRefusedCount() > 0) {
      problems.add(
          FindingCode.DATABASE_DIFFERS.of(
              "the database has rows that are not Troupe's, or lacks some, and does not follow the"
                  + " entities concerned",
              "stop the old cluster if it runs. `troupe migrate status` lists the ids"));
    }
    if (hasWork(record)
        && (!record.getProblem().isEmpty()
            || lagOf(record, nowMillis).filter(lag -> lag.compareTo(MAX_LAG) > 0).isPresent())) {
      problems.add(
          FindingCode.MIGRATION_BEHIND.of(
              (isCutOver ? "the database is behind the store" : "the store is behind the database")
                  + (record.getProblem().isEmpty()
                      ? " by more than a minute"
                      : ", as the copy fails"),
              "`troupe migrate status` shows the lag and the cause"));
    }
    return problems;
  }
}
