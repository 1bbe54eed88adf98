package io.troupe.sharding.clock;

import io.troupe.actors.Troupe;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import java.io.Serializable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that makes the sends and timers that it is told to, and counts its entries. */
final class Diary extends EventSourcedBehavior<Diary.Command, Diary.Entry, Diary.State> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Diary");
  static final String TAG = "entries";
  static final DurableEffects<Command, Entry, State> EFFECTS =
      DurableEffects.ofEvents(TYPE, Entry.class, State.class)
          .on(
              Entry.class,
              (state, entry, out) -> {
                if (entry.what() instanceof Later later) {
                  out.schedule("later", later.delay(), later.command());
                } else if (entry.what() instanceof Every every) {
                  out.schedule("again", every.delay(), every);
                } else if (entry.what() instanceof Send send) {
                  out.send(
                      EntityTypeKey.create(Command.class, send.type()), send.id(), send.what());
                }
              });

  sealed interface Command extends Serializable {}

  /** Does a command, and replies with the state after it. */
  record Ask(Command command, ActorRef<State> replyTo) implements Command {}

  record Read() implements Command {}

  record Note() implements Command {}

  record Later(Duration delay, Command command) implements Command {}

  record Every(Duration delay) implements Command {}

  record Send(String type, String id, Command what) implements Command {}

  record FailBefore(Instant time) implements Command {}

  /** Is stashed until the diary has so many entries. */
  record After(int entries) implements Command {}

  record Entry(Command what, Instant time) implements Serializable {}

  record State(int entries, Instant last) implements Serializable {}

  private final Clock clock;
  private final List<Instant> failures;

  private Diary(String id, Clock clock, List<Instant> failures) {
    super(PersistenceId.of(TYPE.name(), id));
    this.clock = clock;
    this.failures = failures;
  }

  /** Starts the type, whose entities note the time of each failure. */
  static void init(
      ActorSystem<?> system,
      DurableEffects<Command, Entry, State> effects,
      List<Instant> failures) {
    Clock clock = Troupe.get(system).clock();
    ReplicatedSharding.get(system)
        .init(Entity.of(TYPE, it -> new Diary(it.getEntityId(), clock, failures)), effects);
  }

  @Override
  public State emptyState() {
    return new State(0, Instant.EPOCH);
  }

  @Override
  public CommandHandler<Command, Entry, State> commandHandler() {
    return this::onCommand;
  }

  private Effect<Entry, State> onCommand(State state, Command command) {
    if (command instanceof Ask ask) {
      if (ask.command() instanceof After after && state.entries() < after.entries()) {
        return Effect().stash();
      }
      return ask.command() instanceof Read
          ? Effect().reply(ask.replyTo(), state)
          : Effect()
              .persist(new Entry(ask.command(), clock.instant()))
              .thenReply(ask.replyTo(), it -> it);
    } else if (command instanceof FailBefore fail && clock.instant().isBefore(fail.time())) {
      failures.add(clock.instant());
      throw new IllegalStateException("planted");
    } else if (command instanceof After after && state.entries() < after.entries()) {
      return Effect().stash();
    }
    return Effect().persist(new Entry(command, clock.instant())).thenUnstashAll();
  }

  @Override
  public EventHandler<State, Entry> eventHandler() {
    return (state, entry) -> new State(state.entries() + 1, entry.time());
  }

  @Override
  public Set<String> tagsFor(Entry entry) {
    return Set.of(TAG);
  }
}
