package io.troupe.simulator.actors;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.StoredDelivery;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Entities that make calls as their commands say, and the other system that gets the calls. */
@SuppressWarnings("serial") // references can be serialized
final class Payers {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Payer");

  /** Its outcome is noted as {@code REQUEST: RESULT}, or {@code REQUEST: EFFECT MESSAGE}. */
  static final DurableCall<String, Object> CHARGE =
      DurableCall.of("charge", String.class, Object.class);

  /** Awaits no outcome. */
  static final DurableCall<String, Void> MAIL = DurableCall.of("mail", String.class, Void.class);

  /** Asks the entity that its request names, which then charges. Awaits no outcome. */
  static final DurableCall<String, Object> ASK = DurableCall.of("ask", String.class, Object.class);

  sealed interface Command extends Serializable {}

  /** Is stored, and has these effects. */
  non-sealed interface Order extends Command, Consumer<Outbox<Command>> {}

  /** Is stored, and answered with its text if it has a {@code replyTo}. */
  record Note(String text, ActorRef<Object> replyTo) implements Command {}

  /** Is stored as its order, and answered. The entities "stashes" and "throws" do as named. */
  record Asked(Order order, ActorRef<Object> replyTo) implements Command {}

  /** Is noted, unless the test has the entities stash or throw. */
  record Outcome(String request, Object result) implements Command {}

  /** The ways in which entities take outcomes. */
  enum Mood {
    TAKES,
    STASHES,
    THROWS
  }

  record Attempt(int node, String request, String key, long millis) {}

  final List<Attempt> attempts = new ArrayList<>();
  Function<String, CompletableFuture<Object>> provider =
      request -> CompletableFuture.completedFuture("paid");
  Mood mood = Mood.TAKES;

  /** The commands that any handler has got. */
  int handled;

  private final StoreWorld world;
  private final Map<String, List<String>> notes = new HashMap<>();

  Payers(StoreWorld world) {
    this.world = world;
  }

  /** Has all nodes serve both calls, and start the type. */
  void start(CallPolicy policy) {
    IntStream.range(0, world.nodes().size()).forEach(node -> start(node, policy));
  }

  void start(int node, CallPolicy policy) {
    serve(node, policy);
    init(node);
  }

  void serve(int node, CallPolicy policy) {
    world.sharding(node).serve(CHARGE, (request, key) -> attempt(node, request, key), policy);
    world
        .sharding(node)
        .serve(MAIL, (request, key) -> attempt(node, request, key).thenApply(any -> null), policy);
  }

  void serveAsks(CallPolicy policy) {
    for (int node = 0; node < world.nodes().size(); node++) {
      world
          .sharding(node)
          .serveAsk(
              ASK,
              TYPE,
              id -> id,
              (String id, ActorRef<Object> replyTo) ->
                  new Asked(out -> out.call(CHARGE, id), replyTo),
              policy.giveUpAfter(Duration.ofHours(1)));
    }
  }

  /** Has all nodes serve all three calls, and start the type. */
  void startWithAsks(CallPolicy policy) {
    serveAsks(policy);
    start(policy);
  }

  void callOften(String id, DurableCall<String, ?> call, String request, int times) {
    String kind = call.name();
    order(
        id,
        out ->
            IntStream.range(0, times)
                .forEach(i -> out.call(DurableCall.of(kind, String.class, Object.class), request)));
  }

  ShardingAdmin admin() {
    return world.admin(world.nodes().size() - 1);
  }

  List<DeliveryName> namesOfStuck() {
    return stuck().stream().map(it -> new DeliveryName(it.persistenceId(), it.number())).toList();
  }

  private CompletableFuture<Object> attempt(int node, String request, String key) {
    attempts.add(new Attempt(node, request, key, world.timeOfDayMillis(world.nodes().get(node))));
    return provider.apply(request);
  }

  void init(int node) {
    init(
        node,
        effects()
            .onResult(
                CHARGE,
                Outcome::new,
                (request, failure) ->
                    new Outcome(request, failure.effect() + " " + failure.message())));
  }

  void init(int node, DurableEffects<Command, Command, String> effects) {
    world.sharding(node).init(Entity.of(TYPE, it -> new Payer(it.getEntityId())), effects);
    world.runAll();
  }

  /** Returns effects that await no outcome. */
  static DurableEffects<Command, Command, String> effects() {
    return DurableEffects.ofEvents(TYPE, Command.class, String.class)
        .on(Order.class, (state, order, out) -> order.accept(out));
  }

  void order(String id, Order order) {
    tell(id, order);
  }

  void charge(String id, String request) {
    order(id, out -> out.call(CHARGE, request));
  }

  /** Sends from the last node, which no test stops. */
  void tell(String id, Command command) {
    world.sharding(world.nodes().size() - 1).entityRefFor(TYPE, id).tell(command);
    world.runAll();
  }

  List<String> notesOf(String id) {
    return notes.computeIfAbsent(id, any -> new ArrayList<>());
  }

  List<Attempt> attemptsOf(String request) {
    return attempts.stream().filter(it -> it.request().equals(request)).toList();
  }

  /** Returns the number of timers and calls that wait. */
  long waiting() {
    return world.shardsAt(world.nodes().size() - 1).stream()
        .mapToLong(shard -> shard.link().deliveries().timers())
        .sum();
  }

  List<StoredDelivery> stuck() {
    return world.stuck(DeliveryFilter.ALL);
  }

  private final class Payer extends EventSourcedBehavior<Command, Command, String> {
    private final String id;

    private Payer(String id) {
      super(PersistenceId.of(TYPE.name(), id));
      this.id = id;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Command, Command, String> commandHandler() {
      return (state, command) -> onCommand(command);
    }

    private Effect<Command, String> onCommand(Command command) {
      handled++;
      if (command instanceof Outcome outcome) {
        return switch (mood) {
          case TAKES -> store(outcome.request() + ": " + outcome.result());
          case STASHES -> Effect().stash();
          case THROWS -> throw new IllegalStateException("as the test wishes");
        };
      } else if (command instanceof Asked asked) {
        return switch (id) {
          case "stashes" -> Effect().stash();
          case "throws" -> throw new IllegalStateException("as the test wishes");
          default -> Effect().persist(asked.order()).thenReply(asked.replyTo(), state -> "done");
        };
      } else if (command instanceof Note note && note.replyTo() != null) {
        return Effect()
            .persist(new Note(note.text(), null))
            .thenRun(() -> notesOf(id).add(note.text()))
            .thenReply(note.replyTo(), state -> note.text());
      }
      return command instanceof Note note ? store(note.text()) : Effect().persist(command);
    }

    private Effect<Command, String> store(String text) {
      return Effect()
          .persist(new Note(text, null))
          .thenRun(() -> notesOf(id).add(text))
          .thenUnstashAll();
    }

    @Override
    public EventHandler<String, Command> eventHandler() {
      return (state, event) -> state;
    }
  }
}
