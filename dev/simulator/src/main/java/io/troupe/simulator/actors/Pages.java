package io.troupe.simulator.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A listing that is read to its last page.
 *
 * @param read takes the cursor, which is empty for the first page
 */
record Pages<C, P, T>(
    Function<Optional<C>, CompletionStage<P>> read,
    Function<P, List<T>> items,
    Function<P, Optional<C>> next) {
  CompletionStage<List<T>> all() {
    return read.apply(Optional.empty()).thenCompose(page -> add(page, new ArrayList<>()));
  }

  private CompletionStage<List<T>> add(P page, List<T> found) {
    found.addAll(items.apply(page));
    return next.apply(page).isEmpty()
        ? CompletableFuture.completedFuture(found)
        : read.apply(next.apply(page)).thenCompose(it -> add(it, found));
  }
}
