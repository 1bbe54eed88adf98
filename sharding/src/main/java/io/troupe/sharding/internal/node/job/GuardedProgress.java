package io.troupe.sharding.internal.node.job;

import io.troupe.sharding.Progress;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Keeps what a user's consumer of progress throws from the job, and logs the first such failure. An
 * {@link InterruptedException} leaves the thread interrupted, as it may be the caller's. For one
 * thread at a time.
 */
public final class GuardedProgress implements Consumer<Progress> {
  private final Consumer<Progress> consumer;
  private boolean hasThrown;

  public GuardedProgress(Consumer<Progress> consumer) {
    this.consumer = Objects.requireNonNull(consumer, "progress");
  }

  @Override
  public void accept(Progress progress) {
    try {
      consumer.accept(progress);
    } catch (Throwable thrown) {
      if (thrown instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      if (!hasThrown) {
        hasThrown = true;
        // No static logger: the command line verifies backups without a provider for SLF4J.
        LoggerFactory.getLogger(GuardedProgress.class)
            .warn(
                "A consumer of progress threw at \"{}\"; that ends no job",
                progress.step(),
                thrown);
      }
    }
  }
}
