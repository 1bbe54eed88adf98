package io.troupe.bench.events;

import io.troupe.bench.events.Account.Cbor;
import io.troupe.bench.events.Account.Json;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An entity with keyed commands and sends. Troupe does both for it. On a database, it does the
 * least that an application must do itself: it stores the key in its events, and tells the
 * receivers after its write.
 */
final class Teller extends EventSourcedBehavior<Teller.Command, Teller.Event, Teller.State> {

  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Teller");

  sealed interface Command extends Cbor {}

  /** Stores the orders with these ids. Replies with the number of the entity's events. */
  record Book(String key, List<Integer> ids, ActorRef<Long> replyTo) implements Command {}

  /** Sends a {@link Credit} to each receiver, and replies as to a {@link Book}. */
  record Pay(Paid payment, ActorRef<Long> replyTo) implements Command {}

  record Credit(int id, ActorRef<Credited> listener) implements Command {}

  sealed interface Event extends Json {}

  record Booked(String key, Order order) implements Event {}

  record Paid(int id, List<String> receivers, ActorRef<Credited> listener) implements Event {}

  /** Goes to the payment's listener when it is stored. */
  record Credited(int id, String receiver) implements Event {}

  record State(long count, String lastKey) {}

  private final String entityId;
  private final Store store;
  private final ClusterSharding sharding;

  private Teller(String entityId, Store store, ClusterSharding sharding) {
    super(PersistenceId.of(TYPE.name(), entityId));
    this.entityId = entityId;
    this.store = store;
    this.sharding = sharding;
  }

  static void start(Store store, ClusterSharding sharding) {
    var entity = Entity.of(TYPE, it -> new Teller(it.getEntityId(), store, sharding));
    if (sharding instanceof ReplicatedSharding troupe) {
      troupe.init(
          entity,
          DurableEffects.ofEvents(TYPE, Event.class, State.class)
              .on(
                  Paid.class,
                  (_, paid, out) -> credit(paid, (to, credit) -> out.send(TYPE, to, credit))));
    } else {
      sharding.init(entity);
    }
  }

  private static void credit(Paid paid, BiConsumer<String, Credit> send) {
    paid.receivers().forEach(to -> send.accept(to, new Credit(paid.id(), paid.listener())));
  }

  @Override
  public State emptyState() {
    return new State(0, "");
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return (state, command) ->
        switch (command) {
          case Book book when store != Store.TROUPE && book.key().equals(state.lastKey()) ->
              Effect().reply(book.replyTo(), state.count());
          case Book(String key, List<Integer> ids, ActorRef<Long> replyTo) ->
              Effect()
                  .persist(ids.stream().<Event>map(id -> new Booked(key, Order.of(id))).toList())
                  .thenReply(replyTo, State::count);
          case Pay(Paid paid, ActorRef<Long> replyTo) ->
              Effect()
                  .persist(paid)
                  .thenRun(() -> tellReceivers(paid))
                  .thenReply(replyTo, State::count);
          case Credit(int id, ActorRef<Credited> listener) -> {
            Credited credited = new Credited(id, entityId);
            yield Effect().persist(credited).thenRun(() -> listener.tell(credited));
          }
        };
  }

  private void tellReceivers(Paid paid) {
    if (store != Store.TROUPE) {
      credit(paid, (to, credit) -> sharding.entityRefFor(TYPE, to).tell(credit));
    }
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return (state, event) ->
        new State(
            state.count() + 1, event instanceof Booked booked ? booked.key() : state.lastKey());
  }
}
