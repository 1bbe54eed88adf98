package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.simulator.actors.CallLine.Verb;
import io.troupe.simulator.actors.TransferAccount.Whim;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/**
 * An entity that makes calls as it is told, and keeps a book of {@link CallLine}s, as events or as
 * a durable state. It does nothing to recognise a repeat, so the book shows each command that has
 * taken effect twice. A {@link Booking} is the command of a durable ask, which only event sourced
 * entities get.
 */
final class CallingEntity {
  static final EntityTypeKey<Object> EVENTS = EntityTypeKey.create(Object.class, "events");
  static final EntityTypeKey<Object> STATE = EntityTypeKey.create(Object.class, "state");

  /** Has an entity show its book to its {@link Place}. */
  static final String SHOW = "show";

  private static final String UNSTASH = "unstash";

  /** The surroundings of the entities in one process. */
  interface Place {
    /** An entity is about to handle a command that begins with this line. */
    Whim begins(String id, CallLine line);

    /** Returns the lines to store for a command. Each new call or timer has a new number. */
    List<CallLine> decide(String id, List<CallLine> command);

    /** Returns a reply to the ask with this number, which differs from all others. */
    String reply(long number);

    /** An entity has learnt that its book is stored. */
    void stored(String id, String book);

    void show(String id, String book);
  }

  private enum Action {
    PERSIST,
    NONE,
    STASH,
    UNSTASH
  }

  private record Decision(Action action, String row) {}

  private final ActorContext<Object> context;
  private final EntityContext<Object> entity;
  private final PersistenceId id;
  private final Place place;

  private CallingEntity(ActorContext<Object> context, EntityContext<Object> entity, Place place) {
    this.context = context;
    this.entity = entity;
    this.id = PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId());
    this.place = place;
  }

  /** Starts both types in a process. */
  static void init(ActorSystem<?> system, Place place) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(EVENTS, entity -> create(entity, place)),
        withOutcomes(
            DurableEffects.ofEvents(EVENTS, String.class, String.class)
                .on(String.class, (book, row, out) -> follow(row, out))));
    sharding.init(
        Entity.of(STATE, entity -> create(entity, place)),
        withOutcomes(
            DurableEffects.ofState(STATE, String.class)
                .on(Object.class, (book, command, out) -> follow(lastRowOf(book), out))));
  }

  private static <E> DurableEffects<Object, E, String> withOutcomes(
      DurableEffects<Object, E, String> plain) {
    DurableEffects<Object, E, String> effects = plain;
    for (CallKind kind : List.of(CallKind.CHARGE, CallKind.RESERVE, CallKind.ASK, CallKind.READ)) {
      effects =
          effects.onResult(
              kind.call(),
              (request, result) -> outcome(Verb.RESULT, request, result),
              (request, failure) -> outcome(Verb.FAILURE, request, failure.effect().name()));
    }
    return effects;
  }

  private static String outcome(Verb verb, String request, String text) {
    return new CallLine(verb, CallKind.numberOf(request), "", text).toString();
  }

  private static Behavior<Object> create(EntityContext<Object> entity, Place place) {
    return Behaviors.setup(
        context -> {
          CallingEntity caller = new CallingEntity(context, entity, place);
          return entity.getEntityTypeKey().equals(EVENTS)
              ? new WithEvents(caller)
              : new WithState(caller);
        });
  }

  /** Sends a command, which may be lost. */
  static void tell(ActorSystem<?> system, String id, String command) {
    ReplicatedSharding.get(system)
        .entityRefFor(id.startsWith(EVENTS.name()) ? EVENTS : STATE, TransferAccount.entityIdOf(id))
        .tell(command);
  }

  private static String lastRowOf(String book) {
    return book.substring(book.lastIndexOf('\n', book.length() - 2) + 1);
  }

  private static void follow(String row, Outbox<Object> out) {
    for (CallLine line : CallLine.parse(row)) {
      switch (line.verb()) {
        case CALL -> call(line, out);
        case SCHEDULE ->
            out.schedule(
                line.name(),
                Duration.ofMillis(line.number() % 8 * 500),
                new CallLine(Verb.FIRED, line.number(), "", "").toString());
        case CANCEL -> out.cancel(line.name());
        case GIVE_UP -> out.giveUp(line.name());
        case RESULT, FAILURE, FIRED, ASKED -> {}
      }
    }
  }

  private static void call(CallLine line, Outbox<Object> out) {
    String request = CallKind.requestOf(line.number());
    if (line.name().isEmpty()) {
      out.call(CallKind.valueOf(line.text()).call(), request);
    } else {
      out.call(line.name(), CallKind.valueOf(line.text()).call(), request);
    }
  }

  private Decision decide(String book, Object message) {
    if (message.equals(SHOW)) {
      place.show(id.id(), book);
      return new Decision(Action.NONE, "");
    } else if (message.equals(UNSTASH)) {
      return new Decision(Action.UNSTASH, "");
    }
    return store(CallLine.parse((String) message));
  }

  private Decision decide(Booking ask, String reply) {
    return ask.kind() == Booking.Kind.READ
        ? new Decision(Action.NONE, "")
        : store(List.of(new CallLine(Verb.ASKED, ask.number(), "", reply)));
  }

  /** Returns whether the reply to an ask is sent by {@code thenRun}, too late to be stored. */
  static boolean repliesLate(long number) {
    return number % 3 == 1;
  }

  private void stored(String book) {
    place.stored(id.id(), book);
  }

  /** Some commands stay in the stash for longer than the first delivery of an outcome lasts. */
  private Decision store(List<CallLine> command) {
    switch (place.begins(id.id(), command.get(0))) {
      case STASH -> {
        Duration time = Duration.ofMillis(command.get(0).number() % 3 == 0 ? 3_000 : 300);
        context.scheduleOnce(time, context.getSelf(), UNSTASH);
        return new Decision(Action.STASH, "");
      }
      case THROW -> throw new IllegalStateException("the simulated entity fails");
      case PASSIVATE -> entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
      case NONE -> {}
    }
    return new Decision(Action.PERSIST, CallLine.rowOf(place.decide(id.id(), command)) + "\n");
  }

  private static final class WithEvents extends EventSourcedBehavior<Object, String, String> {
    private final CallingEntity caller;

    private WithEvents(CallingEntity caller) {
      super(caller.id);
      this.caller = caller;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Object, String, String> commandHandler() {
      return (book, message) ->
          message instanceof Booking.Asked asked
              ? answer(asked)
              : effectOf(caller.decide(book, message));
    }

    private Effect<String, String> answer(Booking.Asked asked) {
      String reply = caller.place.reply(asked.booking().number());
      Decision decision = caller.decide(asked.booking(), reply);
      if (decision.action() == Action.STASH) {
        return effectOf(decision);
      }
      var effect =
          decision.action() == Action.PERSIST ? Effect().persist(decision.row()) : Effect().none();
      return repliesLate(asked.booking().number())
          ? effect.thenRun(() -> asked.replyTo().tell(reply))
          : effect.thenReply(asked.replyTo(), book -> reply);
    }

    private Effect<String, String> effectOf(Decision decision) {
      return switch (decision.action()) {
        case PERSIST -> Effect().persist(decision.row()).thenRun(caller::stored);
        case NONE -> Effect().none();
        case STASH -> Effect().stash();
        case UNSTASH -> Effect().none().thenUnstashAll();
      };
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }
  }

  private static final class WithState extends DurableStateBehavior<Object, String> {
    private final CallingEntity caller;

    private WithState(CallingEntity caller) {
      super(caller.id);
      this.caller = caller;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Object, String>
        commandHandler() {
      return (book, message) -> {
        Decision decision = caller.decide(book, message);
        return switch (decision.action()) {
          case PERSIST -> Effect().persist(book + decision.row()).thenRun(caller::stored);
          case NONE -> Effect().none();
          case STASH -> Effect().stash();
          case UNSTASH -> Effect().none().thenUnstashAll();
        };
      };
    }
  }
}
