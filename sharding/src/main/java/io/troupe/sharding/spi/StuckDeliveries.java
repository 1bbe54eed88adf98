package io.troupe.sharding.spi;

import io.troupe.sharding.internal.admin.StuckSearch;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * A page of the outbox messages and timers of the whole store that have failed, or have been due
 * for longer than {@code troupe.sharding.entities.overdue-after}, and of the paused calls. Outbox
 * messages that wait behind an earlier one of their sender to their receiver are left out.
 *
 * @param items the oldest first
 * @param hasMore whether the shards that have answered may have further ones
 * @param next where the next page begins; empty on the last page
 * @param silentShards the shards that have not answered within five seconds
 */
public record StuckDeliveries(
    List<StoredDelivery> items,
    boolean hasMore,
    Optional<String> next,
    List<Integer> silentShards) {

  public StuckDeliveries {
    items = List.copyOf(items);
    silentShards = List.copyOf(silentShards);
  }

  /** Reads a page, as {@link StuckSearch#begin} says. */
  public static Optional<CompletionStage<StuckDeliveries>> read(
      ActorSystem<?> system, DeliveryFilter filter, Optional<String> from, int limit) {
    PayloadCodec codec = new PayloadCodec(Adapter.toClassic(system));
    return StuckSearch.begin(system, filter, from, limit)
        .map(search -> search.thenApply(found -> of(found, codec)));
  }

  /** Reads a page that also has those which are young, or not yet due. */
  public static Optional<CompletionStage<StuckDeliveries>> readAll(
      ActorSystem<?> system, DeliveryFilter filter, Optional<String> from, int limit) {
    PayloadCodec codec = new PayloadCodec(Adapter.toClassic(system));
    return StuckSearch.beginForAll(system, filter, from, limit)
        .map(search -> search.thenApply(found -> of(found, codec)));
  }

  private static StuckDeliveries of(StuckSearch.Found found, PayloadCodec codec) {
    return new StuckDeliveries(
        found.items().stream().map(it -> StoredDelivery.of(it, codec)).toList(),
        found.hasMore(),
        found.next(),
        found.silentShards());
  }
}
