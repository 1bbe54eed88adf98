package io.troupe.persistence.leveldb;

import io.troupe.persistence.store.EventStore;
import io.troupe.persistence.store.QueryPage;
import io.troupe.persistence.store.QueryPages;
import io.troupe.persistence.store.Signals;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * Streams the result of a query. It reads the next page when the last one was consumed.
 *
 * @param <E> one item
 */
final class PagedSource<E> {
  /** Reads a page of a query. */
  interface Reader<E> {
    /**
     * Returns what reads the page from behind {@code after} up to {@code to}, in the terms of
     * {@link QueryPage#last}. It may run once all that is queued now is durable. This call, too,
     * may wait for the disk.
     */
    Supplier<QueryPage<E>> page(QueryPages pages, long after, long to);
  }

  private static final CompletionStage<Boolean> NO_MORE = CompletableFuture.completedFuture(false);

  private final Supplier<EventStore> journal;
  private final ExecutionContext reads;
  private final Reader<E> reader;

  PagedSource(Supplier<EventStore> journal, ExecutionContext reads, Reader<E> reader) {
    this.journal = journal;
    this.reads = reads;
    this.reader = reader;
  }

  /**
   * Streams what is there when the stream starts.
   *
   * @param end returns the place of the last item; it may wait for the disk
   */
  Source<E, NotUsed> current(long after, LongSupplier end) {
    return lazily(() ->
        Source.completionStage(FutureConverters.asJava(Futures.future(end::getAsLong, reads)))
            .flatMapConcat(to -> from(after, to, () -> NO_MORE)));
  }

  /** Streams what is there, then what comes, up to a place. */
  Source<E, NotUsed> live(Signals.Topic topic, long after, long to) {
    return lazily(() -> {
      Signals.Watch watch = journal.get().signals().watch(topic);
      return from(after, to, () -> watch.next().thenApply(signal -> true))
          .watchTermination((notUsed, done) -> {
            done.whenCompleteAsync((ended, failure) -> watch.close(), Runnable::run);
            return notUsed;
          });
    });
  }

  private static <E> Source<E, NotUsed> lazily(
      org.apache.pekko.japi.function.Creator<Source<E, NotUsed>> source) {
    return Source.lazySource(source).mapMaterializedValue(started -> NotUsed.getInstance());
  }

  /** Is asked before each page; completes with whether there may be more behind an empty one. */
  private interface More {
    CompletionStage<Boolean> begin();
  }

  private Source<E, NotUsed> from(long after, long to, More more) {
    return Source.unfoldAsync(after, at -> next(at, to, more)).mapConcat(page -> page);
  }

  private CompletionStage<Optional<Pair<Long, List<E>>>> next(long after, long to, More more) {
    if (after >= to) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    CompletionStage<Boolean> isMore = more.begin();
    Future<QueryPage<E>> read =
        Futures.future(journal::get, reads)
            .flatMap(
                store -> {
                  Supplier<QueryPage<E>> page = reader.page(store.pages(), after, to);
                  return store.pending().map(durable -> page.get(), reads);
                },
                reads);
    // Without an executor, a stage that comes from Scala would use the common pool.
    return FutureConverters.asJava(read)
        .thenComposeAsync(
            page ->
                page.isEnd() && page.items().isEmpty() && page.last() < to
                    ? isMore.thenCompose(
                        goesOn -> next(goesOn ? page.last() : Long.MAX_VALUE, to, more))
                    : CompletableFuture.completedFuture(
                        Optional.of(Pair.create(page.last(), page.items()))),
            Runnable::run);
  }
}
