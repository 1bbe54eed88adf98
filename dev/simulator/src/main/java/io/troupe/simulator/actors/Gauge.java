package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** An entity whose state is the last number that it has drawn, as events or as a durable state. */
final class Gauge {

  static final View<Long> FIRST = View.of("gauges", Long.class);
  static final View<Long> SECOND = FIRST.withVersion(2);

  private static final EntityTypeKey<String> EVENTS = EntityTypeKey.create(String.class, "events");
  private static final EntityTypeKey<String> STATE = EntityTypeKey.create(String.class, "state");

  /** The surroundings of the gauges in one process. */
  interface Place {
    /** Returns a number that is larger than all before it. */
    long next();

    void stored(String persistenceId, long number);
  }

  private Gauge() {}

  /**
   * Returns the keys of a state's rows: one that stays, one that changes, and sometimes a third.
   */
  static List<ViewKey> keysOf(long number) {
    return List.of(ViewKey.of("any"), ViewKey.of(number % 7), ViewKey.of("even", -number))
        .subList(0, number % 2 == 0 ? 3 : 2);
  }

  /** Turns a state into the value of its rows, and back. A row of the other version shows. */
  static long valueIn(View<Long> view, long number) {
    return view.equals(FIRST) ? number : -number;
  }

  /** Starts both types in a process, as a release that has these versions of the view. */
  static void init(ActorSystem<?> system, List<View<Long>> views, Place place) {
    for (EntityTypeKey<String> type : List.of(EVENTS, STATE)) {
      DurableEffects<String, Void, Object> effects = DurableEffects.none(type);
      for (View<Long> view : views) {
        effects =
            effects.view(
                view,
                (state, rows) ->
                    keysOf((Long) state)
                        .forEach(key -> rows.put(key, valueIn(view, (Long) state))));
      }
      ReplicatedSharding.get(system)
          .init(
              Entity.of(
                  type,
                  entity ->
                      create(type, PersistenceId.of(type.name(), entity.getEntityId()), place)),
              effects);
    }
  }

  /** Has an entity draw a number, unless the message is lost. */
  static void change(ActorSystem<?> system, String persistenceId) {
    ReplicatedSharding.get(system)
        .entityRefFor(
            hasEvents(persistenceId) ? EVENTS : STATE, TransferAccount.entityIdOf(persistenceId))
        .tell("change");
  }

  static boolean hasEvents(String persistenceId) {
    return persistenceId.startsWith(EVENTS.name());
  }

  private static Behavior<String> create(
      EntityTypeKey<String> type, PersistenceId id, Place place) {
    return type.equals(EVENTS) ? new WithEvents(id, place) : new WithState(id, place);
  }

  private static final class WithEvents extends EventSourcedBehavior<String, Long, Long> {
    private final Place place;

    private WithEvents(PersistenceId id, Place place) {
      super(id);
      this.place = place;
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<String, Long, Long> commandHandler() {
      return (state, command) ->
          Effect()
              .persist(place.next())
              .thenRun((Long after) -> place.stored(persistenceId().id(), after));
    }

    @Override
    public EventHandler<Long, Long> eventHandler() {
      return (state, number) -> number;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(3, 1).withDeleteEventsOnSnapshot();
    }
  }

  private static final class WithState extends DurableStateBehavior<String, Long> {
    private final Place place;

    private WithState(PersistenceId id, Place place) {
      super(id);
      this.place = place;
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, Long>
        commandHandler() {
      return (state, command) ->
          Effect()
              .persist(place.next())
              .thenRun((Long after) -> place.stored(persistenceId().id(), after));
    }
  }
}
