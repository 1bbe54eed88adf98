package seats;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

final class Seat extends EventSourcedBehavior<Seat.Command, Seat.Event, Seat.State> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Seat");
  static final State FREE = new State("", "free");

  /** Marks the classes that Jackson serializes. */
  interface Stored {}

  sealed interface Command extends Stored {}

  record Hold(String customer, int seconds, ActorRef<StatusReply<String>> replyTo)
      implements Command {}

  record Buy(String customer, ActorRef<StatusReply<String>> replyTo) implements Command {}

  record Expire() implements Command {}

  sealed interface Event extends Stored {}

  record Held(String customer, int seconds) implements Event {}

  record Sold() implements Event {}

  record Expired() implements Event {}

  record State(String customer, String status) implements Stored {}

  Seat(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  @Override
  public State emptyState() {
    return FREE;
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Hold.class, this::onHold)
        .onCommand(Buy.class, this::onBuy)
        .onCommand(Expire.class, (seat, expire) -> onExpire(seat))
        .build();
  }

  private Effect<Event, State> onHold(State seat, Hold hold) {
    if (!seat.equals(FREE)) {
      return Effect().reply(hold.replyTo(), StatusReply.error("the seat is taken"));
    }
    return Effect()
        .persist(new Held(hold.customer(), hold.seconds()))
        .thenReply(hold.replyTo(), held -> StatusReply.success("held for " + held.customer()));
  }

  private Effect<Event, State> onBuy(State seat, Buy buy) {
    if (!seat.equals(new State(buy.customer(), "held"))) {
      return Effect().reply(buy.replyTo(), StatusReply.error("you do not hold the seat"));
    }
    return Effect()
        .persist(new Sold())
        .thenReply(buy.replyTo(), sold -> StatusReply.success("sold to " + sold.customer()));
  }

  private Effect<Event, State> onExpire(State seat) {
    return seat.status().equals("held") ? Effect().persist(new Expired()) : Effect().none();
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(Held.class, (seat, held) -> new State(held.customer(), "held"))
        .onEvent(Sold.class, (seat, sold) -> new State(seat.customer(), "sold"))
        .onEvent(Expired.class, (seat, expired) -> FREE)
        .build();
  }
}
