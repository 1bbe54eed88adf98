package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.Stages;
import io.troupe.actors.spi.Surroundings;
import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.backup.cut.Cuts;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.NewestChain;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.ring.BackupRun;
import io.troupe.sharding.internal.proto.ring.EndBackup;
import io.troupe.sharding.internal.proto.ring.GoodBackup;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * Runs backups under the cluster's lock: chooses between a full one and an increment, has the
 * schedule's increments go on during a long backup, and tells the ring group the result.
 * Thread-safe.
 */
final class BackupRunner {
  private static final Logger LOG = LoggerFactory.getLogger(BackupRunner.class);

  /** The old chain goes on during so many increments of the new chain at most. */
  private static final int MAX_CATCH_UPS = 8;

  /** The ring group keeps so much of the reason for a failure. */
  private static final int MAX_FAILURE_CHARS = 1_000;

  /**
   * The dependencies of a runner.
   *
   * @param store when the store was founded, in milliseconds since 1970
   * @param ids gives numbers that no node has used before
   */
  record Setup(
      BackupSettings settings,
      long store,
      Supplier<ByteString> auditKey,
      Cuts cuts,
      BackupLock lock,
      BackupAge age,
      SharedDirectory directory,
      Surroundings surroundings,
      LongSupplier ids,
      Steps steps) {}

  private record Request(URI target, boolean isFull, boolean isScheduled, Job job) {}

  /**
   * The result of a run.
   *
   * @param asked the backup that was asked for
   * @param newest the run's backup with the latest moment in the same target
   */
  private record Taken(BackupTask.Result asked, BackupTask.Result newest) {}

  /** An object that the schedule's chain has lost. */
  private record Damage(Finding what, long foundNanos) {}

  private final Setup setup;
  private final Steps steps;

  private final NewestChain scheduledChain;
  private final RetentionRuns retention;

  private volatile @Nullable Damage damage;

  BackupRunner(Setup setup) {
    this.setup = setup;
    this.steps = setup.steps();
    this.scheduledChain = new NewestChain(setup.store());
    this.retention =
        new RetentionRuns(setup.settings(), setup.store(), setup.surroundings(), steps);
  }

  /** Takes a backup that an operator has asked for. */
  CompletionStage<Backup> onRequest(URI target, boolean isFull, Job job) {
    return asConfigured(target)
        .thenCompose(uri -> run(new Request(uri, isFull, false, job)))
        .thenApply(taken -> Manifests.describe(taken.asked().manifest().orElseThrow()));
  }

  /** Returns the URI of the schedule's target, if the operator has only spelt that otherwise. */
  private CompletionStage<URI> asConfigured(URI target) {
    return setup
        .settings()
        .target()
        .map(it -> steps.blocking(() -> Targets.areSame(it, target) ? it : target))
        .orElse(CompletableFuture.completedStage(target));
  }

  /**
   * Takes the next backup of the schedule. Returns why that failed; empty if it did not, or if
   * another backup came first.
   */
  CompletionStage<Optional<String>> onSchedule(URI target) {
    return run(new Request(target, false, true, unwatched()))
        .whenComplete((taken, failure) ->
            retention.afterBackup(Optional.ofNullable(taken).flatMap(it -> it.asked().manifest())))
        .handle((taken, failure) ->
            Optional.ofNullable(failure)
                .filter(it -> !(Stages.causeOf(it) instanceof BackupLock.Busy))
                .map(Job::reasonOf));
  }

  private static Job unwatched() {
    return new Job(JobKind.BACKUP, "take a backup", progress -> {}, Runnable::run);
  }

  /** Returns a line for the operator if this node has found a broken chain in a full interval. */
  Optional<Finding> problem() {
    Duration shown = setup.settings().fullInterval();
    return Optional.ofNullable(damage)
        .filter(last -> Duration.ofNanos(steps.nowNanos() - last.foundNanos()).compareTo(shown) < 0)
        .map(Damage::what);
  }

  private CompletionStage<Taken> run(Request request) {
    return setup
        .lock()
        .take(setup.ids().getAsLong())
        .thenCompose(run -> {
          CompletionStage<Taken> taken =
              withTarget(request.target(), target -> take(run, request, target));
          return taken
              .<EndBackup>handle((result, failure) -> end(run, request, result, failure))
              .thenCompose(setup.lock()::giveBack)
              .thenCompose(givenBack -> taken);
        });
  }

  /** With a schedule, only backups to its target say how well the cluster is protected. */
  private EndBackup end(
      BackupRun run, Request request, @Nullable Taken result, @Nullable Throwable failure) {
    EndBackup.Builder end = EndBackup.newBuilder().setRun(run);
    if (result != null && (setup.settings().target().isEmpty() || isOfSchedule(request.target()))) {
      end.setGood(good(result.newest()));
    } else if (failure != null && request.isScheduled()) {
      String reason = Job.reasonOf(failure);
      end.setFailure(reason.substring(0, Math.min(reason.length(), MAX_FAILURE_CHARS)));
    }
    return end.build();
  }

  private GoodBackup good(BackupTask.Result result) {
    return GoodBackup.newBuilder()
        .setMillis(result.cutMillis())
        .setTookMillis(TimeUnit.NANOSECONDS.toMillis(steps.nowNanos() - result.cutNanos()))
        .build();
  }

  private <T> CompletionStage<T> withTarget(
      URI uri, Function<BackupTarget, CompletionStage<T>> work) {
    return steps
        .blocking(() -> setup.settings().openRetrying(uri, steps))
        .thenCompose(target -> {
          CompletionStage<T> done = work.apply(target);
          return done.handle((result, failure) -> true)
              .thenCompose(ended -> steps.blocking(() -> close(target)))
              .thenCompose(closed -> done);
        });
  }

  private CompletionStage<Taken> take(BackupRun run, Request request, BackupTarget target) {
    CompletionStage<?> checked =
        request.isScheduled()
            ? setup.directory().require(target, run.getId())
            : CompletableFuture.completedStage(true);
    return checked
        .thenCompose(_ -> steps.blocking(() -> chainIn(request.target(), target)))
        .thenCompose(chain -> take(run, request, target, chain));
  }

  /**
   * The schedule begins no chain for a store that has always been empty: that may be a new cluster
   * in the place of a lost one, whose backups are in the same target.
   */
  private CompletionStage<Taken> take(
      BackupRun run, Request request, BackupTarget target, Optional<NewestChain.Ends> chain) {
    Optional<Manifest> last = chain.map(NewestChain.Ends::last);
    boolean isFull =
        request.isFull()
            || (request.isScheduled() && chain.filter(it -> isOld(it.full())).isPresent());
    Optional<InterimIncrements> interim = interimFor(run, request, last.filter(any -> isFull));
    BackupTask.Order order =
        new BackupTask.Order(
            target,
            setup.store(),
            setup.auditKey().get(),
            last.filter(any -> !isFull),
            request.isScheduled() && last.isEmpty()
                ? BackupTask.Full.UNLESS_EMPTY
                : BackupTask.Full.ALLOWED,
            request.isScheduled(),
            interim.isPresent() ? interim.get() : BackupTask.Listener.NONE,
            request.job());
    return store(request, order)
        .thenCompose(asked ->
            interim
                .map(it -> catchUp(target, asked, it, MAX_CATCH_UPS))
                .orElse(CompletableFuture.completedStage(asked))
                .thenApply(newest -> new Taken(asked, newest)));
  }

  /**
   * The schedule's chain goes on during a backup to another target, and during a full backup that
   * replaces this chain.
   *
   * @param replaced the end of the chain in the request's target, if a full backup replaces it
   */
  private Optional<InterimIncrements> interimFor(
      BackupRun run, Request request, Optional<Manifest> replaced) {
    BackupSettings settings = setup.settings();
    boolean isSameTarget = isOfSchedule(request.target());
    if (settings.target().isEmpty() || (isSameTarget && replaced.isEmpty())) {

      return Optional.empty();
    }
    return Optional.of(
        new InterimIncrements(
            replaced.filter(any -> isSameTarget),
            settings.interval(),
            setup.age().ofLastGood().orElse(settings.interval()),
            (earlier, listener) -> takeInterim(run, earlier, listener),
            steps));
  }

  private CompletionStage<BackupTask.Result> takeInterim(
      BackupRun run, Optional<Manifest> earlier, BackupTask.Listener listener) {
    return withTarget(
            setup.settings().target().orElseThrow(),
            target ->
                steps
                    .blocking(() -> interimParent(target, earlier))
                    .thenCompose(parent -> extend(target, parent, listener)))
        .thenApply(result -> {
          setup.lock().report(run, good(result));
          return result;
        });
  }

  /** An increment that has failed may be stored all the same, so the target is asked. */
  private Manifest interimParent(BackupTarget target, Optional<Manifest> earlier)
      throws IOException {
    return earlier.isPresent()
        ? new Catalog(target).endOfChain(earlier.get())
        : chainIn(setup.settings().target().orElseThrow(), target)
            .orElseThrow(() -> new Refusal(target + " needs a full backup first"))
            .last();
  }

  /**
   * Adds increments to a new chain until it is ahead of the old chain, and returns the newest
   * backup of both. The first increment has all that changed during the full backup, and may take
   * long too. A failure here does not fail the full backup.
   */
  private CompletionStage<BackupTask.Result> catchUp(
      BackupTarget target, BackupTask.Result last, InterimIncrements interim, int triesLeft) {
    Optional<BackupTask.Result> later = interim.laterThan(last);
    if (later.isEmpty() || triesLeft == 0) {
      return CompletableFuture.completedStage(later.orElse(last));
    }
    return extend(target, last.manifest().orElseThrow(), interim)
        .thenCompose(next -> catchUp(target, next, interim, triesLeft - 1))
        .exceptionally(failure -> {
          LOG.warn("An increment of a new chain has failed: {}", Job.reasonOf(failure));
          return interim.laterThan(last).orElse(last);
        });
  }

  /** Adds an increment to a chain in the schedule's target. */
  private CompletionStage<BackupTask.Result> extend(
      BackupTarget target, Manifest parent, BackupTask.Listener listener) {
    Job job = unwatched();
    return store(
        new Request(setup.settings().target().orElseThrow(), false, true, job),
        new BackupTask.Order(
            target,
            setup.store(),
            setup.auditKey().get(),
            Optional.of(parent),
            BackupTask.Full.REFUSED,
            /* isScheduled= */ true,
            listener,
            job));
  }

  private CompletionStage<BackupTask.Result> store(Request request, BackupTask.Order order) {
    return new BackupTask(order, setup.settings(), setup.cuts(), steps)
        .run()
        .thenApply(result -> {
          result.manifest().ifPresent(backup -> log(request, Manifests.describe(backup)));
          if (isOfSchedule(request.target())) {
            result.manifest().ifPresent(scheduledChain::add);
          }
          return result;
        });
  }

  private Optional<NewestChain.Ends> chainIn(URI uri, BackupTarget target) throws IOException {
    NewestChain chain = isOfSchedule(uri) ? scheduledChain : NewestChain.once(setup.store());
    return chain.look(target, what -> onDamage(uri, what));
  }

  private boolean isOfSchedule(URI target) {
    return setup.settings().target().equals(Optional.of(target));
  }

  private void onDamage(URI target, String what) {
    Finding broken =
        FindingCode.BACKUP_DAMAGED.of(
            "a chain of backups is broken, so a new one is begun: " + what,
            "find out what changes the target; `troupe backup verify TARGET` says which backups are"
                + " lost");
    LOG.warn("The target needs attention: {}", broken.line());
    if (isOfSchedule(target)) {
      damage = new Damage(broken, steps.nowNanos());
    }
  }

  private boolean isOld(Manifest full) {
    long ageMillis = setup.surroundings().currentTimeMillis() - full.getMoment().getMillis();
    return Math.abs(ageMillis) >= setup.settings().fullInterval().toMillis();
  }

  /** A failure here does not fail a backup that is complete. */
  private static boolean close(BackupTarget target) {
    try {
      target.close();
    } catch (IOException | RuntimeException e) {
      LOG.warn("The target of a backup could not be closed: {}", Job.reasonOf(e));
    }
    return true;
  }

  private static void log(Request request, Backup backup) {
    String line = "Backup {} is complete: {} records in {} bytes";
    if (backup.isFull() || !request.isScheduled()) {
      LOG.info(line, backup.id(), backup.records(), backup.bytes());
    } else {
      LOG.debug(line, backup.id(), backup.records(), backup.bytes());
    }
  }
}
