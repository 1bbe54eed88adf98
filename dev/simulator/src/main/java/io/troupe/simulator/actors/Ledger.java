package io.troupe.simulator.actors;

import io.troupe.simulator.actors.Chapter.Decision;
import io.troupe.simulator.actors.Chapter.Whim;
import io.troupe.simulator.actors.EventHistory.Event;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.jspecify.annotations.Nullable;

/**
 * The entity that has keys, sends, timers, calls and views at once, as events or as a durable
 * state. Its state is a book with a row for each write: the write's sequence number, a number of
 * its own, the name of a {@link Chapter}, and that chapter's line. It does nothing to recognise a
 * repeat, so the book shows each command that has taken effect twice.
 */
final class Ledger {
  static final EntityTypeKey<Object> EVENTS = EntityTypeKey.create(Object.class, "events");
  static final EntityTypeKey<Object> STATE = EntityTypeKey.create(Object.class, "state");
  static final Booking READ = Booking.plain(Booking.Kind.READ);
  private static final Booking UNSTASH = Booking.plain(Booking.Kind.UNSTASH);

  /** The effect of a command. The row is empty if nothing is stored. */
  private record Step(
      String row, Runnable then, @Nullable ActorRef<String> replyTo, String reply) {}

  private final StoreSimulation world;
  private final Boot boot;
  private final ActorContext<Object> context;
  private final EntityContext<Object> entity;
  private final String id;
  private final EventHistory history;
  private final long storedAtStart;

  Ledger(
      StoreSimulation world,
      Boot boot,
      ActorContext<Object> context,
      EntityContext<Object> entity) {
    this.world = world;
    this.boot = boot;
    this.context = context;
    this.entity = entity;
    this.id = entity.getEntityTypeKey().name() + "|" + entity.getEntityId();
    this.history = world.model().of(id);
    this.storedAtStart = history.highest();
  }

  Behavior<Object> behavior() {
    return isState(id) ? new WithState() : new WithEvents();
  }

  static boolean isState(String id) {
    return id.startsWith("state|");
  }

  static EntityTypeKey<Object> typeOf(String id) {
    return isState(id) ? STATE : EVENTS;
  }

  static String entityIdOf(String id) {
    return id.substring(id.indexOf('|') + 1);
  }

  static EntityRef<Object> at(NodeProcess process, String id) {
    return process.sharding().entityRefFor(typeOf(id), entityIdOf(id));
  }

  static String lastRowOf(String book) {
    return book.substring(book.lastIndexOf('\n') + 1);
  }

  static long sequenceNrOf(String row) {
    return row.isEmpty() ? 0 : Long.parseLong(row.split(" ", 2)[0]);
  }

  static List<String> linesOf(String book, String chapter) {
    return book.lines()
        .map(row -> row.split(" ", 4))
        .filter(it -> it[2].equals(chapter))
        .map(it -> it[3])
        .toList();
  }

  private static String with(String book, String row) {
    return book.isEmpty() ? row : book + "\n" + row;
  }

  /** Returns nothing if the command is stashed. */
  private Optional<Step> decide(String book, long sequenceNr, Object message) {
    Object command = message instanceof Booking.Asked asked ? asked.booking() : message;
    ActorRef<String> replyTo = message instanceof Booking.Asked asked ? asked.replyTo() : null;
    world.takesMessage(boot, context.getSelf());
    if (!boot.isOver()) {
      history.recovered(
          0,
          book.lines().map(it -> Event.of(sequenceNrOf(it), it)).toList(),
          sequenceNr,
          storedAtStart);
    }
    if (boot.isOver() || command.equals(READ)) {
      return Optional.of(new Step("", () -> {}, replyTo, book));
    }
    Chapter chapter =
        boot.chapters().stream().filter(it -> it.takes(command)).findFirst().orElseThrow();
    List<String> lines = linesOf(book, chapter.name());
    Whim whim = chapter.begins(id, lines, command);
    world.trace().record(boot.node().value(), id + " " + whim, command + " at " + sequenceNr);
    switch (whim) {
      case STASH -> {
        context.scheduleOnce(world.ledgers().drawTimeInStash(), context.getSelf(), UNSTASH);
        return Optional.empty();
      }
      case THROW -> throw new IllegalStateException("the simulated entity fails");
      case PASSIVATE -> entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
      case NONE -> {}
    }
    Decision decision = chapter.decide(id, lines, command);
    String row =
        decision.line().isEmpty()
            ? ""
            : (sequenceNr + 1)
                + " "
                + world.nextId()
                + " "
                + chapter.name()
                + " "
                + decision.line();
    if (!row.isEmpty()) {
      history.attempted(Event.of(sequenceNr + 1, row));
      history.deleting(isState(id) ? 0 : sequenceNr + 1 - world.ledgers().eventsPerSnapshot());
    }
    Runnable then =
        () -> {
          if (replyTo != null && decision.repliesLate()) {
            replyTo.tell(decision.reply());
          }
          if (!row.isEmpty() && !boot.isOver()) {
            history.stored(Event.of(sequenceNr + 1, row));
            chapter.stored(id, linesOf(with(book, row), chapter.name()));
            world.ledgers().mayThrowAfterWrite(whim);
          }
        };
    return Optional.of(
        new Step(row, then, decision.repliesLate() ? null : replyTo, decision.reply()));
  }

  private final class WithEvents extends EventSourcedBehavior<Object, String, String> {
    private WithEvents() {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Object, String, String> commandHandler() {
      return (book, message) -> {
        if (message.equals(UNSTASH)) {
          return Effect().none().thenUnstashAll();
        }
        Step step = decide(book, lastSequenceNumber(context), message).orElse(null);
        if (step == null) {
          return Effect().stash();
        }
        var effect =
            (step.row.isEmpty() ? Effect().none() : Effect().persist(step.row))
                .thenRun(() -> step.then.run());
        return step.replyTo == null ? effect : effect.thenReply(step.replyTo, after -> step.reply);
      };
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return Ledger::with;
    }

    @Override
    public Set<String> tagsFor(String row) {
      return Set.of(Model.TAG);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(world.ledgers().eventsPerSnapshot(), 1)
          .withDeleteEventsOnSnapshot();
    }
  }

  private final class WithState extends DurableStateBehavior<Object, String> {
    private WithState() {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Object, String>
        commandHandler() {
      return (book, message) -> {
        if (message.equals(UNSTASH)) {
          return Effect().none().thenUnstashAll();
        }
        Step step = decide(book, sequenceNrOf(lastRowOf(book)), message).orElse(null);
        if (step == null) {
          return Effect().stash();
        }
        var effect =
            (step.row.isEmpty() ? Effect().none() : Effect().persist(with(book, step.row)))
                .thenRun(() -> step.then.run());
        return step.replyTo == null ? effect : effect.thenReply(step.replyTo, after -> step.reply);
      };
    }

    @Override
    public String tag() {
      return Model.TAG;
    }
  }
}
