package io.troupe.sharding.internal.plugins.journal;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;

/** Replays the store's events without taking a persistence id over, and fails every change. */
public final class ReadOnlyJournal extends AsyncWriteJournal {
  private final Plugins plugins = Plugins.get(context().system());
  private final EventCodec codec = new EventCodec(context().system());

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
    return Results.toScala(
        plugins.shardOf(id).thenCompose(shard -> shard.newest(id, 0)).thenApply(Results::newest));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return Results.toScalaVoid(
        new EventReplay(
                plugins,
                codec,
                id,
                /* run= */ 0,
                replay,
                () -> false,
                () -> CompletableFuture.completedStage(true))
            .read(from, to, max, /* endsWithEvent= */ false));
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    return refused();
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
    return refused();
  }

  static <T> Future<T> refused() {
    return Results.toScala(
        CompletableFuture.failedStage(new UnsupportedOperationException("this plugin only reads")));
  }
}
