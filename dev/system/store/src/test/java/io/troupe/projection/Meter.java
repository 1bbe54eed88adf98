package io.troupe.projection;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.stream.javadsl.Sink;

/** An entity with the events of a {@link Cart}, whose retention deletes all but the last five. */
final class Meter extends EventSourcedBehavior<Cart.Add, Cart.Added, Long> {
  static final EntityTypeKey<Cart.Add> TYPE = EntityTypeKey.create(Cart.Add.class, "Meter");

  private static final int KEPT = 5;

  private Meter(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(Entity.of(TYPE, it -> new Meter(it.getEntityId())), DurableEffects.none(TYPE));
  }

  /**
   * Adds quantities to the meter of an item, and waits until its retention has deleted events.
   *
   * @param last a multiple of five
   */
  static void add(ActorSystem<?> system, String item, int first, int last) {
    for (int next = first; next <= last; next++) {
      long quantity = next;
      Waiting.get(
          ReplicatedSharding.get(system)
              .entityRefOnce(TYPE, item)
              .<Long>ask(replyTo -> new Cart.Add(item, quantity, replyTo), Waiting.PATIENCE));
      if (next % KEPT == 0) {
        Waiting.untilAsserted(() -> assertThat(queried(system, item)).hasSize(KEPT));
      }
    }
  }

  /** Returns the sequence numbers that a query of an item's tag gives. */
  static List<Long> queried(ActorSystem<?> system, String item) {
    return Waiting.get(
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
            .currentEventsByTag(item, Offset.noOffset())
            .map(it -> it.sequenceNr())
            .runWith(Sink.seq(), system));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Cart.Add, Cart.Added, Long> commandHandler() {
    return (_, add) ->
        Effect()
            .persist(new Cart.Added(add.item(), add.quantity()))
            .thenReply(add.replyTo(), it -> it);
  }

  @Override
  public EventHandler<Long, Cart.Added> eventHandler() {
    return (sum, added) -> sum + added.quantity();
  }

  @Override
  public Set<String> tagsFor(Cart.Added added) {
    return Set.of(added.item());
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(KEPT, 1).withDeleteEventsOnSnapshot();
  }
}
