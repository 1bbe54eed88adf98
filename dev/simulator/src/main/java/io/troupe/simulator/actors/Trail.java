package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/**
 * An entity whose state lists the numbers that it has drawn. An event is the whole next state, and
 * so shows on which state it was decided. All snapshots are kept.
 */
final class Trail {
  static final View<String> VIEW = View.of("trails", String.class);
  static final String EVENTS = "trail";
  static final String STATE = "track";

  /** The type whose snapshots are all wrong. */
  static final String SPOILED = "spoiled";

  private static final String DRAW = "extend";

  private Trail() {}

  static void init(ActorSystem<?> system, LongSupplier numbers) {
    for (String name : List.of(EVENTS, STATE, SPOILED)) {
      EntityTypeKey<String> type = EntityTypeKey.create(String.class, name);
      DurableEffects<String, Void, Object> effects = DurableEffects.none(type);
      ReplicatedSharding.get(system)
          .init(
              Entity.of(
                  type,
                  it -> {
                    PersistenceId id = PersistenceId.of(name, it.getEntityId());
                    return name.equals(STATE)
                        ? new WithState(id, numbers)
                        : new WithEvents(id, numbers);
                  }),
              name.equals(SPOILED)
                  ? effects
                  : effects.view(
                      VIEW, (state, rows) -> rows.put(ViewKey.of("all"), (String) state)));
    }
  }

  /** Has an entity draw a number, unless the message is lost. */
  static void extend(ActorSystem<?> system, String persistenceId) {
    tell(system, persistenceId, DRAW);
  }

  /** Does the same for a given number. The entity must have events. */
  static void extend(ActorSystem<?> system, String persistenceId, int number) {
    tell(system, persistenceId, Integer.toString(number));
  }

  private static void tell(ActorSystem<?> system, String persistenceId, String command) {
    ReplicatedSharding.get(system)
        .entityRefFor(
            EntityTypeKey.create(String.class, typeOf(persistenceId)),
            Ledger.entityIdOf(persistenceId))
        .tell(command);
  }

  static String typeOf(String persistenceId) {
    return persistenceId.substring(0, persistenceId.indexOf('|'));
  }

  static String stateBefore(String event) {
    return event.substring(0, event.lastIndexOf(' '));
  }

  private static final class WithEvents extends EventSourcedBehavior<String, String, String> {
    private final LongSupplier numbers;

    private WithEvents(PersistenceId id, LongSupplier numbers) {
      super(id);
      this.numbers = numbers;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) ->
          Effect().persist(state + " " + (command.equals(DRAW) ? numbers.getAsLong() : command));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> state + event.substring(stateBefore(event).length());
    }

    @Override
    public boolean shouldSnapshot(String state, String event, long sequenceNr) {
      return sequenceNr % 3 > 0;
    }

    @Override
    public SnapshotAdapter<String> snapshotAdapter() {
      return new SnapshotAdapter<>() {
        @Override
        public Object toJournal(String state) {
          return typeOf(persistenceId().id()).equals(SPOILED) ? "x" + state : state;
        }

        @Override
        public String fromJournal(Object stored) {
          return (String) stored;
        }
      };
    }
  }

  private static final class WithState extends DurableStateBehavior<String, String> {
    private final LongSupplier numbers;

    private WithState(PersistenceId id, LongSupplier numbers) {
      super(id);
      this.numbers = numbers;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, String>
        commandHandler() {
      return (state, command) -> Effect().persist(state + " " + numbers.getAsLong());
    }
  }
}
