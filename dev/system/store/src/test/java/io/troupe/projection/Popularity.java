package io.troupe.projection;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;

/** The projection of the manual, as an application writes it. */
final class Popularity extends Handler<EventEnvelope<Cart.Added>> {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final ReplicatedSharding sharding;

  private Popularity(ActorSystem<?> system) {
    this.sharding = ReplicatedSharding.get(system);
  }

  static void init(ActorSystem<?> system) {
    ProjectionWorkers.get(system).initBySlices("popularity", 4, range -> create(system, range));
  }

  private static Projection<?> create(ActorSystem<?> system, SliceRange range) {
    return ReplicatedProjection.atLeastOnce(
        range.id(),
        EventSourcedProvider.<Cart.Added>eventsBySlices(
            system, ReplicatedReadJournal.IDENTIFIER, "Cart", range.min(), range.max()),
        () -> new Popularity(system));
  }

  @Override
  public CompletionStage<Done> process(EventEnvelope<Cart.Added> envelope) {
    Cart.Added added = envelope.getEvent();
    return sharding
        .entityRefOnce(Item.TYPE, added.item(), EventKeys.of("popularity", envelope))
        .ask(replyTo -> new Item.Count(added.quantity(), replyTo), TIMEOUT);
  }
}
