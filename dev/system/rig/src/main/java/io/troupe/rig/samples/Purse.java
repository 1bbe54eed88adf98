package io.troupe.rig.samples;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.jspecify.annotations.Nullable;

/** An entity that does what its commands say. Its state lists its events. */
public final class Purse extends EventSourcedBehavior<Purse.Command, Purse.Event, List<String>> {
  public static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Purse");

  /** The commands that handlers have got, as {@code id:text}. */
  public static final Queue<String> HANDLED = new ConcurrentLinkedQueue<>();

  public enum How {
    PERSIST,
    PERSIST_THREE,
    REPLY_ONLY,
    REPLY_IN_THEN_RUN,
    NO_REPLY,
    WAIT_IF_CLOSED,
    THROW,
    THROW_IN_THEN_RUN,
    UNHANDLED
  }

  /** Has {@code text} persisted, with the {@code effects}. The reply is the state. */
  public record Command(
      How how, String text, List<Step> effects, @Nullable ActorRef<List<String>> replyTo)
      implements Serializable {
    public static Command of(String text, Step... effects) {
      return new Command(How.PERSIST, text, List.of(effects), null);
    }

    public Command with(How other) {
      return new Command(other, text, effects, replyTo);
    }

    public Command to(ActorRef<List<String>> asker) {
      return new Command(how, text, effects, asker);
    }

    /** Returns who waits for the reply. Only a command that was asked has an asker. */
    public ActorRef<List<String>> asker() {
      return Objects.requireNonNull(replyTo);
    }
  }

  public record Event(String text, List<Step> effects) implements Serializable {}

  public interface Step extends Serializable {
    void run(Outbox<Command> out);
  }

  private final String id;

  public Purse(PersistenceId id) {
    super(id);
    this.id = id.id().substring(id.id().indexOf('|') + 1);
  }

  public static DurableEffects<Command, Event, Object> effects(EntityTypeKey<Command> type) {
    return DurableEffects.ofEvents(type, Event.class, Object.class)
        .on(Event.class, (state, event, out) -> event.effects().forEach(step -> step.run(out)));
  }

  public static void init(ActorSystem<?> node) {
    ReplicatedSharding.get(node)
        .init(
            Entity.of(TYPE, it -> new Purse(PersistenceId.of(TYPE.name(), it.getEntityId()))),
            effects(TYPE));
  }

  @Override
  public List<String> emptyState() {
    return List.of();
  }

  @Override
  public CommandHandler<Command, Event, List<String>> commandHandler() {
    return this::onCommand;
  }

  private Effect<Event, List<String>> onCommand(List<String> state, Command command) {
    HANDLED.add(id + ":" + command.text());
    Event event = new Event(command.text(), command.effects());
    return switch (command.how()) {
      case PERSIST ->
          command.replyTo() == null
              ? Effect().persist(event).thenUnstashAll()
              : Effect().persist(event).thenReply(command.asker(), now -> now).thenUnstashAll();
      case PERSIST_THREE ->
          Effect().persist(Collections.nCopies(3, event)).thenReply(command.asker(), now -> now);
      case REPLY_ONLY -> Effect().reply(command.asker(), state);
      case REPLY_IN_THEN_RUN -> Effect().persist(event).thenRun(command.asker()::tell);
      case NO_REPLY -> Effect().none();
      case WAIT_IF_CLOSED ->
          state.contains("open") ? onCommand(state, command.with(How.PERSIST)) : Effect().stash();
      case THROW -> throw new IllegalStateException("as the test wishes");
      case THROW_IN_THEN_RUN ->
          Effect()
              .persist(event)
              .thenRun(() -> {
                throw new IllegalStateException("as the test wishes");
              })
              .thenReply(command.asker(), now -> now);
      case UNHANDLED -> Effect().unhandled();
    };
  }

  @Override
  public EventHandler<List<String>, Event> eventHandler() {
    return (state, event) -> Stream.concat(state.stream(), Stream.of(event.text())).toList();
  }

  @Override
  public Set<String> tagsFor(Event event) {
    return event.text().startsWith("tagged") ? Set.of("purses") : Set.of();
  }

  @Override
  public EventAdapter<Event, Object> eventAdapter() {
    return new EventAdapter<>() {
      @Override
      public Object toJournal(Event event) {
        return switch (event.text()) {
          case "adapter throws" -> throw new IllegalStateException("as the test wishes");
          case "no serializer" -> new Object();
          default -> event;
        };
      }

      @Override
      public String manifest(Event event) {
        return "";
      }

      @Override
      public EventSeq<Event> fromJournal(Object stored, String manifest) {
        return EventSeq.single((Event) stored);
      }
    };
  }
}
