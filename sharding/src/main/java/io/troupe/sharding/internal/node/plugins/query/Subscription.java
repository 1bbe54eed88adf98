package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/** A live query as the {@link ChangeFeed}s of its shards know it. Thread-safe. */
final class Subscription {
  private final Map<Shard, ChangeFeed.Cursor> cursors = new LinkedHashMap<>();
  private final long number;
  private final Duration refreshInterval;
  private volatile CompletableFuture<Done> nextChange = new CompletableFuture<>();

  /**
   * @param number greater than those of the queries that this node has started before
   * @param after the offset after which the query begins; 0 if it does not read by offset
   */
  Subscription(
      long number,
      List<Shard> shards,
      Function<Shard, ChangeFeed> feedOf,
      long after,
      Duration refreshInterval) {
    this.number = number;
    this.refreshInterval = refreshInterval;
    shards.forEach(shard -> cursors.put(shard, feedOf.apply(shard).new Cursor(this, after)));
  }

  long number() {
    return number;
  }

  Collection<ChangeFeed.Cursor> cursors() {
    return cursors.values();
  }

  Optional<ChangeFeed.Cursor> cursorOf(Shard shard) {
    return Optional.ofNullable(cursors.get(shard));
  }

  Duration refreshInterval() {
    return refreshInterval;
  }

  /**
   * Completes when a cursor falls behind after this call. Call it before looking at the cursors.
   */
  CompletionStage<Done> nextChange() {
    CompletableFuture<Done> next = new CompletableFuture<>();
    nextChange = next;
    return next;
  }

  void wake() {
    nextChange.complete(Done.getInstance());
  }
}
