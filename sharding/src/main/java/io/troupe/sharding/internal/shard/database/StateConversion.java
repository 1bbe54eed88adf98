package io.troupe.sharding.internal.shard.database;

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
 * Converts the shards' database of an earlier release when a node starts. The copy runs in the
 * background, so that the node answers its probes and shows the progress. Thread-safe.
 */
public final class StateConversion {
  private static final Logger LOG = LoggerFactory.getLogger(StateConversion.class);

  private static final int STEP_PERCENT = 5;

  private final ShardDatabase database;
  private volatile int percent;

  public StateConversion(ShardDatabase database) {
    this.database = database;
  }

  /**
   * Converts the database if that is due. Call it once, before any replica starts.
   *
   * @return completes when replicas may start; at once if there is nothing to convert. Fails if the
   *     node cannot run
   */
  public CompletableFuture<Void> start(Executor blocking) {
    return database.isConverting()
        ? CompletableFuture.runAsync(this::convert, blocking)
        : CompletableFuture.allOf();
  }

  private void convert() {
    LOG.info("In {}, {}", database.directory(), describeProgress());
    try {
      if (database.convert(this::onProgress)) {
        LOG.info("The shards' state in {} is converted", database.directory());
      }
    } catch (IOException | RuntimeException failed) {
      if (database.isClosed()) {
        throw new CancellationException("the node has ended before its state was converted");
      }
      throw new IllegalStateException(
          "The shards' state in %s could not be converted to the format of this release: %s. Nothing is lost. Remove the cause and start this node again, or start it with the former release"
              .formatted(database.directory(), failed.getMessage()),
          failed);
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
    return "this node converts its state to the format of this release: " + percent + " % done";
  }

  /** Returns a line with the progress while the conversion runs. */
  public List<String> progress() {
    return database.isConverting() ? List.of(describeProgress()) : List.of();
  }

  /** Returns the progress as a finding. */
  public List<Finding> problems() {
    return progress().stream()
        .map(line -> FindingCode.ENGINE_CHANGING.of(line, "wait, and stop no other node"))
        .toList();
  }
}
