package io.troupe.sharding.spi;

import io.troupe.sharding.internal.common.EntitySettings;
import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.common.Steps;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.ReadStuck;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * The sends and timers of the whole store that have failed, or have been due for longer than {@code
 * troupe.sharding.entities.overdue-after}. Sends that wait behind an earlier one of their sender to
 * their receiver are left out.
 *
 * @param items the oldest first. A shard gives no more than fit into one message
 * @param hasMore whether the shards that have answered have further ones
 * @param silentShards the shards that have not answered within five seconds
 */
public record StuckDeliveries(
    List<StoredDelivery> items, boolean hasMore, List<Integer> silentShards) {
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  public StuckDeliveries {
    items = List.copyOf(items);
    silentShards = List.copyOf(silentShards);
  }

  /**
   * Asks every shard once. The result completes on an internal thread.
   *
   * @param limit the most items, 1 at least
   * @return empty while this node does not know the shards, and until a restore is complete
   * @throws IllegalStateException if the store is below compatibility level 3
   */
  public static Optional<CompletionStage<StuckDeliveries>> read(ActorSystem<?> system, int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("the limit is " + limit + ": give 1 or more");
    }
    return Optional.ofNullable(
            StoreNode.get(system).shards().open().toCompletableFuture().getNow(null))
        .map(shards -> read(system, shards, limit));
  }

  private static CompletionStage<StuckDeliveries> read(
      ActorSystem<?> system, Shards shards, int limit) {
    if (!shards.all().get(0).storesRows()) {
      throw new IllegalStateException(RowLimits.NO_DELIVERIES_BELOW_LEVEL);
    }
    long overdueMillis = EntitySettings.read(system.settings().config()).overdueAfter().toMillis();
    ReadStuck query =
        ReadStuck.newBuilder()
            .setDueBy(Math.max(0, StoreNode.get(system).run().currentMillis() - overdueMillis))
            .setLimit(limit)
            .build();
    Answers answers = new Answers(shards, limit);
    CompletableFuture<?>[] reads =
        shards.all().stream()
            .map(
                shard ->
                    shard
                        .readRows(Query.newBuilder().setStuck(query))
                        .thenAccept(reply -> answers.add(shard, reply))
                        .toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    PayloadCodec codec = new PayloadCodec(Adapter.toClassic(system));
    return Steps.of(system)
        .atMost(MAX_WAIT, CompletableFuture.allOf(reads))
        .thenApply(waited -> answers.result(codec));
  }

  /** Keeps the oldest of what the shards have answered so far. Thread-safe. */
  private static final class Answers {
    private final int limit;
    private final List<Delivery> oldest = new ArrayList<>();
    private final SortedSet<Integer> silent = new TreeSet<>();
    private boolean hasMore;

    private Answers(Shards shards, int limit) {
      this.limit = limit;
      shards.all().forEach(shard -> silent.add(shard.number()));
    }

    private synchronized void add(Shard shard, Reply reply) {
      Deliveries page = reply.getDeliveries();
      silent.remove(shard.number());
      oldest.addAll(page.getDeliveriesList());
      oldest.sort(
          Comparator.comparingLong(Delivery::getDue)
              .thenComparingLong(it -> it.getId().getNumber()));
      hasMore |= !page.getIsEnd() || oldest.size() > limit;
      oldest.subList(Math.min(limit, oldest.size()), oldest.size()).clear();
    }

    private synchronized StuckDeliveries result(PayloadCodec codec) {
      return new StuckDeliveries(
          oldest.stream().map(it -> StoredDelivery.of(it, codec)).toList(),
          hasMore,
          List.copyOf(silent));
    }
  }
}
