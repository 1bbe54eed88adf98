package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.plugin.PortableJournal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import scala.concurrent.Future;

/**
 * Replays the store's events without taking a persistence id over, and fails every change. A replay
 * fails if it needs deleted events, as it would give a state that the entity has never had. But an
 * id that has neither an event nor a snapshot left was emptied on purpose.
 */
public sealed class ReadOnlyJournal extends PortableJournal {

  /** Also fails for an id that seems emptied. For entities whose snapshots may be elsewhere. */
  public static final class Strict extends ReadOnlyJournal {
    @Override
    boolean acceptsEmptied() {
      return false;
    }
  }

  /** Replays what is left, as a recovery does. For an id whose history an actor has cut. */
  public static final class Lenient extends ReadOnlyJournal {
    @Override
    CompletionStage<Done> read(EventReplay replay, long from, long to, long max) {
      return replay.read(from, to, max, /* endsWithEvent= */ true);
    }
  }

  private final Plugins plugins = Plugins.forReading(context().system());
  private final EventCodec codec = new EventCodec(context().system());

  boolean acceptsEmptied() {
    return true;
  }

  CompletionStage<Done> read(EventReplay replay, long from, long to, long max) {
    return replay.readWhole(from, to, max, acceptsEmptied());
  }

  @Override
  protected Future<Long> readHighestSequenceNr(String id, long from) {
    return Results.toScala(
        plugins.shardOf(id).thenCompose(shard -> shard.newest(id, 0)).thenApply(Results::newest));
  }

  @Override
  protected Future<Void> replayEvents(
      String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return Results.toScalaVoid(
        read(
            new EventReplay(
                plugins,
                codec,
                id,
                /* run= */ 0,
                replay,
                () -> false,
                () -> CompletableFuture.completedStage(true)),
            from,
            to,
            max));
  }

  @Override
  protected Future<Iterable<Optional<Exception>>> writeEvents(Iterable<AtomicWrite> writes) {
    return refused();
  }

  @Override
  protected Future<Void> deleteEvents(String id, long to) {
    return refused();
  }

  /** Returns the answer to a change. */
  public static <T> Future<T> refused() {
    return Results.toScala(
        CompletableFuture.failedStage(new UnsupportedOperationException("this plugin only reads")));
  }
}
