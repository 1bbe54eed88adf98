package io.troupe.sharding.internal.node.lease;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.lease.StoredLease.Reading;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.lease.LeaseRecord;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Acquires and releases one lease for one owner. Every write names the revision that it replaces,
 * so a late write cannot undo a newer one. Callers' code runs where it may block. Thread-safe.
 */
public final class LeaseOwner {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseOwner.class);

  /** A write is decided anew if another came first, which may be a late one of this owner. */
  private static final int MAX_WRITES = 3;

  private final LeaseTerms terms;
  private final NodeRun run;
  private final ExecutionContextExecutor executor;
  private final LeaseRecord own;

  /** Null until the shards are open. */
  private @Nullable StoredLease stored;

  /** The latest acquisition. It is given up once it is complete. */
  private CompletableFuture<Boolean> attempt = CompletableFuture.completedFuture(false);

  private long attempts;
  private @Nullable Tenure tenure;
  private @Nullable Consumer<Optional<Throwable>> onLost;

  /**
   * @throws IllegalArgumentException if a name or a time is out of range
   */
  public LeaseOwner(ActorSystem<?> system, LeaseSettings settings) {
    this.terms = LeaseTerms.of(settings);
    StoreNode store = StoreNode.get(system);
    this.run = store.run();
    this.executor = system.dispatchers().lookup(ShardingDispatcher.USERS_CODE);
    long holder = run.newRequest();
    this.own =
        StoredLease.heldBy(holder == 0 ? run.newRequest() : holder, terms.owner(), terms.timeout());
    store.shards().open().thenAcceptAsync(this::onOpen, executor);
  }

  private synchronized void onOpen(Shards shards) {
    String id = LeaseIds.of(terms.name());
    stored = new StoredLease(shards.of(id), id, run);
    if (!attempt.isDone()) {
      begin(stored, attempt);
    }
  }

  /** Returns the fencing token, for as long as this owner holds the lease. */
  public synchronized OptionalLong token() {
    return tenure == null ? OptionalLong.empty() : tenure.token();
  }

  /**
   * Returns whether this owner holds the lease now. Calls that overlap share one attempt.
   *
   * @param callback takes the place of an earlier one
   */
  public synchronized CompletionStage<Boolean> acquire(
      Optional<Consumer<Optional<Throwable>>> callback) {
    boolean isHeld = token().isPresent();
    if (!isHeld && attempt.isDone()) {
      endTenure();
      attempt = withTimeout("acquired");
      attempts++;
      if (stored != null) {
        begin(stored, attempt);
      }
    }
    callback.ifPresent(given -> onLost = given);
    return isHeld ? CompletableFuture.completedFuture(true) : forCaller(attempt);
  }

  /** Stops trusting the lease at once. Completes when the store does not name this owner. */
  public synchronized CompletionStage<Boolean> release() {
    endTenure();
    attempt.complete(false);
    if (stored == null) {
      return CompletableFuture.completedFuture(true);
    }
    CompletableFuture<Boolean> released = withTimeout("released");
    free(stored, attempts, MAX_WRITES)
        .whenComplete((isFree, failure) -> complete(released, isFree, failure));
    return forCaller(released);
  }

  /** A loss that nobody has noticed yet is reported first. */
  private void endTenure() {
    if (tenure != null) {
      tenure.checkTime();
      tenure.end();
      if (tenure.lost().toCompletableFuture().isDone()) {
        reportLoss(tenure, tenure.lost().toCompletableFuture().join());
      }
    }
    tenure = null;
    onLost = null;
  }

  private synchronized void reportLoss(Tenure ended, String why) {
    if (!ended.equals(tenure)) {
      return;
    }
    String message = terms + " is lost, as " + why;
    LOG.warn("{}", message);
    Consumer<Optional<Throwable>> callback = onLost;
    if (callback != null) {
      executor.execute(() -> callback.accept(Optional.of(new LeaseException(message))));
    }
    tenure = null;
    onLost = null;
  }

  private void begin(StoredLease lease, CompletableFuture<Boolean> mine) {
    take(lease, mine, MAX_WRITES)
        .whenComplete((isHeld, failure) -> complete(mine, isHeld, failure));
  }

  private CompletionStage<Boolean> take(
      StoredLease lease, CompletableFuture<Boolean> mine, int writesLeft) {
    return lease
        .read()
        .thenCompose(found -> {
          if (!mayTake(lease, found) || mine.isDone() || writesLeft == 0) {
            return completedStage(false);
          }
          ChangeState change = lease.replacing(found.revision(), own);
          long sentNanos = run.clock().getAsLong();
          return lease
              .write(change)
              .thenCompose(isStored ->
                  isStored
                      ? lease.read().thenApply(now -> hold(lease, mine, change, sentNanos, now))
                      : take(lease, mine, writesLeft - 1));
        });
  }

  /** The shard's leader frees a lease that has expired. This node's replica may know it sooner. */
  private boolean mayTake(StoredLease lease, Reading found) {
    long holder = found.lease().getHolder();
    return holder == 0 || holder == own.getHolder() || lease.hasExpired(found);
  }

  /** An acquisition for which nobody waits any more, or which is too old, is given back. */
  private synchronized boolean hold(
      StoredLease lease,
      CompletableFuture<Boolean> mine,
      ChangeState change,
      long sentNanos,
      Reading now) {
    Tenure next = new Tenure(lease, now, sentNanos, terms.interval());
    if (now.change() != change.getChange() || next.token().isEmpty() || !mine.complete(true)) {
      lease.write(lease.replacing(change.getRevision(), StoredLease.FREE));
      return false;
    }
    tenure = next;
    next.lost().thenAcceptAsync(why -> reportLoss(next, why), executor);
    next.begin(now.revision(), sentNanos);
    return true;
  }

  /** Leaves the lease alone once an attempt after number {@code last} may have written it. */
  private CompletionStage<Boolean> free(StoredLease lease, long last, int writesLeft) {
    return lease
        .read()
        .thenCompose(found -> {
          if (found.lease().getHolder() != own.getHolder() || !isLatest(last)) {
            return completedStage(true);
          } else if (writesLeft == 0) {
            return completedStage(false);
          }
          return lease
              .write(lease.replacing(found.revision(), StoredLease.FREE))
              .thenCompose(
                  isStored -> isStored ? completedStage(true) : free(lease, last, writesLeft - 1));
        });
  }

  private synchronized boolean isLatest(long number) {
    return number == attempts;
  }

  private CompletableFuture<Boolean> withTimeout(String verb) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    Runnable fail =
        () -> {
          if (!result.isDone()) {
            result.completeExceptionally(
                new LeaseTimeoutException(
                    ("%s was not %s within lease-operation-timeout (%d ms): try again. Its shard"
                            + " needs a majority of nodes that have started the store")
                        .formatted(terms, verb, terms.operationTimeout().toMillis())));
          }
        };
    run.scheduler().scheduleOnce(terms.operationTimeout(), fail, executor);
    return result;
  }

  private static void complete(
      CompletableFuture<Boolean> result, @Nullable Boolean value, @Nullable Throwable failure) {
    if (failure == null) {
      result.complete(value);
    } else {
      result.completeExceptionally(failure);
    }
  }

  private CompletionStage<Boolean> forCaller(CompletionStage<Boolean> result) {
    return Results.unwrapped(result, executor);
  }
}
