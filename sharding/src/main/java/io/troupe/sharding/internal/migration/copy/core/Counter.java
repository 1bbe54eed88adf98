package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.Progress;
import java.util.function.Consumer;

/** Counts the items of one step, and reports now and then. */
public final class Counter {
  private static final int ITEMS_IN_REPORT = 500;

  private final Consumer<Progress> progress;
  private final String step;
  private final long total;
  private long done;

  /**
   * @param total 0 if unknown
   */
  public Counter(Consumer<Progress> progress, String step, long total) {
    this.progress = progress;
    this.step = step;
    this.total = total;
    progress.accept(new Progress(step, 0, total));
  }

  public void count() {
    done++;
    if (done % ITEMS_IN_REPORT == 0 || done == total) {
      progress.accept(new Progress(step, done, total));
    }
  }
}
