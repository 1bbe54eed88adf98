package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs the many reads of one request a few at a time, as each may bring a large value. */
final class FewAtOnce {
  private static final int READS = 4;

  private FewAtOnce() {}

  /** Returns the results in the order of the items. After a failure, no further read begins. */
  static <T, R> CompletionStage<List<R>> map(List<T> items, Function<T, CompletionStage<R>> read) {
    List<R> results = new ArrayList<>();
    CompletionStage<?> done = CompletableFuture.completedStage(true);
    for (int from = 0; from < items.size(); from += READS) {
      List<T> some = items.subList(from, Math.min(items.size(), from + READS));
      done =
          done.thenCompose(before -> Stages.all(some.stream().map(read)))
              .thenAccept(results::addAll);
    }
    return done.thenApply(all -> results);
  }
}
