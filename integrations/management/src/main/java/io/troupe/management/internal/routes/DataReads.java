package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import io.troupe.sharding.spi.ObjectJson;
import io.troupe.sharding.spi.StoredViews;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Runs a bounded number of reads of users' data. Thread-safe. */
public final class DataReads {
  static final Problem NOT_OPEN =
      new Problem(
          503,
          "Store not open",
          "The shards are starting, or wait for a restore: see /troupe/ready.");

  /** Each may hold a value as large as {@code troupe.sharding.max-object-bytes}. */
  private static final int MAX_READS = 8;

  private final ActorSystem<?> system;
  private final ObjectJson objects;
  private final Semaphore reads = new Semaphore(MAX_READS);

  public DataReads(ActorSystem<?> system) {
    this.system = system;
    this.objects = new ObjectJson(system);
  }

  PayloadViews payloadsFor(Call call) {
    return PayloadViews.of(objects, call);
  }

  /**
   * Reads, and answers with the view of the result.
   *
   * @param source names in an error what is read, as "Shard 3" does
   * @param read may raise a {@link Problem}
   * @param view may run the application's serializers, so it gets none of Troupe's threads
   */
  <T> CompletionStage<HttpResponse> run(
      String source, Supplier<CompletionStage<T>> read, Function<T, HttpResponse> view) {
    if (!reads.tryAcquire()) {
      return new Problem(429, "Too many reads", MAX_READS + " reads are under way: ask again.")
          .toStage();
    }
    return CompletableFuture.completedStage(read)
        .thenCompose(Supplier::get)
        .handleAsync(
            (value, failure) -> failure == null ? view.apply(value) : notRead(source, failure),
            system.dispatchers().lookup(DispatcherSelector.blocking()))
        .whenComplete((response, failure) -> reads.release());
  }

  /** Does the same for views and lists of entities. A bad key or cursor is answered with 400. */
  <T> CompletionStage<HttpResponse> runOnViews(
      String source,
      Function<StoredViews, CompletionStage<T>> read,
      Function<T, HttpResponse> view) {
    return run(
        source,
        () -> {
          try {
            return read.apply(StoredViews.ofOpenStore(system).orElseThrow(NOT_OPEN::raised))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(problemOf(failure)));
          } catch (IllegalArgumentException e) {
            return CompletableFuture.failedStage(problemOf(e));
          }
        },
        view);
  }

  private static Throwable problemOf(Throwable failure) {
    return Stages.causeOf(failure) instanceof IllegalArgumentException wrong
        ? Problem.badRequest(String.valueOf(wrong.getMessage())).raised()
        : failure;
  }

  private static HttpResponse notRead(String source, Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    if (cause instanceof Problem.Raised raised) {
      return raised.problem().toResponse();
    }
    String detail =
        "%s could not be read; /troupe/health may say why: %s"
            .formatted(source, cause.getMessage());
    return new Problem(503, "Not read", detail).toResponse();
  }
}
