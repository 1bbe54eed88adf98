package io.troupe.sharding.internal.migration;

import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Progress;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRequest.Verb;
import io.troupe.sharding.internal.proto.migration.MigrationStep;
import io.troupe.sharding.internal.proto.migration.MigrationVerification;
import io.troupe.sharding.internal.proto.migration.WorkerLag;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        record.getMarksCount() > 0,
        record.getWorkersList().stream()
            .collect(
                Collectors.toMap(WorkerLag::getName, WorkerLag::getLag, Math::max, TreeMap::new)),
        record.getPhase() == Phase.FOLLOWING
            ? obstacles(record, StepOptions.NONE).toList()
            : List.of(),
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
    boolean follows = hasWork(record) && (record.getMarksCount() > 0 || !isBeforeCutover(record));
    return follows && record.getCurrentAt() > 0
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
    warnings.addAll(record.getLeftBehindList());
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

  static boolean isBeforeCutover(MigrationRecord record) {
    return record.getPhase() == Phase.COPYING || record.getPhase() == Phase.FOLLOWING;
  }

  /** Returns why a cutover would be refused, each with its remedy. */
  static Stream<String> obstacles(MigrationRecord record, StepOptions options) {
    Stream<String> ofWorkers =
        record.getWorkersList().stream()
            .filter(it -> !it.getProblem().isEmpty() && !options.leaves(it.getName()))
            .map(it ->
                "the worker %s: %s%s"
                    .formatted(
                        Printable.of(it.getName()), it.getProblem(), adviceFor(it.getName())));
    return Stream.of(
            verificationObstacle(record, options), refusedObstacle(record, options), ofWorkers)
        .flatMap(it -> it);
  }

  static String adviceFor(String worker) {
    return ". If it does not catch up, as when it is retired, add --leave-worker "
        + Printable.of(worker);
  }

  static Stream<String> verificationObstacle(MigrationRecord record, StepOptions options) {
    String why =
        record.hasVerification()
            ? "the last verification has not found all entities the same"
            : "the migration is not verified";
    return Stream.of(why + ": run `troupe migrate verify`, or go on with --unverified")
        .filter(_ -> !isVerified(record) && !options.has(Migration.Option.UNVERIFIED));
  }

  static Stream<String> refusedObstacle(MigrationRecord record, StepOptions options) {
    return Stream.of(
            "the two sides differ for the ids that `troupe migrate status` lists as refused (%d). See to them, or go on with --leave-refused-ids"
                .formatted(record.getRefusedCount()))
        .filter(
            _ -> record.getRefusedCount() > 0 && !options.has(Migration.Option.LEAVE_REFUSED_IDS));
  }

  static void requireNone(Stream<String> obstacles) {
    List<String> all = obstacles.toList();
    if (!all.isEmpty()) {
      throw new Refusal(
          all.getFirst()
              + (all.size() > 1 ? ". There are %d more obstacles".formatted(all.size() - 1) : ""));
    }
  }

  /** Refuses a misspelt name, which would leave out no worker. */
  static void requireKnown(StepOptions options, List<String> workers) {
    requireNone(
        options.request().getLeftWorkersList().stream()
            .filter(
                name -> workers.stream().noneMatch(worker -> StepOptions.isNameOf(name, worker)))
            .map(name ->
                "no worker or projection has the name %s: see `troupe migrate status`"
                    .formatted(Printable.of(name))));
  }

  private static String nextAfter(MigrationRecord record) {
    if (record.getRequest().getIsOpen() && record.getRequest().getVerb() == Verb.VERIFY) {
      return "wait for the verification: `troupe migrate verify` shows its progress";
    } else if (record.getPhase() == Phase.CUT_OVER && record.getHasOldNode()) {
      return "stop the node of the old cluster that still runs, and run `troupe migrate verify`";
    }
    boolean hasRefused = record.getRefusedCount() > 0;
    return switch (record.getPhase()) {
      case NONE, COMPLETE, UNRECOGNIZED ->
          "nothing: the store is open, and leaves the database alone";
      case WAITING ->
          "run `troupe migrate start`, or `troupe init` to bootstrap the cluster without data";
      case COPYING -> {
        if (record.getStatementsCount() > 0) {
          yield "have the tables' owner run the statements, and run `troupe migrate start`";
        }
        yield record.getRequest().getIsRefused()
            ? "run `troupe migrate start` again, which was refused: "
                + record.getRequest().getFailure()
            : "wait until the migration has copied the data: `troupe migrate start` shows its"
                + " progress";
      }
      case FOLLOWING -> {
        if (hasRefused) {
          yield "see to the refused ids in the database, and run `troupe migrate verify`";
        } else if (isVerified(record)) {
          yield "let the old cluster's projections catch up, stop it, and run `troupe migrate"
              + " cutover`";
        }
        yield (record.hasVerification() ? "see to what the verification has found, and run" : "run")
            + " `troupe migrate verify`";
      }
      case CUT_OVER ->
          hasRefused
              ? "see to the cause of each refused id in the database, and run `troupe migrate"
                  + " verify`"
              : "send the requests to these nodes. Later, run `troupe migrate complete`, or `troupe"
                  + " migrate rollback`";
      case ROLLING_BACK -> "wait for the rollback: `troupe migrate rollback` shows its progress";
      case ROLLED_BACK ->
          record.getStatementsCount() > 0
              ? "stop these nodes, run the statements in the database, and start the old cluster"
              : "stop these nodes. The old cluster may run";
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
    if (isCutOver && record.getHasOldNode()) {
      problems.add(
          FindingCode.OLD_NODE_RUNS.of(
              "a node of the old cluster has tried to store an offset, so the database no longer"
                  + " follows the store",
              "stop that node, and run `troupe migrate verify`"));
    } else if (hasWork(record)
        && (!record.getProblem().isEmpty()
            || lagOf(record, nowMillis).filter(lag -> lag.compareTo(MAX_LAG) > 0).isPresent())) {
      problems.add(
          FindingCode.MIGRATION_BEHIND.of(
              (isCutOver ? "the database is behind the store" : "the store is behind the database")
                  + (record.getProblem().isEmpty()
                      ? " by more than a minute"
                      : ", as the migration cannot copy"),
              "`troupe migrate status` shows the lag and the cause"));
    }
    return problems;
  }
}
