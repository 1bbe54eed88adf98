package io.troupe.rig;

import io.troupe.sharding.AdminResult;
import java.util.concurrent.CompletionStage;

/** Waits for the changes that a test asks of {@code ShardingAdmin}. */
public final class Jobs {

  private Jobs() {}

  /** Returns the value of a change, which must be done. Waits as long as the change takes. */
  public static <T> T done(CompletionStage<AdminResult<T>> change) {
    AdminResult<T> result = change.toCompletableFuture().join();
    if (result instanceof AdminResult.Done<T> done) {
      return done.value();
    }
    throw new AssertionError(result);
  }
}
