package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.management.internal.server.Timeouts;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.spi.ObjectJson;
import io.troupe.sharding.spi.StoredViews;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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

  static final IntPredicate ALL_SHARDS = _ -> true;

  /** For a read that asks no shard, or does without those that are silent. */
  static final IntPredicate NO_SHARD = _ -> false;

  /** Longer than a failover. A read waits longer only while health finds its shards served. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);
  private static final int MAX_CHECKS = 60;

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
   * @param needs the shards without which the read cannot end
   * @param read may raise a {@link Problem}
   * @param view may run the application's serializers, so it gets none of Troupe's threads
   */
  <T> CompletionStage<HttpResponse> run(
      String source,
      IntPredicate needs,
      Supplier<CompletionStage<T>> read,
      Function<T, HttpResponse> view) {
    if (!reads.tryAcquire()) {
      return new Problem(429, "Too many reads", MAX_READS + " reads are under way: ask again.")
          .toStage();
    }
    CompletableFuture<T> result =
        CompletableFuture.completedFuture(read).thenCompose(Supplier::get);
    endIfNotServed(result, needs, PATIENCE, MAX_CHECKS);
    return result
        .handleAsync(
            (value, failure) -> failure == null ? view.apply(value) : notRead(source, failure),
            system.dispatchers().lookup(DispatcherSelector.blocking()))
        .whenComplete((response, failure) -> reads.release());
  }

  private void endIfNotServed(
      CompletableFuture<?> read, IntPredicate needs, Duration wait, int checks) {
    var _ =
        Timeouts.within(system, wait, read)
            .whenComplete((_, _) -> {
              if (read.isDone() || checks == 0) {
                return;
              }
              List<Integer> missing = notServed().stream().filter(needs::test).toList();
              if (missing.isEmpty()) {
                endIfNotServed(read, needs, BETWEEN_CHECKS, checks - 1);
              } else {
                read.completeExceptionally(noMajority(missing).raised());
              }
            });
  }

  private List<Integer> notServed() {
    return ShardingAdmin.get(system).health().map(Health::unavailable).orElse(List.of());
  }

  private static Problem noMajority(List<Integer> shards) {
    String numbers = shards.stream().map(String::valueOf).collect(Collectors.joining(", "));
    String which = (shards.size() == 1 ? "Shard %s has" : "Shards %s have").formatted(numbers);
    return new Problem(503, "Not read", which + " no majority, or no leader: see `troupe status`.");
  }

  /** Does the same for views and lists of entities, which need all shards. */
  <T> CompletionStage<HttpResponse> runOnViews(
      String source,
      Function<StoredViews, CompletionStage<T>> read,
      Function<T, HttpResponse> view) {
    return run(source, ALL_SHARDS, () -> onViews(read), view);
  }

  /** Reads views or lists of entities. A bad key or cursor raises a {@link Problem} with 400. */
  <T> CompletionStage<T> onViews(Function<StoredViews, CompletionStage<T>> read) {
    try {
      return read.apply(StoredViews.ofOpenStore(system).orElseThrow(NOT_OPEN::raised))
          .exceptionallyCompose(failure -> CompletableFuture.failedStage(problemOf(failure)));
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedStage(problemOf(e));
    }
  }

  private static Throwable problemOf(Throwable failure) {
    return Stages.causeOf(failure) instanceof IllegalArgumentException wrong
        ? Problem.badRequest(String.valueOf(wrong.getMessage())).raised()
        : failure;
  }

  private HttpResponse notRead(String source, Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    if (cause instanceof Problem.Raised raised) {
      return raised.problem().toResponse();
    }
    List<Integer> missing = cause instanceof JournalException.Unavailable ? notServed() : List.of();
    if (!missing.isEmpty()) {
      return noMajority(missing).toResponse();
    }
    String detail =
        "%s could not be read; /troupe/health may say why: %s"
            .formatted(source, cause.getMessage());
    return new Problem(503, "Not read", detail).toResponse();
  }
}
