package io.troupe.sharding.internal.migration;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.migration.ForwardCopy.Depth;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.migration.DatabasePosition;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRequest;
import io.troupe.sharding.internal.proto.migration.MigrationVerification;
import io.troupe.sharding.internal.proto.rows.ReadCalls;
import io.troupe.sharding.internal.proto.rows.ReadStuck;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Seal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;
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

  /** The source must not change for so long before a cutover. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** A rollback gives the projections so many pauses to handle the last events. */
  private static final int PAUSES_FOR_PROJECTIONS = 15;

  private final ActorSystem<?> system;
  private final WorkerRecord record;
  private final Copies copies;
  private final ForwardCopy forward;
  private final Verifier verifier;
  private Job job;

  /** The number of the request with which the present step has begun. */
  private long requestNumber;

  private final Semaphore wakeUps = new Semaphore(0);
  private @Nullable OldDatabase database;
  private @Nullable ReverseCopy reverse;

  MigrationWorker(ActorSystem<?> system, MigrationStore store) {
    this.system = system;
    this.record = new WorkerRecord(store);
    this.copies = new Copies(system);
    this.forward = new ForwardCopy(copies, record);
    this.verifier = new Verifier(system);
    this.job = jobOf(record.reporter());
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
      for (int failures = 0; ; ) {
        long beganNanos = record.nowNanos();
        failures = step() ? 0 : failures + 1;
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

  /** Returns whether the step has succeeded. */
  private boolean step() throws InterruptedException {
    MigrationRecord now = record.read();
    if (verifier.isOutdated(now.getVerification())) {
      now = record.update(MigrationRecord.Builder::clearVerification).record();
    }
    MigrationRequest request = now.getRequest();
    requestNumber = request.getNumber();
    job = jobOf(record.reporter());
    try {
      if (request.getIsOpen()) {
        carryOut(request, now);
      } else {
        follow(now, job);
        if (record.read().hasStep()) {
          record.update(MigrationRecord.Builder::clearStep);
        }
      }
      return true;
    } catch (CancellationException ended) {
      throw ended;
    } catch (IOException | RuntimeException | LinkageError failure) {
      fail(request, failure);
      return failure instanceof Refusal;
    }
  }

  private void carryOut(MigrationRequest request, MigrationRecord now)
      throws IOException, InterruptedException {
    Predicate<Option> allows = option -> request.getOptionsList().contains(option.name());
    switch (request.getVerb()) {
      case START -> {
        disconnect(); // the request may name other tags
        follow(now, job);
        answer(next -> {});
      }
      case VERIFY -> verify(now);
      case CUTOVER -> {
        requireVerified(now, allows);
        cutOver(allows);
      }
      case ROLLBACK -> rollBack(now, allows);
      case UNRECOGNIZED ->
          throw new Refusal("a later release of Troupe has asked: upgrade all nodes");
    }
  }

  private void follow(MigrationRecord now, Job reporting) throws IOException {
    if (now.getPhase() == Phase.COPYING) {
      forward.round(database(), Depth.WHOLE, reporting);
      record.update(next -> next.setPhase(Phase.FOLLOWING));
    } else if (now.getPhase() == Phase.FOLLOWING) {
      forward.round(database(), Depth.EVENTS, reporting);
    } else {
      reverse().round(/* retriesRefused= */ false, reporting);
    }
  }

  /** Another request may have taken the place of a verification. */
  private boolean isStillAsked(MigrationRequest request) {
    return request.getIsOpen() && request.getNumber() == requestNumber;
  }

  private void answer(Consumer<MigrationRecord.Builder> change) {
    record.update(next -> {
      if (isStillAsked(next.getRequest())) {
        change.accept(next.clearStep());
        next.getRequestBuilder().setIsOpen(false);
      }
    });
  }

  /**
   * A failed request is answered, so that it does not take effect when nobody expects it any more.
   */
  private void fail(MigrationRequest request, Throwable failure) {
    String why = OldDatabase.withUsersIds(Job.reasonOf(failure));
    MigrationRecord now = record.read();
    if (!(failure instanceof Refusal)) {
      disconnect();
      if (now.getProblem().isEmpty()) {
        LOG.warn("The migration cannot copy, and tries again: {}", why);
        LOG.debug("The migration has failed", failure);
      }
    }
    if (now.getPhase() == Phase.ROLLING_BACK) {
      seal(/* isSealed= */ false);
    }
    record.update(next -> {
      next.clearStep();
      if (!(failure instanceof Refusal && request.getIsOpen())) {
        next.setProblem(why);
      }
      if (isStillAsked(next.getRequest())) {
        next.setPhase(next.getPhase() == Phase.ROLLING_BACK ? Phase.CUT_OVER : next.getPhase());
        next.getRequestBuilder().setIsOpen(false).setFailure(why);
      }
    });
  }

  /** The rounds go on beside the comparison, which may take hours. */
  private void verify(MigrationRecord now) throws IOException, InterruptedException {
    boolean isCutOver = now.getPhase() == Phase.CUT_OVER;
    if (isCutOver) {
      reverse().round(/* retriesRefused= */ true, job);
    } else {
      forward.round(database(), Depth.WHOLE, job); // so an id is behind only if it is in use
    }
    CopySource plugins = database().plugins();
    Job comparing = jobOf(record.reporter());
    Tables tables = database().tables();
    boolean copiesBytes =
        plugins.journal().isPresent() == tables.events(Tables.Use.READING).isPresent()
            && plugins.snapshotStore().isPresent()
                == tables.snapshots(Tables.Use.READING).isPresent()
            && plugins.stateStore().isPresent() == tables.states(Tables.Use.READING).isPresent();
    FutureTask<MigrationVerification> comparison =
        new FutureTask<>(() -> verifier.run(plugins, comparing, isCutOver, copiesBytes));
    Blocking.newThread(comparison).start();
    try {
      while (isStillAsked(record.read().getRequest())) {
        try {
          MigrationVerification found = comparison.get(PAUSE.toNanos(), TimeUnit.NANOSECONDS);
          answer(next -> next.setVerification(found));
          return;
        } catch (TimeoutException goesOn) {
          follow(now, jobOf(progress -> {}));
        } catch (ExecutionException failed) {
          throw Blocking.unchecked(Objects.requireNonNullElse(failed.getCause(), failed));
        }
      }
    } finally {
      comparison.cancel(true);
    }
  }

  private void cutOver(Predicate<Option> allows) throws IOException, InterruptedException {
    DatabasePosition position = database().position(system.settings().config());
    long quietFromNanos = record.nowNanos();
    forward.round(database(), Depth.CHANGES, job);
    record.show(new Progress("checking that the database has stopped changing", 0, 0));
    boolean isOrdered = database().tables().orderedEvents().isPresent();
    TimeUnit.NANOSECONDS.sleep(
        QUIET.toNanos() - (isOrdered ? record.nowNanos() - quietFromNanos : 0));
    Depth last = UnorderedChanges.canSearch(database()) ? Depth.CHANGES : Depth.EVENTS;
    if (forward.round(database(), last, job)
        || !position.equals(database().position(system.settings().config()))) {
      throw new Refusal("the database still changes: stop all nodes of the old cluster first");
    }
    requireNoneRefused(record.read(), allows);
    List<String> ofEarlierStore = projections().ofEarlierStore();
    requireCaughtUp(
        ofEarlierStore,
        allows,
        "It would handle all events again. Run the statements of that store's rollback, or set its"
            + " offset yourself");
    List<String> behind = projections().behindDatabase();
    requireCaughtUp(behind, allows, "Let it catch up in the old cluster");
    List<String> warnings =
        Stream.of(projections().warnings(), ofEarlierStore, behind).flatMap(List::stream).toList();
    boolean follows = !allows.test(Option.NO_FOLLOW);
    Optional<CutPosition> base =
        follows
            ? Optional.of(ReverseCopy.takeBase(system, record.shards(), record.read()))
            : Optional.empty();
    answer(next -> {
      next.setPhase(Phase.CUT_OVER)
          .setDatabaseFollows(follows)
          .setAtCutover(position)
          .setCutoverMillis(record.nowMillis())
          .setChecked(position);
      next.clearWarnings().addAllWarnings(warnings).setCurrentAt(follows ? record.nowMillis() : 0);
      base.ifPresent(next::setBase);
    });
  }

  private void rollBack(MigrationRecord now, Predicate<Option> allows)
      throws IOException, InterruptedException {
    if (now.getPhase() == Phase.CUT_OVER) {
      // So most refusals cost no write.
      requireNothingWaiting(allows);
      reverse().prepareRollback(job);
      requireNoneRefused(record.read(), allows);
    }
    seal(/* isSealed= */ true);
    requireNothingWaiting(allows);
    reverse().round(/* retriesRefused= */ false, job);
    requireNoneRefused(record.read(), allows);
    ProjectionOffsets projections = projections();
    SortedMap<String, Offset> ends = projections.endsNow(now.getAtCutover());
    ProjectionOffsets.WayBack way = awaitProjections(projections, ends, allows);
    List<String> warnings =
        Stream.concat(
                projections.warnings().stream(),
                way.behind().stream().map(it -> it + ": set its offset yourself"))
            .toList();
    answer(next -> {
      next.setPhase(Phase.ROLLED_BACK)
          .addAllStatements(way.statements())
          .clearWarnings()
          .addAllWarnings(warnings);
      ends.forEach((tag, end) -> next.putOffsets(tag, textOf(end)));
    });
    LOG.warn("The migration is rolled back, and the store takes no more writes: stop all nodes");
  }

  private void requireNothingWaiting(Predicate<Option> allows) {
    if (allows.test(Option.LEAVE_SENDS_AND_TIMERS)) {
      return;
    }
    Query.Builder any =
        Query.newBuilder().setStuck(ReadStuck.newBuilder().setDueBy(Long.MAX_VALUE).setLimit(1));
    Query.Builder calls = Query.newBuilder().setCalls(ReadCalls.getDefaultInstance());
    Stream<CompletionStage<Reply>> asked =
        record.shards().all().stream()
            .flatMap(shard -> Stream.of(shard.readRows(any), shard.readRows(calls)));
    if (Blocking.await(Stages.all(asked)).stream()
        .anyMatch(reply ->
            reply.getDeliveries().getDeliveriesCount() > 0 || reply.getCalls().getWaiting() > 0)) {
      throw new Refusal(
          "sends, timers or calls wait, which a database cannot hold: `troupe deliveries --all`"
              + " lists them. Let them take effect, or leave them behind with"
              + " --leave-sends-and-timers");
    }
  }

  private ProjectionOffsets.WayBack awaitProjections(
      ProjectionOffsets projections, SortedMap<String, Offset> ends, Predicate<Option> allows)
      throws InterruptedException {
    ProjectionOffsets.WayBack way = projections.wayBack(ends);
    for (int pauses = 0; pauses < PAUSES_FOR_PROJECTIONS && !way.behind().isEmpty(); pauses++) {
      record.show(new Progress("waiting for the projections", 0, 0));
      Thread.sleep(PAUSE.toMillis());
      way = projections.wayBack(ends);
    }
    requireCaughtUp(way.behind(), allows, "Let it catch up");
    return way;
  }

  /** A seal has the revision of the record as its number, so that a late one has no effect. */
  private void seal(boolean isSealed) {
    long number = record.update(next -> next.setPhase(Phase.ROLLING_BACK)).revision();
    Command seal =
        Command.newBuilder()
            .setSeal(Seal.newBuilder().setNumber(number).setIsSealed(isSealed))
            .build();
    Blocking.await(Stages.all(record.shards().all().stream().map(shard -> shard.write(seal))))
        .forEach(Results::done);
  }

  static void requireVerified(MigrationRecord now, Predicate<Option> allows) {
    if (!MigrationStatus.isVerified(now) && !allows.test(Option.UNVERIFIED)) {
      throw new Refusal(
          (now.hasVerification()
                  ? "the last verification has not found all entities the same"
                  : "the migration is not verified")
              + ": run `troupe migrate verify`, or go on with --unverified");
    }
  }

  static void requireNoneRefused(MigrationRecord now, Predicate<Option> allows) {
    if (now.getRefusedCount() > 0 && !allows.test(Option.LEAVE_REFUSED_IDS)) {
      throw new Refusal(
          "the two sides differ for the ids that `troupe migrate status` lists as refused (%d). See to them, or go on with --leave-refused-ids"
              .formatted(now.getRefusedCount()));
    }
  }

  private static void requireCaughtUp(List<String> behind, Predicate<Option> allows, String fix) {
    if (!behind.isEmpty() && !allows.test(Option.LEAVE_PROJECTIONS)) {
      throw new Refusal(
          "%s%s. %s, or go on with --leave-projections"
              .formatted(
                  behind.getFirst(),
                  behind.size() > 1 ? ", and %d more likewise".formatted(behind.size() - 1) : "",
                  fix));
    }
  }

  private static String textOf(Offset offset) {
    return switch (offset) {
      case Sequence number -> Long.toString(number.value());
      case TimeBasedUUID uuid -> uuid.value().toString();
      default -> offset.toString();
    };
  }

  private ProjectionOffsets projections() {
    return new ProjectionOffsets(
        system.classicSystem(), database(), new StoreRecords(record.shards()));
  }

  private OldDatabase database() {
    if (database == null) {
      database = OldDatabase.of(system.classicSystem(), record.read().getSource());
    }
    return database;
  }

  private ReverseCopy reverse() {
    if (reverse == null) {
      reverse = new ReverseCopy(system, copies, record, database());
    }
    return reverse;
  }

  @SuppressWarnings("try") // the statement only closes both
  private void disconnect() {
    try (OldDatabase unusedTables = database;
        ReverseCopy unusedPlugins = reverse) {
      database = null;
      reverse = null;
    } catch (RuntimeException failure) {
      LOG.debug("The connections to the database could not be closed", failure);
    }
  }
}
