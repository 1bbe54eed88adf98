package io.troupe.bench.events;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Asks many entities outside of a measurement. */
public final class Requests {
  /** So many writers of a node fill a store fast, as they share syncs. */
  static final int WRITERS = 128;

  private static final int ATTEMPTS = 4;

  private Requests() {}

  /** Returns when the request of each entity has ended; throws if one has failed. */
  static <T> void forEach(
      ActorSystem<?> system,
      IntStream entities,
      int atOnce,
      IntFunction<CompletionStage<T>> request) {
    Source.from(entities.boxed().toList())
        .mapAsyncUnordered(atOnce, request::apply)
        .runWith(Sink.ignore(), system)
        .toCompletableFuture()
        .join();
  }

  /** Repeats a request that fails: it may be lost while the cluster forms, or a shard moves. */
  public static <T> CompletionStage<T> patiently(Supplier<CompletionStage<T>> request) {
    CompletableFuture<T> reply = request.get().toCompletableFuture();
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      reply = reply.exceptionallyCompose(lost -> request.get());
    }
    return reply;
  }
}
