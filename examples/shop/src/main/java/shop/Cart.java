package shop;

import io.troupe.sharding.AskFailure;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import shop.Calls.Charge;
import shop.Calls.Refund;
import shop.CartState.Line;
import shop.CartState.Status;

/**
 * A shopping cart. Its checkout reserves each line at its {@link Item}. If an item refuses, or the
 * customer does not pay in time, or the payment fails, all is released and the cart is open again.
 */
public final class Cart extends EventSourcedBehavior<Cart.Command, Cart.Event, CartState> {
  public static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Cart");

  /** The carts, ordered by customer and then by age. */
  public static final View<CartState> BY_CUSTOMER = View.of("carts-by-customer", CartState.class);

  private static final String TIMER = "reservation";
  private static final int MAX_QUANTITY = 99;

  static DurableEffects<Command, Event, CartState> effects() {
    return DurableEffects.ofEvents(TYPE, Event.class, CartState.class)
        .on(
            CheckedOut.class,
            (cart, e, out) -> {
              for (Map.Entry<String, Line> line : cart.lines().entrySet()) {
                int quantity = line.getValue().quantity();
                out.send(
                    Item.TYPE,
                    line.getKey(),
                    new Item.Reserve(cart.id(), cart.checkouts(), quantity));
              }
              out.scheduleAt(TIMER, e.until(), new Expire());
            })
        .on(
            PaymentBegun.class,
            (cart, e, out) -> {
              out.cancel(TIMER);
              out.call(Calls.CHARGE, new Charge(cart.payment(), e.card(), cart.cents()));
            })
        .onResult(
            Calls.CHARGE,
            (charge, receipt) -> new Charged(receipt),
            (charge, failure) -> new ChargeFailed(failure.effect(), failure.message()))
        .on(
            Ordered.class,
            (cart, e, out) -> {
              endCheckout(cart, new Item.Sell(cart.id()), out);
              out.call(Calls.ORDER_HOOK, e);
            })
        .on(Reopened.class, (cart, e, out) -> endCheckout(cart, new Item.Release(cart.id()), out))
        .on(
            PaymentAbandoned.class,
            (cart, e, out) -> {
              endCheckout(cart, new Item.Release(cart.id()), out);
              out.call(Calls.REFUND, new Refund(cart.payment()));
            })
        .view(
            BY_CUSTOMER,
            (cart, rows) -> {
              if (cart.status() != Status.NONE) {
                rows.put(ViewKey.of(cart.customer(), cart.created()), cart);
              }
            });
  }

  private static void endCheckout(CartState cart, Item.Command toItems, Outbox<Command> out) {
    cart.lines().keySet().forEach(sku -> out.send(Item.TYPE, sku, toItems));
    out.cancel(TIMER);
  }

  public sealed interface Command extends CborSerializable {}

  record Create(String customer, ActorRef<StatusReply<CartState>> replyTo) implements Command {}

  /** A negative quantity takes some out. */
  record Add(String sku, int quantity, ActorRef<StatusReply<CartState>> replyTo)
      implements Command {}

  record CheckOut(ActorRef<StatusReply<CartState>> replyTo) implements Command {}

  record Pay(String card, ActorRef<StatusReply<CartState>> replyTo) implements Command {}

  record Get(ActorRef<CartState> replyTo) implements Command {}

  /** An item's answer to the checkout with this number. */
  record Answer(int checkout, String sku, boolean reserved) implements Command {}

  /** Comes only before a payment, as a payment and the end of a checkout cancel the timer. */
  record Expire() implements Command {}

  /** A cart that is paying gets either this command or {@link ChargeFailed}, once. */
  record Charged(String receipt) implements Command {}

  record ChargeFailed(AskFailure.Effect effect, String why) implements Command {}

  public sealed interface Event extends CborSerializable {}

  record Created(String customer, Instant at) implements Event {}

  record LineSet(String sku, Line line) implements Event {}

  record CheckedOut(Instant until) implements Event {}

  record LineReserved(String sku) implements Event {}

  record Reopened(String why) implements Event {}

  record PaymentBegun(String card) implements Event {}

  /** The provider has not answered in time, and may have charged the card. */
  record PaymentAbandoned() implements Event {}

  /** Has all that the web hook is told. */
  record Ordered(String id, String customer, Map<String, Line> lines, long cents, String receipt)
      implements Event {}

  private final String id;
  private final Duration reservationTime;
  private final Clock clock;

  Cart(String id, Duration reservationTime, Clock clock) {
    super(PersistenceId.of(TYPE.name(), id));
    this.id = id;
    this.reservationTime = reservationTime;
    this.clock = clock;
  }

  @Override
  public CartState emptyState() {
    return CartState.none(id);
  }

  @Override
  public CommandHandler<Command, Event, CartState> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Create.class, this::onCreate)
        .onCommand(Add.class, this::onAdd)
        .onCommand(CheckOut.class, this::onCheckOut)
        .onCommand(Answer.class, this::onAnswer)
        .onCommand(Expire.class, (cart, expire) -> onExpire(cart))
        .onCommand(Pay.class, this::onPay)
        .onCommand(Charged.class, this::onCharged)
        .onCommand(ChargeFailed.class, this::onChargeFailed)
        .onCommand(Get.class, (cart, get) -> Effect().reply(get.replyTo(), cart))
        .build();
  }

  private Effect<Event, CartState> onCreate(CartState cart, Create create) {
    return cart.status() == Status.NONE
        ? accept(new Created(create.customer(), clock.instant()), create.replyTo())
        : Effect().reply(create.replyTo(), StatusReply.success(cart));
  }

  private Effect<Event, CartState> onAdd(CartState cart, Add add) {
    Product product = Product.find(add.sku()).orElseThrow();
    Line before = cart.lines().getOrDefault(add.sku(), new Line(0, product.cents()));
    int quantity = before.quantity() + add.quantity();
    if (cart.status() != Status.OPEN) {
      return refuse("Only an open cart can be changed.", add.replyTo());
    } else if (quantity < 0 || quantity > MAX_QUANTITY) {
      return refuse("A cart holds 0 to " + MAX_QUANTITY + " of a product.", add.replyTo());
    }
    return accept(new LineSet(add.sku(), new Line(quantity, before.cents())), add.replyTo());
  }

  private Effect<Event, CartState> onCheckOut(CartState cart, CheckOut checkOut) {
    return cart.status() == Status.OPEN && !cart.lines().isEmpty()
        ? accept(new CheckedOut(clock.instant().plus(reservationTime)), checkOut.replyTo())
        : refuse("Only an open cart with something in it can be checked out.", checkOut.replyTo());
  }

  /** A release that does not know the timer cancels nothing, so the cart may be paid by now. */
  private Effect<Event, CartState> onExpire(CartState cart) {
    return cart.status() == Status.RESERVING || cart.status() == Status.RESERVED
        ? Effect().persist(new Reopened("The reservation has expired."))
        : Effect().none();
  }

  /** Other items may still answer when one has refused, or when the reservation has expired. */
  private Effect<Event, CartState> onAnswer(CartState cart, Answer answer) {
    if (cart.status() != Status.RESERVING || answer.checkout() != cart.checkouts()) {
      return Effect().none();
    }
    String name = Product.find(answer.sku()).map(Product::name).orElse(answer.sku());
    return answer.reserved()
        ? Effect().persist(new LineReserved(answer.sku()))
        : Effect().persist(new Reopened("Not enough in stock: " + name + "."));
  }

  private Effect<Event, CartState> onPay(CartState cart, Pay pay) {
    return cart.status() == Status.RESERVED
        ? accept(new PaymentBegun(pay.card()), pay.replyTo())
        : refuse("Only a reserved cart can be paid. Check it out first.", pay.replyTo());
  }

  private Effect<Event, CartState> onCharged(CartState cart, Charged charged) {
    return Effect()
        .persist(new Ordered(id, cart.customer(), cart.lines(), cart.cents(), charged.receipt()));
  }

  private Effect<Event, CartState> onChargeFailed(ChargeFailed failed) {
    return failed.effect() == AskFailure.Effect.NO
        ? Effect().persist(new Reopened(failed.why()))
        : Effect().persist(new PaymentAbandoned());
  }

  private Effect<Event, CartState> accept(Event event, ActorRef<StatusReply<CartState>> replyTo) {
    return Effect().persist(event).thenReply(replyTo, StatusReply::success);
  }

  private Effect<Event, CartState> refuse(String why, ActorRef<StatusReply<CartState>> replyTo) {
    return Effect().reply(replyTo, StatusReply.error(why));
  }

  @Override
  public EventHandler<CartState, Event> eventHandler() {
    return CartState::after;
  }
}
