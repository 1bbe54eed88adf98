package bank;

import io.troupe.sharding.DurableEffects;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A wallet whose transfers go back unless the receiver accepts them within a day. */
public final class Wallet extends EventSourcedBehavior<Wallet.Command, Wallet.Event, Wallet.State> {
  public static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Wallet");

  private static final Duration ONE_DAY = Duration.ofDays(1);

  public static final DurableEffects<Command, Event, State> EFFECTS =
      DurableEffects.ofEvents(TYPE, Event.class, State.class)
          .on(
              Withdrawn.class,
              (state, e, out) ->
                  out.send(TYPE, e.to(), new Offer(e.id(), out.entityId(), e.cents())))
          .on(Offered.class, (state, e, out) -> out.schedule(e.id(), ONE_DAY, new Expire(e.id())))
          .on(Accepted.class, (state, e, out) -> out.cancel(e.id()))
          .on(Expired.class, (state, e, out) -> out.send(TYPE, e.from(), new Refund(e.cents())));

  public sealed interface Command extends CborSerializable {}

  /** Answers with the new balance. */
  public record PayIn(long cents, ActorRef<Long> replyTo) implements Command {}

  /** Answers with the id of the offer that the receiver gets. */
  public record Transfer(String to, long cents, ActorRef<StatusReply<String>> replyTo)
      implements Command {}

  /** Takes the money of an offer, and answers with the new balance. */
  public record Accept(String id, ActorRef<StatusReply<Long>> replyTo) implements Command {}

  public record GetState(ActorRef<State> replyTo) implements Command {}

  record Offer(String id, String from, long cents) implements Command {}

  record Expire(String id) implements Command {}

  record Refund(long cents) implements Command {}

  public sealed interface Event extends CborSerializable {}

  public record PaidIn(long cents) implements Event {}

  public record Withdrawn(String id, String to, long cents) implements Event {}

  public record Offered(String id, String from, long cents) implements Event {}

  public record Accepted(String id, long cents) implements Event {}

  public record Expired(String id, String from, long cents) implements Event {}

  /**
   * @param transfers how many have left this wallet
   * @param offers those that wait to be accepted, by their ids
   */
  public record State(long balance, long transfers, Map<String, Offered> offers)
      implements CborSerializable {

    State after(Event event) {
      return switch (event) {
        case PaidIn paid -> new State(balance + paid.cents(), transfers, offers);
        case Withdrawn withdrawn -> new State(balance - withdrawn.cents(), transfers + 1, offers);
        case Offered offered -> new State(balance, transfers, offersWith(offered));
        case Expired expired -> new State(balance, transfers, offersWithout(expired.id()));
        case Accepted accepted ->
            new State(balance + accepted.cents(), transfers, offersWithout(accepted.id()));
      };
    }

    private Map<String, Offered> offersWith(Offered offered) {
      Map<String, Offered> open = new HashMap<>(offers);
      open.put(offered.id(), offered);
      return open;
    }

    private Map<String, Offered> offersWithout(String id) {
      Map<String, Offered> open = new HashMap<>(offers);
      open.remove(id);
      return open;
    }
  }

  private final String name;

  private Wallet(String name) {
    super(PersistenceId.of(TYPE.name(), name));
    this.name = name;
  }

  public static Behavior<Command> create(String name) {
    return new Wallet(name);
  }

  @Override
  public State emptyState() {
    return new State(0, 0, Map.of());
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(PayIn.class, this::onPayIn)
        .onCommand(Transfer.class, this::onTransfer)
        .onCommand(Offer.class, it -> Effect().persist(new Offered(it.id(), it.from(), it.cents())))
        .onCommand(Accept.class, this::onAccept)
        .onCommand(Expire.class, this::onExpire)
        .onCommand(Refund.class, refund -> Effect().persist(new PaidIn(refund.cents())))
        .onCommand(GetState.class, (state, get) -> Effect().reply(get.replyTo(), state))
        .build();
  }

  private Effect<Event, State> onPayIn(PayIn payIn) {
    return Effect().persist(new PaidIn(payIn.cents())).thenReply(payIn.replyTo(), State::balance);
  }

  private Effect<Event, State> onTransfer(State state, Transfer transfer) {
    if (transfer.to().isEmpty() || transfer.cents() <= 0 || transfer.cents() > state.balance()) {
      return Effect().reply(transfer.replyTo(), StatusReply.error("this transfer is impossible"));
    }
    String id = name + "/" + (state.transfers() + 1);
    return Effect()
        .persist(new Withdrawn(id, transfer.to(), transfer.cents()))
        .thenReply(transfer.replyTo(), after -> StatusReply.success(id));
  }

  private Effect<Event, State> onAccept(State state, Accept accept) {
    Offered offer = state.offers().get(accept.id());
    if (offer == null) {
      return Effect().reply(accept.replyTo(), StatusReply.error("there is no such offer"));
    }
    return Effect()
        .persist(new Accepted(offer.id(), offer.cents()))
        .thenReply(accept.replyTo(), after -> StatusReply.success(after.balance()));
  }

  /** Accepting an offer cancels its timer, but not on a release that does not know the timer. */
  private Effect<Event, State> onExpire(State state, Expire expire) {
    Offered offer = state.offers().get(expire.id());
    return offer == null
        ? Effect().none()
        : Effect().persist(new Expired(offer.id(), offer.from(), offer.cents()));
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return State::after;
  }
}
