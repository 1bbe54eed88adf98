package io.troupe.management.internal.routes;

import io.troupe.management.internal.server.Timeouts;
import io.troupe.management.spi.Problem;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.StorePresence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/**
 * The sharded store of an application, which may have none. Thread-safe.
 *
 * <p>The first question starts a store that the configuration names: a node must be able to become
 * ready before its first persistent actor. That happens on another thread, as it may take long.
 */
public final class Store {
  /** Below Pekko Management's time for a check. */
  private static final long WAIT_MILLIS = 700;

  private static final String STARTING = "the store is starting";
  private static final HealthAnswer YES = new HealthAnswer(true, List.of());

  private final ActorSystem<?> system;
  private final boolean isConfigured;
  private @Nullable Lookup lookup;

  /**
   * @param result the store, or empty if the application has not started one
   * @param waited completes with the result, or earlier if that takes long; never exceptionally
   */
  private record Lookup(
      CompletableFuture<Optional<ShardingAdmin>> result, CompletableFuture<?> waited) {
    Optional<ShardingAdmin> admin() {
      return result.isCompletedExceptionally() ? Optional.empty() : result.getNow(Optional.empty());
    }

    boolean foundNone() {
      return result.isDone() && obstacle().isEmpty() && admin().isEmpty();
    }

    Optional<String> obstacle() {
      return result.isDone()
          ? result
              .handle((found, failure) ->
                  Optional.ofNullable(failure)
                      .map(it -> "the store did not start: " + it.getMessage()))
              .join()
          : Optional.of(STARTING);
    }
  }

  public Store(ActorSystem<?> system) {
    this.system = system;
    this.isConfigured = StorePresence.isConfigured(system.settings().config());
  }

  /** Returns the store if it runs. Blocks for a moment at most, while that starts. */
  public Optional<ShardingAdmin> find() {
    return awaited().admin();
  }

  /** Returns whether the application has no store. Blocks for a moment at most. */
  public boolean isAbsent() {
    return awaited().foundNone();
  }

  /** Returns the store, or ends the request with 404 or 503. */
  public ShardingAdmin admin() {
    Lookup now = awaited();
    Optional<String> obstacle = now.obstacle();
    if (obstacle.isPresent()) {
      throw new Problem(503, "Store not running", "On this node, " + obstacle.get()).raised();
    }
    return now.admin()
        .orElseThrow(() ->
            new Problem(
                    404,
                    "No store",
                    "This application has not started Troupe's sharded store. Its groups are"
                        + " at /troupe/groups.")
                .raised());
  }

  /** Returns the store, or ends the request with 503 while it does not know the placement. */
  public ShardingAdmin placed() {
    ShardingAdmin admin = admin();
    if (admin.health().isEmpty()) {
      throw new Problem(
              503,
              "Not bootstrapped",
              "Node %s does not know yet where the shards are: %s"
                  .formatted(admin.self(), String.join("; ", admin.readiness().reasons())))
          .raised();
    }
    return admin;
  }

  /** An application without a store is ready, as far as Troupe can tell. */
  public CompletionStage<HealthAnswer> readiness() {
    return ask(ShardingAdmin::readiness, false);
  }

  /** A restart would not help a store that takes long to start. */
  public CompletionStage<HealthAnswer> liveness() {
    return ask(ShardingAdmin::liveness, true);
  }

  private CompletionStage<HealthAnswer> ask(
      Function<ShardingAdmin, HealthAnswer> question, boolean isYesWhileStarting) {
    Lookup now = lookup();
    return now.waited()
        .thenApply(waited ->
            now.obstacle()
                .filter(why -> !(isYesWhileStarting && why.equals(STARTING)))
                .map(why -> new HealthAnswer(false, List.of(why)))
                .or(() -> now.admin().map(question))
                .orElse(YES));
  }

  private Lookup awaited() {
    Lookup now = lookup();
    now.waited().join();
    return now;
  }

  private synchronized Lookup lookup() {
    if (lookup == null || lookup.foundNone()) {
      CompletableFuture<Optional<ShardingAdmin>> result =
          CompletableFuture.supplyAsync(
              () ->
                  isConfigured || StorePresence.isStarted(system)
                      ? Optional.of(ShardingAdmin.get(system))
                      : Optional.empty(),
              system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.io-dispatcher")));
      lookup =
          new Lookup(
              result,
              Timeouts.within(system, Duration.ofMillis(WAIT_MILLIS), result)
                  .handle((found, failure) -> true));
    }
    return lookup;
  }
}
