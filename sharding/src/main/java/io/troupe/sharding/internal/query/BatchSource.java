package io.troupe.sharding.internal.query;

import io.troupe.sharding.internal.client.EventNotifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The results of a query as a stream: the next batch is read when the last was consumed.
 *
 * @param <S> how far it has read
 * @param <E> one item
 */
public final class BatchSource<S, E> {
  /** Reads what follows a place. */
  public interface Reader<S, E> {
    CompletionStage<Batch<S, E>> read(S from);
  }

  /**
   * Some of what there is.
   *
   * @param next where the next batch begins
   * @param isEnd whether there was no more
   */
  public record Batch<S, E>(List<E> items, S next, boolean isEnd) {}

  private final Reader<S, E> reader;

  public BatchSource(Reader<S, E> reader) {
    this.reader = reader;
  }

  /** Returns what is there; completes at the end. */
  public Source<E, NotUsed> current(S from) {
    return Source.unfoldAsync(
            Optional.of(from),
            at ->
                at.isEmpty()
                    ? CompletableFuture.completedStage(Optional.empty())
                    : reader
                        .read(at.get())
                        .thenApply(
                            batch ->
                                Optional.of(
                                    Pair.create(
                                        batch.isEnd()
                                            ? Optional.<S>empty()
                                            : Optional.of(batch.next()),
                                        batch.items()))))
        .mapConcat(items -> items);
  }

  /**
   * Returns what is there and what comes; completes at a place that is over.
   *
   * @param refresh how often to look if there is no news
   */
  public Source<E, NotUsed> live(
      S from, Predicate<S> isOver, EventNotifier news, Duration refresh) {
    return Source.unfoldAsync(
            from,
            at ->
                isOver.test(at)
                    ? CompletableFuture.completedStage(Optional.<Pair<S, List<E>>>empty())
                    : next(at, news, refresh))
        .mapConcat(items -> items);
  }

  /** An empty batch goes through the stream, too, so that a stream that has ended reads no more. */
  private CompletionStage<Optional<Pair<S, List<E>>>> next(
      S at, EventNotifier news, Duration refresh) {
    CompletableFuture<Done> later = news.next(refresh);
    return reader
        .read(at)
        .thenCompose(
            batch -> {
              if (!batch.isEnd() || !batch.items().isEmpty()) {
                later.complete(Done.getInstance());
              }
              return later.thenApply(done -> Optional.of(Pair.create(batch.next(), batch.items())));
            });
  }
}
