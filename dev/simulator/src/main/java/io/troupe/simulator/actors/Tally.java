package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.simulator.actors.Booking.Kind;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An entity that lists the amounts that it has got, each as an event. It does nothing to recognise
 * a repeat. Clients fill the sources, and a projection of those fills the totals.
 */
final class Tally extends EventSourcedBehavior<Booking.Asked, Long, String> {
  static final EntityTypeKey<Booking.Asked> SOURCE =
      EntityTypeKey.create(Booking.Asked.class, "source");
  static final EntityTypeKey<Booking.Asked> TOTAL =
      EntityTypeKey.create(Booking.Asked.class, "total");

  private final LongPredicate isUnreadable;

  Tally(EntityContext<?> entity, LongPredicate isUnreadable) {
    super(PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId()));
    this.isUnreadable = isUnreadable;
  }

  static boolean hasSnapshotAt(long sequenceNr) {
    return sequenceNr % 8 == 0;
  }

  @Override
  public boolean shouldSnapshot(String amounts, Long amount, long sequenceNr) {
    return hasSnapshotAt(sequenceNr);
  }

  static void init(ActorSystem<?> system) {
    for (EntityTypeKey<Booking.Asked> type : List.of(SOURCE, TOTAL)) {
      ReplicatedSharding.get(system)
          .init(Entity.of(type, it -> new Tally(it, amount -> false)), DurableEffects.none(type));
    }
  }

  static Booking.Asked add(long amount, ActorRef<String> replyTo) {
    return new Booking.Asked(new Booking(Kind.NOTE, 0, 0, "", amount, 0), replyTo);
  }

  static Booking.Asked read(ActorRef<String> replyTo) {
    return new Booking.Asked(Booking.plain(Kind.READ), replyTo);
  }

  /** Returns the amounts in the reply to a read. */
  static List<Long> amountsIn(String reply) {
    return Stream.of(reply.split(" ")).filter(it -> !it.isEmpty()).map(Long::valueOf).toList();
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Booking.Asked, Long, String> commandHandler() {
    return (amounts, asked) ->
        asked.booking().kind() == Kind.READ
            ? Effect().reply(asked.replyTo(), amounts)
            : Effect()
                .persist(asked.booking().cents())
                .thenReply(asked.replyTo(), after -> "added");
  }

  @Override
  public EventHandler<String, Long> eventHandler() {
    return (amounts, amount) -> {
      if (isUnreadable.test(amount)) {
        throw new IllegalStateException("the simulated entity cannot read " + amount);
      }
      return amounts + " " + amount;
    };
  }
}
