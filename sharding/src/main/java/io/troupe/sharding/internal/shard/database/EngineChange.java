package io.troupe.sharding.internal.shard.database;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the shards' database to the configured engine when a node starts. The copy runs in the
 * background, so that the node answers its probes and shows the progress. After a failure the node
 * runs on its old engine. Thread-safe.
 */
public final class EngineChange {
  private static final Logger LOG = LoggerFactory.getLogger(EngineChange.class);

  private static final int STEP_PERCENT = 5;

  private final ShardDatabase database;
  private final String configured;

  private volatile boolean isRunning;
  private volatile int percent;
  private volatile String obstacle = "the state is damaged, and its repair changes the engine";

  public EngineChange(ShardDatabase database) {
    this.database = database;
    this.configured = database.configuredOptions().engine();
  }

  /**
   * Changes the engine if that is due. Call it once, before any replica starts.
   *
   * @return completes when the database may be opened; at once if there is nothing to copy
   */
  public CompletableFuture<Void> start(Executor blocking) {
    if (database.inUse().isEmpty() || database.engine().equals(configured)) {
      return CompletableFuture.allOf();
    }
    isRunning = true;
    return CompletableFuture.runAsync(
        () -> {
          database.whileClosed(this::copy);
          isRunning = false;
        },
        blocking);
  }

  private void copy() {
    LOG.info("In {}, {}", database.directory(), describeProgress());
    try {
      StateDatabase.changeEngine(
          database.directory(), database.configuredOptions(), this::onProgress);
      LOG.info(
          "The shards' state in {} has changed its engine to {}", database.directory(), configured);
    } catch (IOException | RuntimeException | LinkageError failed) {
      Throwable reason = failed;
      String fix = "Nothing is lost. Remove the cause, and restart this node";
      if (failed instanceof JournalException.Damaged found) {
        JournalException.Damaged plain = JournalDamage.withoutFix(found);
        database.damageRecord().note(plain);
        reason = plain;
        fix = "Wait for the repair, and restart this node if it still has its old engine then";
      }
      obstacle = reason.getMessage() + ". " + fix;
      if (!database.isClosed()) {
        LOG.error(
            "The change of the shards' state to {} has failed: {}", configured, obstacle, reason);
      }
    }
  }

  private void onProgress(long done, long total) {
    if (database.isClosed()) {
      throw new CancellationException("the node has ended");
    }
    int reached = (int) (100 * done / Math.max(1, total)) / STEP_PERCENT * STEP_PERCENT;
    if (reached > percent) {
      percent = reached;
      LOG.info("In {}, {}", database.directory(), describeProgress());
    }
  }

  private String describeProgress() {
    return "this node copies its state to " + configured + ": " + percent + " % done";
  }

  /** Returns a line with the progress while the change runs. */
  public List<String> progress() {
    return isRunning ? List.of(describeProgress()) : List.of();
  }

  /** Returns the progress, or why the node does not run on the configured engine. */
  public List<Finding> problems() {
    if (isRunning || database.engine().equals(configured) || database.inUse().isEmpty()) {
      return progress().stream()
          .map(line -> FindingCode.ENGINE_CHANGING.of(line, "wait, and stop no other node"))
          .toList();
    }
    return List.of(
        FindingCode.ENGINE_NOT_CHANGED.of(
            "this node runs on %s although troupe.sharding.state.engine is %s"
                .formatted(database.engine(), configured),
            obstacle));
  }
}
