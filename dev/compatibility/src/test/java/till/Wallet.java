package till;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.time.Duration;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import till.Message.Clear;
import till.Message.Count;
import till.Message.Credit;
import till.Message.Get;
import till.Message.Paid;
import till.Message.Pay;
import till.Message.Receipt;

/** A balance. A payment reaches the balance of its receiver by a send, and then by a timer. */
final class Wallet extends EventSourcedBehavior<Message, Message, Wallet.State> {
  static final View<Long> BALANCES = View.of("balances", Long.class);

  record State(long cents, long events) {}

  Wallet(PersistenceId id) {
    super(id);
  }

  static DurableEffects<Message, Message, State> effects(EntityTypeKey<Message> type) {
    return DurableEffects.ofEvents(type, Message.class, State.class)
        .on(Paid.class, (state, it, out) -> out.send(type, it.to(), new Credit(it.cents(), "memo")))
        .on(
            Credit.class,
            (state, it, out) ->
                out.schedule(
                    "clear-" + state.events(),
                    Duration.ofSeconds(1),
                    new Clear(it.cents(), "memo")))
        .view(BALANCES, (state, rows) -> rows.put(ViewKey.of("cents"), state.cents()));
  }

  @Override
  public State emptyState() {
    return new State(0, 0);
  }

  @Override
  public CommandHandler<Message, Message, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Pay.class,
            it ->
                Effect()
                    .persist(new Paid(it.to(), it.cents()))
                    .thenReply(it.replyTo(), state -> new Receipt(state.events())))
        .onCommand(
            Count.class,
            it ->
                Effect()
                    .persist(new Clear(it.cents(), "memo"))
                    .thenReply(it.replyTo(), State::cents))
        .onCommand(Get.class, (state, it) -> Effect().reply(it.replyTo(), state.cents()))
        .onAnyCommand(it -> Effect().persist(it));
  }

  @Override
  public EventHandler<State, Message> eventHandler() {
    return (state, event) -> {
      long change =
          event instanceof Paid paid
              ? -paid.cents()
              : event instanceof Clear clear ? clear.cents() : 0;
      return new State(state.cents() + change, state.events() + 1);
    };
  }
}
