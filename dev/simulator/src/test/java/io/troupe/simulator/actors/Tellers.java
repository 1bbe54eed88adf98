package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.Status;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Entities that answer, fail or put work off, as their commands say. */
@SuppressWarnings("serial") // references and exceptions can be serialized
final class Tellers {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Teller");

  /** The entity with this id restarts after a pause, and all others stop when they fail. */
  static final String SUPERVISED = "supervised";

  static final String SETTINGS =
      "troupe.sharding.entities.overdue-after = 5s\n" + StoreSteps.JAVA_SERIALIZATION;
  static final Duration LONGEST_BACKOFF = Duration.ofSeconds(2);

  sealed interface Command extends Serializable {}

  /** Is stored, and answered with its text if it has a {@code replyTo}. */
  record Note(String text, ActorRef<Object> replyTo) implements Command {}

  /** Is stashed until a note says "open". */
  record Gated() implements Command {}

  /** Throws until the test has mended the cause. */
  record Poison(String text) implements Command {}

  record Send(String to, Command command) implements Command {}

  record Schedule(Duration delay, Command command) implements Command {}

  /** Persists nothing, and gives the entity another command. Throws afterwards if asked to. */
  record PutOff(Command command, boolean thenThrows) implements Command {}

  /** Is answered with a failure, as by Pekko's {@code pipe}. */
  record PassOn(Throwable failure, ActorRef<Object> replyTo) implements Command {}

  /** Is never answered. */
  record Ignore(ActorRef<Object> replyTo) implements Command {}

  private final Map<String, List<String>> notes = new HashMap<>();
  private final List<String> thrown = new ArrayList<>();
  private boolean isMended;

  /** Returns the region. */
  ActorRef<ShardingEnvelope<Command>> init(ActorSystem<?> system) {
    return ReplicatedSharding.get(system)
        .init(
            Entity.of(TYPE, it -> create(it.getEntityId())),
            DurableEffects.ofEvents(TYPE, Command.class, Object.class)
                .on(Command.class, (state, event, out) -> follow(event, out)));
  }

  private Behavior<Command> create(String id) {
    Behavior<Command> teller = Behaviors.setup(context -> new Teller(context, id));
    return id.equals(SUPERVISED)
        ? Behaviors.supervise(teller)
            .onFailure(
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), LONGEST_BACKOFF, 0))
        : teller;
  }

  private static void follow(Command event, Outbox<Command> out) {
    if (event instanceof Send send) {
      out.send(TYPE, send.to(), send.command());
    } else if (event instanceof Schedule timer) {
      out.schedule("timer", timer.delay(), timer.command());
    }
  }

  /** Returns the texts that an entity has stored. */
  List<String> notesOf(String id) {
    return notes.computeIfAbsent(id, any -> new ArrayList<>());
  }

  /** Returns the text of a poison for each time that it has thrown. */
  List<String> thrown() {
    return thrown;
  }

  void mend() {
    isMended = true;
  }

  private final class Teller extends EventSourcedBehavior<Command, Command, String> {
    private final ActorContext<Command> context;
    private final String id;

    private Teller(ActorContext<Command> context, String id) {
      super(PersistenceId.of(TYPE.name(), id));
      this.context = context;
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
      if (command instanceof Note note) {
        return store(note);
      } else if (command instanceof Gated) {
        return notesOf(id).contains("open") ? store(new Note("gated", null)) : Effect().stash();
      } else if (command instanceof Poison poison) {
        if (!isMended) {
          thrown.add(poison.text());
          throw new IllegalStateException(poison.text());
        }
        return store(new Note(poison.text(), null));
      } else if (command instanceof PutOff later) {
        context.getSelf().tell(later.command());
        if (later.thenThrows()) {
          throw new IllegalStateException("as the test wishes");
        }
        return Effect().none();
      } else if (command instanceof PassOn passed) {
        passed.replyTo().tell(new Status.Failure(passed.failure()));
        return Effect().none();
      }
      return command instanceof Ignore ? Effect().none() : Effect().persist(command);
    }

    private Effect<Command, String> store(Note note) {
      return Effect()
          .persist(new Note(note.text(), null))
          .thenRun(() -> {
            notesOf(id).add(note.text());
            if (note.replyTo() != null) {
              note.replyTo().tell(note.text());
            }
          })
          .thenUnstashAll();
    }

    @Override
    public EventHandler<String, Command> eventHandler() {
      return (state, event) -> state;
    }
  }
}
