package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.store.Item;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/** Makes a stream of what is read in batches. The next batch is read when the last was consumed. */
final class BatchSource {
  /**
   * Some results of a query.
   *
   * @param next where the next batch begins; empty after the last
   */
  record Batch<S>(List<Item> items, Optional<S> next) {}

  private BatchSource() {}

  /** An empty batch goes through the stream, too, so that a stream that has ended reads no more. */
  static <S> Source<Item, NotUsed> of(S first, Function<S, CompletionStage<Batch<S>>> read) {
    return Source.<Optional<S>, List<Item>>unfoldAsync(
            Optional.of(first),
            at ->
                at.isEmpty()
                    ? CompletableFuture.completedStage(Optional.empty())
                    : Results.unwrapped(
                        read.apply(at.get())
                            .thenApply(it -> Optional.of(Pair.create(it.next(), it.items())))))
        .mapConcat(items -> items);
  }

  /** Returns the source that is made of a stage's value, once for each materialization. */
  static <V, T> Source<T, NotUsed> after(
      Supplier<CompletionStage<V>> stage, Function<V, Source<T, NotUsed>> source) {
    return Source.single(NotUsed.getInstance())
        .mapAsync(1, begun -> Results.unwrapped(stage.get()))
        .flatMapConcat(source::apply);
  }
}
