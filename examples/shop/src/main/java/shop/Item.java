package shop;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** The stock of one product. Carts reserve some of it, and then buy or release it. */
public final class Item extends EventSourcedBehavior<Item.Command, Item.Event, Item.State> {
  public static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Item");

  /** The stock of all items, ordered by how many are sold. */
  public static final View<Stock> BY_SALES = View.of("items-by-sales", Stock.class);

  static DurableEffects<Command, Event, State> effects() {
    return DurableEffects.ofEvents(TYPE, Event.class, State.class)
        .on(
            Reserved.class,
            (item, e, out) ->
                out.send(Cart.TYPE, e.cart(), new Cart.Answer(e.checkout(), out.entityId(), true)))
        .on(
            Refused.class,
            (item, e, out) ->
                out.send(Cart.TYPE, e.cart(), new Cart.Answer(e.checkout(), out.entityId(), false)))
        .view(BY_SALES, (item, rows) -> rows.put(ViewKey.of(item.sold()), item.stock()));
  }

  public record Stock(long available, long reserved, long sold) implements CborSerializable {}

  public sealed interface Command extends CborSerializable {}

  /** Gives the item its first stock, unless it has had some. */
  record Open(int quantity, ActorRef<Stock> replyTo) implements Command {}

  record Restock(int quantity, ActorRef<Stock> replyTo) implements Command {}

  record Reserve(String cart, int checkout, int quantity) implements Command {}

  record Release(String cart) implements Command {}

  record Sell(String cart) implements Command {}

  public sealed interface Event extends CborSerializable {}

  record Stocked(int quantity) implements Event {}

  record Reserved(String cart, int checkout, int quantity) implements Event {}

  record Refused(String cart, int checkout) implements Event {}

  record Released(String cart) implements Event {}

  record Sold(String cart) implements Event {}

  /**
   * @param stocked all that has ever come in
   * @param reservations the quantities, by cart
   */
  public record State(long stocked, long sold, Map<String, Integer> reservations)
      implements CborSerializable {

    Stock stock() {
      long reserved = reservations.values().stream().mapToLong(Integer::longValue).sum();
      return new Stock(stocked - sold - reserved, reserved, sold);
    }

    State after(Event event) {
      Map<String, Integer> open = new HashMap<>(reservations);
      switch (event) {
        case Stocked(int quantity) -> {
          return new State(stocked + quantity, sold, open);
        }
        case Sold(String cart) -> {
          return new State(stocked, sold + open.remove(cart), open);
        }
        case Reserved e -> open.put(e.cart(), e.quantity());
        case Released(String cart) -> open.remove(cart);
        case Refused _ -> {}
      }
      return new State(stocked, sold, open);
    }
  }

  Item(String sku) {
    super(PersistenceId.of(TYPE.name(), sku));
  }

  @Override
  public State emptyState() {
    return new State(0, 0, Map.of());
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Open.class, this::onOpen)
        .onCommand(Restock.class, it -> stock(it.quantity(), it.replyTo()))
        .onCommand(Reserve.class, this::onReserve)
        .onCommand(Release.class, this::onRelease)
        .onCommand(Sell.class, sell -> Effect().persist(new Sold(sell.cart())))
        .build();
  }

  private Effect<Event, State> onOpen(State item, Open open) {
    return item.stocked() == 0
        ? stock(open.quantity(), open.replyTo())
        : Effect().reply(open.replyTo(), item.stock());
  }

  private Effect<Event, State> stock(int quantity, ActorRef<Stock> replyTo) {
    return Effect().persist(new Stocked(quantity)).thenReply(replyTo, State::stock);
  }

  /** A refusal is an event, too, because only an event can send. */
  private Effect<Event, State> onReserve(State item, Reserve it) {
    return it.quantity() <= item.stock().available()
        ? Effect().persist(new Reserved(it.cart(), it.checkout(), it.quantity()))
        : Effect().persist(new Refused(it.cart(), it.checkout()));
  }

  /** A cart's sends come in order, so this follows its Reserve, which may have been refused. */
  private Effect<Event, State> onRelease(State item, Release release) {
    return item.reservations().containsKey(release.cart())
        ? Effect().persist(new Released(release.cart()))
        : Effect().none();
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return State::after;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(200, 2);
  }
}
