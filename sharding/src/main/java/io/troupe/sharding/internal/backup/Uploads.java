package io.troupe.sharding.internal.backup;

import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.base.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The uploads that one writer has under way, each on a thread of its own. Thread-safe. */
final class Uploads implements BackupWriter.Uploader {

  private final int limit;
  private final Steps steps;

  /** The oldest first. One that has failed stays. */
  private final List<CompletableFuture<Boolean>> begun = new ArrayList<>();

  /**
   * @param limit holds if the writer gets records only while there is {@link #room}
   */
  Uploads(int limit, Steps steps) {
    this.limit = limit;
    this.steps = steps;
  }

  @Override
  public synchronized void start(BackupWriter.Upload upload) {
    CompletionStage<Boolean> stored =
        steps.blocking(() -> {
          upload.run();
          return true;
        });
    begun.add(stored.toCompletableFuture());
  }

  /** Completes when a further upload may begin. Fails if an upload has failed. */
  synchronized CompletableFuture<Void> room() {
    begun.removeIf(it -> it.isDone() && !it.isCompletedExceptionally());
    boolean hasFailure = begun.stream().anyMatch(CompletableFuture::isCompletedExceptionally);
    return oldest(hasFailure ? begun.size() : Math.max(0, begun.size() - limit + 1));
  }

  /** Completes when all uploads have ended, and fails if one has failed. */
  synchronized CompletionStage<Void> all() {
    return oldest(begun.size());
  }

  private CompletableFuture<Void> oldest(int count) {
    return CompletableFuture.allOf(begun.subList(0, count).toArray(CompletableFuture<?>[]::new));
  }
}
