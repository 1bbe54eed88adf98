package io.troupe.sharding.spi;

import io.troupe.sharding.DeliveryFilter;
import io.troupe.sharding.DeliveryPage;
import io.troupe.sharding.internal.data.StuckSearch;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** A {@link DeliveryPage} whose items have their commands. */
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

  private static StuckDeliveries of(StuckSearch.Found found, PayloadCodec codec) {
    return new StuckDeliveries(
        found.items().stream().map(it -> StoredDelivery.of(it, codec)).toList(),
        found.hasMore(),
        found.next(),
        found.silentShards());
  }
}
