package io.troupe.sharding.internal.node.lease;

import io.troupe.sharding.internal.proto.lease.LeaseRecord;
import io.troupe.sharding.internal.proto.store.ChangeState;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The time from one acquisition of a lease until its release or loss. It writes the lease again at
 * intervals, and trusts it for four fifths of the timeout from the moment at which it sent the last
 * acknowledged write. Others count the whole timeout from a later moment. A tenure that has ended
 * never begins again. Thread-safe.
 */
final class Tenure {
  private final StoredLease stored;
  private final LeaseRecord lease;
  private final long token;
  private final Duration interval;
  private final long trustNanos;
  private final CompletableFuture<String> lost = new CompletableFuture<>();
  private long trustedUntilNanos;
  private boolean isOver;

  /**
   * @param acquired the state that the acquiring write has stored
   * @param sentNanos when that write was sent
   */
  Tenure(StoredLease stored, StoredLease.Reading acquired, long sentNanos, Duration interval) {
    this.stored = stored;
    this.lease = acquired.lease();
    this.token = acquired.offset();
    this.interval = interval;
    this.trustNanos = Duration.ofMillis(lease.getTimeoutMillis()).toNanos() / 5 * 4;
    this.trustedUntilNanos = sentNanos + trustNanos;
  }

  /** Starts the heartbeats. Call it once, with the revision and time of the acquiring write. */
  void begin(long revision, long sentNanos) {
    scheduleHeartbeat(revision, sentNanos);
    watch();
  }

  /** Returns the fencing token, for as long as the lease can be trusted. */
  synchronized OptionalLong token() {
    return isOver || now() - trustedUntilNanos >= 0 ? OptionalLong.empty() : OptionalLong.of(token);
  }

  /** Completes with the reason if the lease is lost, and never after {@link #end}. */
  CompletionStage<String> lost() {
    return lost;
  }

  /** Stops trusting and renewing the lease. Returns false if that has happened before. */
  synchronized boolean end() {
    boolean wasOver = isOver;
    isOver = true;
    return !wasOver;
  }

  /** Reports the loss if the time is over. After a pause, a caller may notice that first. */
  void checkTime() {
    if (token().isEmpty()) {
      lose(
          "no heartbeat was acknowledged for %d ms: this node was paused, or cannot reach shard %d"
              .formatted(Duration.ofNanos(trustNanos).toMillis(), stored.shard().number()));
    }
  }

  private void lose(String why) {
    if (end()) {
      lost.complete(why);
    }
  }

  private void watch() {
    checkTime();
    synchronized (this) {
      if (!isOver) {
        at(trustedUntilNanos, this::watch);
      }
    }
  }

  private void scheduleHeartbeat(long revision, long lastSentNanos) {
    at(lastSentNanos + interval.toNanos(), () -> send(stored.replacing(revision, lease), now()));
  }

  private void send(ChangeState heartbeat, long firstSentNanos) {
    if (token().isPresent()) {
      stored
          .write(heartbeat)
          .whenComplete((isStored, failure) -> onAnswer(heartbeat, firstSentNanos, isStored));
    }
  }

  /** A heartbeat without an answer may have been stored, so the same one is sent again. */
  private void onAnswer(ChangeState heartbeat, long firstSentNanos, @Nullable Boolean isStored) {
    if (isStored == null) {
      stored.shard().schedule(interval, () -> send(heartbeat, firstSentNanos));
    } else if (!isStored) {
      lose("it has expired in the store, or another owner has taken it");
    } else if (extend(firstSentNanos)) {
      scheduleHeartbeat(heartbeat.getRevision(), firstSentNanos);
    }
  }

  private synchronized boolean extend(long sentNanos) {
    if (token().isEmpty()) {
      return false;
    }
    trustedUntilNanos = sentNanos + trustNanos;
    return true;
  }

  private void at(long nanos, Runnable task) {
    stored.shard().schedule(Duration.ofNanos(Math.max(1, nanos - now())), task);
  }

  private long now() {
    return stored.run().clock().getAsLong();
  }
}
