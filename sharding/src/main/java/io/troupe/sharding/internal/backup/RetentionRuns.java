package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.Surroundings;
import io.troupe.sharding.internal.backup.format.Retention;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link Retention} to the schedule's target, one run at a time. No backup waits for a
 * run, which may read a whole full backup. Thread-safe.
 */
final class RetentionRuns {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionRuns.class);

  /** A run lists the whole target, so there is only one in this time without a special reason. */
  private static final long INTERVAL_NANOS = Duration.ofHours(1).toNanos();

  private final BackupSettings settings;
  private final long store;
  private final Surroundings surroundings;
  private final Steps steps;
  private long dueNanos;

  /** Whether the last scheduled backup on this node was stored. */
  private boolean hasStored;

  private volatile boolean isRunning;

  RetentionRuns(BackupSettings settings, long store, Surroundings surroundings, Steps steps) {
    this.settings = settings;
    this.store = store;
    this.surroundings = surroundings;
    this.steps = steps;
    this.dueNanos = steps.nowNanos();
  }

  /**
   * Begins a run if one is due. One is due at once after a full backup, and after a first failure,
   * as the target may be full.
   *
   * @param taken empty if the schedule has stored nothing
   */
  synchronized void afterBackup(Optional<Manifest> taken) {
    long nowNanos = steps.nowNanos();
    if (taken.map(backup -> backup.getNumber() == 0).orElse(hasStored)) {
      dueNanos = nowNanos;
    }
    hasStored = taken.isPresent();
    if (!isRunning && nowNanos - dueNanos >= 0) {
      dueNanos = nowNanos + INTERVAL_NANOS;
      isRunning = true;
      steps.io().execute(this::run);
    }
  }

  private void run() {
    try (BackupTarget target = settings.open(settings.target().orElseThrow())) {
      List<String> deleted =
          Retention.apply(target, store, settings.keep(), surroundings.currentTimeMillis());
      if (!deleted.isEmpty()) {
        LOG.info("The backups of {} are older than troupe.sharding.backup.keep: deleted", deleted);
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("Old backups could not be deleted: {}", Job.reasonOf(e));
    } finally {
      isRunning = false;
    }
  }
}
