package io.troupe.sharding.internal.data.backup;

import io.troupe.actors.spi.Surroundings;
import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.admin.job.JobKind;
import io.troupe.sharding.internal.common.Steps;
import io.troupe.sharding.internal.data.backup.cut.Cuts;
import io.troupe.sharding.internal.data.backup.format.Catalog;
import io.troupe.sharding.internal.data.backup.format.Manifests;
import io.troupe.sharding.internal.data.backup.format.Retention;
import io.troupe.sharding.internal.data.backup.format.Targets;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.ring.BackupRun;
import io.troupe.sharding.internal.proto.ring.EndBackup;
import io.troupe.sharding.internal.proto.ring.GoodBackup;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs backups under the cluster's lock: chooses between a full one and an increment, applies the
 * retention, and tells the ring group the result. Thread-safe.
 */
final class BackupRunner {
  private static final Logger LOG = LoggerFactory.getLogger(BackupRunner.class);

  /** The retention lists the whole target, so it runs only so often without a special reason. */
  private static final long RETENTION_NANOS = Duration.ofHours(1).toNanos();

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
      Cuts cuts,
      BackupLock lock,
      Surroundings surroundings,
      LongSupplier ids,
      Steps steps) {}

  private record Request(URI target, boolean isFull, boolean isScheduled, Job job) {}

  /** An object that the schedule's chain has lost. */
  private record Damage(String what, long foundNanos) {}

  private final Setup setup;
  private final Steps steps;

  /** The chain that the schedule extends, so that its manifests need not be read each time. */
  private volatile List<Manifest> scheduledChain = List.of();

  private volatile @Nullable Damage damage;

  private volatile long retentionDueNanos;

  /** Whether the last scheduled run on this node has stored a backup. */
  private volatile boolean hasStored;

  BackupRunner(Setup setup) {
    this.setup = setup;
    this.steps = setup.steps();
    this.retentionDueNanos = steps.nowNanos();
  }

  /** Takes a backup that an operator has asked for. */
  CompletionStage<Backup> onRequest(URI target, boolean isFull, Job job) {
    return run(new Request(target, isFull, false, job))
        .thenApply(result -> Manifests.describe(result.manifest().orElseThrow()));
  }

  /** Takes the next backup of the schedule. Returns why that failed; empty if it did not. */
  CompletionStage<Optional<String>> onSchedule(URI target) {
    Job unwatched = new Job(JobKind.BACKUP, "take a backup", progress -> {}, Runnable::run);
    return run(new Request(target, false, true, unwatched))
        .handle((result, failure) -> Optional.ofNullable(failure).map(Job::reasonOf));
  }

  /** Returns a line for the operator if this node has found a broken chain in a full interval. */
  Optional<String> problem() {
    Duration shown = setup.settings().fullInterval();
    return Optional.ofNullable(damage)
        .filter(last -> Duration.ofNanos(steps.nowNanos() - last.foundNanos()).compareTo(shown) < 0)
        .map(Damage::what);
  }

  private CompletionStage<BackupTask.Result> run(Request request) {
    return setup
        .cuts()
        .awaitLevel()
        .thenCompose(reached -> setup.lock().take(setup.ids().getAsLong()))
        .thenCompose(
            run -> {
              CompletionStage<BackupTask.Result> taken = withTarget(request);
              return taken
                  .<EndBackup>handle((result, failure) -> end(run, request, result, failure))
                  .thenCompose(setup.lock()::giveBack)
                  .thenCompose(givenBack -> taken);
            });
  }

  /** With a schedule, only backups to its target say how well the cluster is protected. */
  private EndBackup end(
      BackupRun run,
      Request request,
      BackupTask.@Nullable Result result,
      @Nullable Throwable failure) {
    EndBackup.Builder end = EndBackup.newBuilder().setRun(run);
    if (result != null && setup.settings().target().map(request.target()::equals).orElse(true)) {
      long tookNanos = steps.nowNanos() - result.cutNanos();
      end.setGood(
          GoodBackup.newBuilder()
              .setMillis(result.cutMillis())
              .setTookMillis(TimeUnit.NANOSECONDS.toMillis(tookNanos)));
    } else if (failure != null && request.isScheduled()) {
      String reason = Job.reasonOf(failure);
      end.setFailure(reason.substring(0, Math.min(reason.length(), MAX_FAILURE_CHARS)));
    }
    return end.build();
  }

  private CompletionStage<BackupTask.Result> withTarget(Request request) {
    return steps
        .blocking(() -> Targets.open(request.target()))
        .thenCompose(
            target -> {
              CompletionStage<BackupTask.Result> taken =
                  steps
                      .blocking(() -> orderFor(request, target))
                      .thenCompose(order -> new BackupTask(order, setup.cuts(), steps).run());
              return taken
                  .handle((result, failure) -> Optional.ofNullable(result))
                  .thenCompose(result -> steps.blocking(() -> finish(request, target, result)))
                  .thenCompose(finished -> taken);
            });
  }

  /**
   * The schedule begins no chain for a store that has always been empty: that may be a new cluster
   * in the place of a lost one, whose backups are in the same target.
   */
  private BackupTask.Order orderFor(Request request, BackupTarget target) throws IOException {
    List<Manifest> known = request.isScheduled() ? scheduledChain : List.of();
    List<Manifest> chain =
        new Catalog(target).newestChain(setup.store(), known, what -> onDamage(request, what));
    if (request.isScheduled()) {
      scheduledChain = chain;
    }
    Optional<Manifest> newest = chain.stream().reduce((earlier, later) -> later);
    boolean isFull =
        request.isFull() || (request.isScheduled() && !chain.isEmpty() && isOld(chain.get(0)));
    return new BackupTask.Order(
        target,
        setup.store(),
        newest.filter(parent -> !isFull),
        request.isScheduled() && newest.isEmpty(),
        request.job());
  }

  private void onDamage(Request request, String what) {
    String line =
        "a chain of backups is broken, so a new one is begun: "
            + what
            + ". Find out what changes the target; `troupe backup verify TARGET` says which backups"
            + " are lost";
    LOG.warn("The target needs attention: {}", line);
    if (setup.settings().target().equals(Optional.of(request.target()))) {
      damage = new Damage(line, steps.nowNanos());
    }
  }

  private boolean isOld(Manifest full) {
    long ageMillis = setup.surroundings().currentTimeMillis() - full.getMoment().getMillis();
    return Math.abs(ageMillis) >= setup.settings().fullInterval().toMillis();
  }

  /** Returns the schedule's chain with its next backup, which may begin a new one. */
  private List<Manifest> chainWith(Manifest next) {
    return Stream.concat(scheduledChain.stream().limit(next.getNumber()), Stream.of(next)).toList();
  }

  /** Closes the target. A failure here does not fail a backup that is complete. */
  private boolean finish(Request request, BackupTarget target, Optional<BackupTask.Result> result) {
    Optional<Manifest> taken = result.flatMap(BackupTask.Result::manifest);
    try (target) {
      taken.ifPresent(backup -> log(request, Manifests.describe(backup)));
      if (request.isScheduled()) {
        taken.ifPresent(backup -> scheduledChain = chainWith(backup));
        deleteOld(target, taken);
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "Old backups could not be deleted, or the target not be closed: {}", Job.reasonOf(e));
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

  /** Runs at once after a full backup, and after a first failure, as the target may be full. */
  private void deleteOld(BackupTarget target, Optional<Manifest> taken) throws IOException {
    long nowNanos = steps.nowNanos();
    boolean isUrgent = taken.map(backup -> backup.getNumber() == 0).orElse(hasStored);
    hasStored = taken.isPresent();
    if (isUrgent || nowNanos - retentionDueNanos >= 0) {
      retentionDueNanos = nowNanos + RETENTION_NANOS;
      List<String> deleted =
          Retention.apply(
              target,
              setup.store(),
              setup.settings().keep(),
              setup.surroundings().currentTimeMillis());
      if (!deleted.isEmpty()) {
        LOG.info("The backups of {} are older than troupe.sharding.backup.keep: deleted", deleted);
      }
    }
  }
}
