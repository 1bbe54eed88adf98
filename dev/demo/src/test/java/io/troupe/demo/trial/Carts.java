package io.troupe.demo.trial;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Carts like those of the shop, whose texts hide a card's number and a voucher. */
final class Carts {
  static final String CARD_NUMBER = "4111-secret-number";
  static final String VOUCHER = "secret-voucher";
  static final String SETTINGS =
      """
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      pekko.actor.serialization-bindings { "%s" = jackson-cbor }
      """
          .formatted(State.class.getName());

  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Cart");
  private static final View<State> BY_CUSTOMER = View.of("carts-by-customer", State.class);
  private static final View<String> BY_TOTAL = View.of("carts-by-total", String.class);
  private static final DurableCall<String, String> CHARGE =
      DurableCall.of("charge", String.class, String.class);
  private static final Duration HOUR = Duration.ofHours(1);

  private final Set<String> accepted = ConcurrentHashMap.newKeySet();

  record Card(String owner, String number) {
    @Override
    public String toString() {
      return "Card[owner=" + owner + ", number=***]";
    }
  }

  @JsonIgnoreProperties(
      value = {"cents", "voucher"},
      allowGetters = true)
  record State(String customer, int number, List<String> items, Card card) {
    public long getCents() {
      return 100L * items.size();
    }

    public String getVoucher() {
      return VOUCHER;
    }

    @Override
    public String toString() {
      return "State[customer=%s, number=%d, items=%s, card=%s, cents=%d]"
          .formatted(customer, number, items, card, getCents());
    }

    private State after(String event) {
      String[] words = event.split(":");
      List<String> next = new ArrayList<>(items);
      return switch (words[0]) {
        case "create" -> new State(words[1], Integer.parseInt(words[2]), items, card);
        case "pay" -> new State(customer, number, items, new Card(customer, CARD_NUMBER));
        case "add" -> {
          next.addAll(List.of(words).subList(1, words.length));
          yield new State(customer, number, next, card);
        }
        default -> {
          next.remove(words[1]);
          yield new State(customer, number, next, card);
        }
      };
    }
  }

  private static final class Cart extends EventSourcedBehavior<String, String, State> {
    private final CompletableFuture<State> firstWrite = new CompletableFuture<>();

    private Cart(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public State emptyState() {
      return new State("", 0, List.of(), null);
    }

    @Override
    public CommandHandler<String, String, State> commandHandler() {
      return (_, events) ->
          Effect().persist(events.lines().toList()).thenRun((State it) -> firstWrite.complete(it));
    }

    @Override
    public EventHandler<State, String> eventHandler() {
      return State::after;
    }
  }

  /** Starts the type on a node. Each charge fails until {@link #accept} is called. */
  void start(ActorSystem<?> system) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.serve(
        CHARGE,
        (customer, _) ->
            accepted.contains(customer)
                ? CompletableFuture.completedFuture("paid")
                : CompletableFuture.failedFuture(
                    new DurableCall.RetryAfter(HOUR, "the provider answers 503")),
        CallPolicy.backoff(HOUR, HOUR));
    sharding.init(
        Entity.of(TYPE, it -> new Cart(it.getEntityId())),
        DurableEffects.ofEvents(TYPE, String.class, State.class)
            .on(
                String.class,
                (cart, event, out) -> {
                  if (event.equals("pay")) {
                    out.call("pay", CHARGE, cart.customer());
                  }
                })
            .view(
                BY_CUSTOMER,
                (cart, rows) -> rows.put(ViewKey.of(cart.customer(), cart.number()), cart))
            .view(BY_TOTAL, (cart, rows) -> rows.put(ViewKey.of(cart.getCents()), "")));
  }

  void accept(String customer) {
    accepted.add(customer);
  }

  static void awaitViews(ActorSystem<?> system) {
    Waiting.get(Views.get(system).whenReady(BY_CUSTOMER, _ -> {}));
    Waiting.get(Views.get(system).whenReady(BY_TOTAL, _ -> {}));
  }

  /**
   * Stores the events of a new cart, and waits until its charge, if any, has failed.
   *
   * @param events such as {@code create:Anna:1}, {@code add:hat:mask}, {@code remove:hat} and
   *     {@code pay}
   */
  static void store(ActorSystem<?> system, String id, String... events) {
    ReplicatedSharding.get(system).entityRefFor(TYPE, id).tell(String.join("\n", events));
    EntityReader reader = readerOf(system, id);
    Waiting.until(id + " is stored", () -> Waiting.get(reader.lastSequenceNr()) == events.length);
    Waiting.until(
        "the charge has failed",
        () ->
            Waiting.get(reader.deliveries(Optional.empty(), 1)).items().stream()
                .allMatch(it -> it.failures() > 0));
  }

  /** Stores a cart's first event in the journal of a system that has no sharding. */
  static void storeAlone(ActorSystem<?> system, String id, String event) {
    Cart cart = new Cart(id);
    system.systemActorOf(cart, id, Props.empty()).tell(event);
    Waiting.get(cart.firstWrite);
  }

  static EntityReader readerOf(ActorSystem<?> system, String id) {
    return Waiting.untilPresent("the store is open", () -> EntityReader.of(system, "Cart|" + id));
  }
}
