package io.troupe.sharding.internal.migration;

import io.troupe.actors.spi.Feature;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.tables.ChangeLog;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRequest;
import io.troupe.sharding.internal.proto.migration.MigrationRequest.Verb;
import io.troupe.sharding.internal.proto.migration.MigrationSource;
import io.troupe.sharding.internal.proto.migration.MigrationVerification;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries a migration out, on the thread of the node that its record names: it answers the
 * operator's request, or else copies a round. All progress is in the record, so another node can
 * begin the same step again at any moment.
 */
final class MigrationWorker implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(MigrationWorker.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Backoff AFTER_FAILURE = new Backoff(PAUSE, Duration.ofSeconds(5));

  /** A request waits so many failures out, which take half a minute. */
  private static final int MAX_FAILURES_OF_REQUEST = 8;

  /** The dry runs get at most a twentieth of the time. */
  private static final int DRY_RUN_PAUSE_FACTOR = 20;

  /** The objects that share one set of connections. A failure or a request begins with new ones. */
  private record Parts(
      OldDatabase database, DatabaseMarks marks, ForwardCopy forward, Cutover cutover) {}

  private final ActorSystem<?> system;
  private final WorkerRecord record;
  private final Copies copies;
  private final Verifier verifier;
  private final Semaphore wakeUps = new Semaphore(0);
  private @Nullable Parts parts;
  private @Nullable ReverseCopy reverse;

  /** Counts those of the last request, or of the rounds since. */
  private int failures;

  private long lastRequest;
  private boolean isDryRunDue = true;
  private long nextDryRunNanos;

  MigrationWorker(ActorSystem<?> system, MigrationStore store) {
    this.system = system;
    this.record = new WorkerRecord(store);
    this.copies = new Copies(system);
    this.verifier = new Verifier(system);
    this.nextDryRunNanos = record.nowNanos();
  }

  private Job jobOf(Consumer<Progress> progress) {
    return new Job(
        JobKind.MIGRATION,
        "migrate",
        now -> {
          if (system.classicSystem().whenTerminated().isCompleted()) {
            throw new CancellationException("the node has stopped");
          }
          progress.accept(now);
        },
        Runnable::run);
  }

  /** Ends the pause between two rounds. Thread-safe. */
  void wake() {
    wakeUps.drainPermits();
    wakeUps.release();
  }

  /** Returns when the work has ended, is another node's, or the store does not answer. */
  @Override
  public void run() {
    try {
      while (true) {
        long beganNanos = record.nowNanos();
        step();
        long pause =
            failures > 0
                ? AFTER_FAILURE.pause(failures - 1L).toNanos()
                : PAUSE.toNanos() - (record.nowNanos() - beganNanos);
        var _ = wakeUps.tryAcquire(Math.max(pause, PAUSE.toNanos() / 10), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException | RuntimeException ended) {
      LOG.debug("This node stops its work for the migration", ended);
    } finally {
      disconnect();
    }
  }

  private void step() throws InterruptedException {
    MigrationRecord now = record.beginStep();
    if (verifier.isOutdated(now.getVerification())) {
      record.update(MigrationRecord.Builder::clearVerification);
    }
    MigrationRequest request = now.getRequest();
    if (request.getIsOpen() && request.getNumber() != lastRequest) {
      lastRequest = request.getNumber();
      failures = 0;
      disconnect();
    }
    Job job = jobOf(record.reporter());
    try {
      if (request.getIsOpen()) {
        carryOut(request.getVerb(), new StepOptions(request), job);
      } else {
        follow(job);
        if (record.read().hasStep()) {
          record.update(MigrationRecord.Builder::clearStep);
        }
      }
      failures = 0;
    } catch (CancellationException ended) {
      throw ended;
    } catch (IOException | RuntimeException | LinkageError failure) {
      fail(request, failure);
    }
  }

  private void carryOut(Verb verb, StepOptions options, Job job)
      throws IOException, InterruptedException {
    switch (verb) {
      case START -> start(options, job);
      case VERIFY -> verify(job);
      case CUTOVER -> parts().cutover().run(options, job);
      case ROLLBACK -> rollBack(options, job);
      case UNRECOGNIZED ->
          throw new Refusal("a later release of Troupe has asked: upgrade all nodes");
    }
  }

  private void start(StepOptions options, Job job) throws IOException {
    if (options.has(Option.NO_TRIGGERS) && record.read().getMarksCount() > 0) {
      parts().marks().remove();
      record.update(next -> next.clearMarks().clearStatements());
      disconnect();
    }
    parts().marks().install();
    if (parts().marks().logs().isEmpty()) {
      record.update(next -> next.setComparesAll(true));
    }
    follow(job);
    record.answer(MigrationRecord.Builder::clearStatements);
  }

  /** Without triggers, the store gets the database's changes only from the operator's steps. */
  private void follow(Job job) throws IOException {
    MigrationRecord now = record.read();
    if (now.getPhase() == Phase.CUT_OVER) {
      reverse().round(/* comparesAll= */ false, job);
      return;
    }
    if (now.getPhase() == Phase.COPYING && now.getRequest().getIsRefused()) {
      return; // until the operator repeats the start
    }
    Parts all = parts();
    all.cutover().undo();
    if (!all.marks().logs().isEmpty() || now.getComparesAll() || now.getPhase() == Phase.COPYING) {
      isDryRunDue |=
          all.forward().catchUp(ChangeLog.FOLLOWING, now.getPhase() == Phase.COPYING, job);
    }
    if (now.getPhase() == Phase.COPYING) {
      record.update(next -> next.setPhase(Phase.FOLLOWING));
    }
    long beganNanos = record.nowNanos();
    boolean isAnyBehind = now.getWorkersList().stream().anyMatch(it -> !it.getProblem().isEmpty());
    if ((now.getRequest().getVerb() == Verb.START && record.isAsked(now))
        || ((isDryRunDue || isAnyBehind) && beganNanos - nextDryRunNanos >= 0)) {
      all.cutover().dryRun();
      isDryRunDue = false;
      nextDryRunNanos = beganNanos + DRY_RUN_PAUSE_FACTOR * (record.nowNanos() - beganNanos);
    }
  }

  /** The rounds go on beside the comparison, which may take hours. */
  private void verify(Job job) throws IOException, InterruptedException {
    boolean isCutOver =
        record.update(next -> next.setHasOldNode(false)).record().getPhase() == Phase.CUT_OVER;
    if (isCutOver) {
      reverse().round(/* comparesAll= */ true, job);
    } else {
      parts().forward().catchUp(ChangeLog.FOLLOWING, /* comparesAll= */ true, job);
      parts().cutover().dryRun();
    }
    MigrationSource source = record.read().getSource();
    Job comparing = jobOf(record.reporter());
    FutureTask<MigrationVerification> comparison =
        new FutureTask<>(() -> {
          try (OldDatabase own = OldDatabase.of(system, source)) {
            return verifier.run(own, comparing, isCutOver);
          }
        });
    Blocking.newThread(comparison).start();
    try {
      while (record.isAsked(record.read())) {
        try {
          MigrationVerification found = comparison.get(PAUSE.toNanos(), TimeUnit.NANOSECONDS);
          record.answer(next -> next.setVerification(found));
        } catch (TimeoutException _) {
          follow(jobOf(_ -> {}));
        } catch (ExecutionException failed) {
          throw Blocking.unchecked(Objects.requireNonNullElse(failed.getCause(), failed));
        }
      }
    } finally {
      comparison.cancel(true);
    }
  }

  /** Before the cutover, the database has all, and only needs to be rid of the triggers. */
  private void rollBack(StepOptions options, Job job) throws IOException, InterruptedException {
    Parts all = parts();
    if (MigrationStatus.isBeforeCutover(record.read())) {
      all.cutover().undo();
      all.marks().remove();
      record.answer(next ->
          next.setPhase(Phase.ROLLED_BACK)
              .clearMarks()
              .clearProblem()
              .clearWorkers()
              .clearLeftBehind()
              .clearStatements());
    } else {
      StoreRecords store = new StoreRecords(record.shards());
      new Rollback(
              record,
              all.marks(),
              reverse(),
              new ProjectionOffsets(system.classicSystem(), all.database(), store))
          .run(options, job);
    }
    LOG.warn("The migration is rolled back, and the store takes no more writes: stop all nodes");
  }

  /**
   * A failed request is answered, so that it does not take effect when nobody expects it any more.
   */
  private void fail(MigrationRequest request, Throwable failure) {
    String why = OldDatabase.withUsersIds(Job.reasonOf(failure));
    boolean isRefusal = failure instanceof Refusal;
    MigrationRecord now = record.update(MigrationRecord.Builder::clearStep).record();
    disconnect();
    if (now.getRequest().getIsOpen() && !record.isAsked(now)) {
      return; // it has given way
    }
    failures++;
    if (!(isRefusal && request.getIsOpen()) || now.getIsFinal()) {
      if (now.getProblem().isEmpty()) {
        LOG.warn("The migration cannot copy, and tries again: {}", why);
        LOG.debug("The migration has failed", failure);
      }
      record.update(next -> next.setProblem(why));
    }
    if (record.isAsked(now)
        && !now.getIsFinal()
        && (isRefusal || failures > MAX_FAILURES_OF_REQUEST)) {
      giveUp(now);
      record.answer(next ->
          next.setPhase(next.getPhase() == Phase.ROLLING_BACK ? Phase.CUT_OVER : next.getPhase())
              .getRequestBuilder()
              .setFailure(why)
              .setIsRefused(isRefusal));
      failures = 0;
      isDryRunDue = true;
    }
  }

  /** Lets the side that has served before the request take writes again. */
  private void giveUp(MigrationRecord now) {
    if (now.getPhase() == Phase.ROLLING_BACK) {
      record.seal(/* isSealed= */ false);
    } else if (now.getIsCuttingOver()) {
      try {
        parts().cutover().undo();
      } catch (IllegalStateException | Refusal failure) {
        LOG.warn("The database may still be fenced. Each round tries to lift the fence", failure);
        disconnect();
      }
    }
  }

  private Parts parts() {
    if (parts == null) {
      MigrationRecord now = record.read();
      if (MigrationStatus.isBeforeCutover(now)
          && !record.shards().all().getFirst().supports(Feature.MIGRATION_FENCE)) {
        throw new IllegalStateException(Job.reasonOf(Refusal.belowLevel8("a migration")));
      }
      OldDatabase database = OldDatabase.of(system, now.getSource());
      try {
        List<ChangeLog> logs =
            now.getMarksCount() == 0 ? List.of() : database.tables().changeLogs();
        if (logs.size() != now.getMarksCount()) {
          throw new Refusal(
              "this node cannot use the tables of the migration: give it the plugins' settings and"
                  + " driver");
        }
        DatabaseMarks marks = new DatabaseMarks(record, logs);
        ForwardCopy forward = new ForwardCopy(copies, record, database, marks);
        parts =
            new Parts(
                database, marks, forward, new Cutover(system, record, database, marks, forward));
      } catch (RuntimeException failure) {
        database.close();
        throw failure;
      }
    }
    return parts;
  }

  private ReverseCopy reverse() {
    if (reverse == null) {
      reverse = new ReverseCopy(system, copies, record, parts().database(), parts().marks());
    }
    return reverse;
  }

  @SuppressWarnings("try") // the statement only closes both
  private void disconnect() {
    try (OldDatabase _ = parts == null ? null : parts.database();
        ReverseCopy _ = reverse) {
      parts = null;
      reverse = null;
    } catch (RuntimeException failure) {
      LOG.debug("The connections to the database could not be closed", failure);
    }
  }
}
