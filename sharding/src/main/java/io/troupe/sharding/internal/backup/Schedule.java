package io.troupe.sharding.internal.backup;

import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.ring.Finding;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a backup whenever one is due and this node leads the ring group. So when that node dies,
 * the next leader goes on. Thread-safe.
 */
final class Schedule {
  private static final Logger LOG = LoggerFactory.getLogger(Schedule.class);

  static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  /** A backup that failed is tried again after so long, or after the interval if that is less. */
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final URI target;
  private final BackupSettings settings;
  private final RingClient ring;
  private final BackupLock lock;
  private final BackupAge age;
  private final BackupRunner runner;
  private final Steps steps;

  /** The reason why the last backup on this node failed; empty if it did not. */
  private volatile String failure = "";

  Schedule(
      BackupSettings settings,
      RingClient ring,
      BackupLock lock,
      BackupAge age,
      BackupRunner runner,
      Steps steps) {
    this.target = settings.target().orElseThrow();
    this.settings = settings;
    this.ring = ring;
    this.lock = lock;
    this.age = age;
    this.runner = runner;
    this.steps = steps;
  }

  /** Runs until the ActorSystem ends. */
  void start() {
    steps.repeat(() -> steps.pause(CHECK_INTERVAL).thenCompose(paused -> takeIfDue()));
  }

  private CompletionStage<Boolean> takeIfDue() {
    boolean isDue =
        age.ofLastGood().map(last -> last.compareTo(settings.interval()) >= 0).orElse(true);
    if (!isDue || !ring.replica().leads() || lock.isTaken()) {
      return CompletableFuture.completedStage(true);
    }
    return runner.onSchedule(target).thenCompose(this::onEnd);
  }

  private CompletionStage<Boolean> onEnd(Optional<String> reason) {
    if (reason.isPresent() && !reason.get().equals(failure)) {
      LOG.warn("A scheduled backup has failed, and is tried again: {}", reason.get());
    }
    failure = reason.orElse("");
    return reason.isEmpty()
        ? CompletableFuture.completedStage(true)
        : steps.pause(RETRY.compareTo(settings.interval()) < 0 ? RETRY : settings.interval());
  }

  /** Returns what is wrong with the cluster's backups. */
  List<Finding> problems() {
    List<Finding> problems = new ArrayList<>();
    String failed = ring.newestState().getBackups().getFailure();
    if (!failed.isEmpty()) {
      problems.add(
          FindingCode.BACKUP_FAILED.of(
              "the last scheduled backup has failed: " + failed,
              "check the target and its credentials"));
    }
    runner.problem().ifPresent(problems::add);
    if (age.withoutBackup().compareTo(settings.interval().plus(settings.overdueAfter())) > 0) {
      problems.add(
          FindingCode.BACKUP_OVERDUE.of(
              "a scheduled backup is later than troupe.sharding.backup.overdue-after allows",
              "see the log of the node that leads the ring group"));
    }
    return problems;
  }
}
