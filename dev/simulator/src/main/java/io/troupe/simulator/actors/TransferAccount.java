package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.simulator.actors.Booking.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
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
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.jspecify.annotations.Nullable;

/**
 * An account that keeps a {@link Book}, as events or as a durable state. It does nothing to
 * recognise a repeat, so the book shows each command that has taken effect twice.
 */
final class TransferAccount {
  private static final EntityTypeKey<Object> EVENTS = EntityTypeKey.create(Object.class, "events");
  private static final EntityTypeKey<Object> STATE = EntityTypeKey.create(Object.class, "state");

  /** The persistence ids of all accounts. */
  static final List<String> ALL = List.of("events|a", "events|b", "events|c", "state|d", "state|e");

  /** Begins the reply to a request that has taken effect. The number of its line follows. */
  static final String BOOKED = "booked ";

  private static final int EVENTS_PER_SNAPSHOT = 15;
  private static final Duration IN_STASH = Duration.ofMillis(300);

  /** The ways in which an account may disturb a command. */
  enum Whim {
    NONE,
    STASH,
    PASSIVATE,
    THROW
  }

  /** The surroundings of the accounts in one process. */
  interface Place {
    long timeOfDayMillis();

    /** An account is about to handle a request, a send or a timer's command. */
    Whim begins(String account, Book book, Booking command);

    /** An account has learnt that a line is stored. */
    void stored(String account, Booking line);

    /** Returns a number that makes a reply differ from all others. */
    long nextReply();
  }

  private enum Action {
    PERSIST,
    NONE,
    STASH,
    UNSTASH
  }

  private record Decision(
      Action action, Booking line, @Nullable ActorRef<String> replyTo, String reply) {}

  private final ActorContext<Object> context;
  private final EntityContext<Object> entity;
  private final PersistenceId id;
  private final Place place;

  private TransferAccount(ActorContext<Object> context, EntityContext<Object> entity, Place place) {
    this.context = context;
    this.entity = entity;
    this.id = PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId());
    this.place = place;
  }

  /** Starts both types of account in a process. */
  static void init(ActorSystem<?> system, Place place) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(EVENTS, entity -> create(entity, place)),
        DurableEffects.ofEvents(EVENTS, Booking.class, Book.class)
            .on(Booking.class, (book, line, out) -> follow(EVENTS, book, out)));
    sharding.init(
        Entity.of(STATE, entity -> create(entity, place)),
        DurableEffects.ofState(STATE, Book.class)
            .on(Object.class, (book, command, out) -> follow(STATE, book, out)));
  }

  private static Behavior<Object> create(EntityContext<Object> entity, Place place) {
    return Behaviors.setup(
        context -> {
          TransferAccount account = new TransferAccount(context, entity, place);
          return entity.getEntityTypeKey().equals(EVENTS)
              ? new WithEvents(account)
              : new WithState(account);
        });
  }

  static EntityTypeKey<Object> typeOf(String account) {
    return account.startsWith(EVENTS.name()) ? EVENTS : STATE;
  }

  static String entityIdOf(String account) {
    return account.substring(account.indexOf('|') + 1);
  }

  private static void follow(EntityTypeKey<Object> type, Book book, Outbox<Object> out) {
    Booking line = book.last();
    String timer = "transfer " + line.transfer();
    for (Booking send : book.sendsOfLast(type.name() + "|" + out.entityId())) {
      out.send(typeOf(line.peer()), entityIdOf(line.peer()), send);
    }
    if (line.kind().setsTimer()) {
      out.scheduleAt(
          timer, Instant.ofEpochMilli(line.millis()), book.timerOf(line.transfer()).orElseThrow());
    } else if (line.kind() == Kind.ACCEPT) {
      out.cancel(timer);
    }
  }

  private Decision decide(Book book, Object message) {
    Booking command = message instanceof Booking.Asked asked ? asked.booking() : (Booking) message;
    ActorRef<String> replyTo = message instanceof Booking.Asked asked ? asked.replyTo() : null;
    if (command.kind() == Kind.READ) {
      return new Decision(Action.NONE, command, replyTo, book.toString());
    } else if (command.kind() == Kind.UNSTASH) {
      return new Decision(Action.UNSTASH, command, null, "");
    }
    switch (place.begins(id.id(), book, command)) {
      case STASH -> {
        context.scheduleOnce(IN_STASH, context.getSelf(), Booking.plain(Kind.UNSTASH));
        return new Decision(Action.STASH, command, null, "");
      }
      case THROW -> throw new IllegalStateException("the simulated account fails");
      case PASSIVATE -> entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
      case NONE -> {}
    }
    if (book.refuses(command)) {
      return new Decision(Action.NONE, command, replyTo, "refused " + place.nextReply());
    }
    Booking line =
        command.kind().setsTimer()
            ? command.withMillis(place.timeOfDayMillis() + command.millis())
            : command;
    String reply = BOOKED + book.lines().size() + " " + place.nextReply();
    return new Decision(Action.PERSIST, line, replyTo, reply);
  }

  private void stored(Book after) {
    place.stored(id.id(), after.last());
  }

  private static final class WithEvents extends EventSourcedBehavior<Object, Booking, Book> {
    private final TransferAccount account;

    private WithEvents(TransferAccount account) {
      super(account.id);
      this.account = account;
    }

    @Override
    public Book emptyState() {
      return Book.EMPTY;
    }

    @Override
    public CommandHandler<Object, Booking, Book> commandHandler() {
      return (book, message) -> {
        Decision decision = account.decide(book, message);
        if (decision.action() == Action.STASH) {
          return Effect().stash();
        } else if (decision.action() == Action.UNSTASH) {
          return Effect().none().thenUnstashAll();
        }
        var effect =
            decision.action() == Action.PERSIST
                ? Effect().persist(decision.line()).thenRun(account::stored)
                : Effect().none();
        ActorRef<String> replyTo = decision.replyTo();
        return replyTo == null ? effect : effect.thenReply(replyTo, after -> decision.reply());
      };
    }

    @Override
    public EventHandler<Book, Booking> eventHandler() {
      return Book::with;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
    }
  }

  private static final class WithState extends DurableStateBehavior<Object, Book> {
    private final TransferAccount account;

    private WithState(TransferAccount account) {
      super(account.id);
      this.account = account;
    }

    @Override
    public Book emptyState() {
      return Book.EMPTY;
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Object, Book>
        commandHandler() {
      return (book, message) -> {
        Decision decision = account.decide(book, message);
        if (decision.action() == Action.STASH) {
          return Effect().stash();
        } else if (decision.action() == Action.UNSTASH) {
          return Effect().none().thenUnstashAll();
        }
        var effect =
            decision.action() == Action.PERSIST
                ? Effect().persist(book.with(decision.line())).thenRun(account::stored)
                : Effect().none();
        ActorRef<String> replyTo = decision.replyTo();
        return replyTo == null ? effect : effect.thenReply(replyTo, after -> decision.reply());
      };
    }
  }
}
