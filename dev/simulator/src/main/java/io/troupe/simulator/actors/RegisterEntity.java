package io.troupe.simulator.actors;

import io.troupe.simulator.group.Registers;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * One of the {@link Registers} as a persistent entity. It takes requests as texts, {@code
 * write/NUMBER/CLIENT} and {@code read/NUMBER/CLIENT}, and answers with what it held before.
 */
final class RegisterEntity extends EventSourcedBehavior<String, Long, Long> {
  static final EntityTypeKey<String> KEY = EntityTypeKey.create(String.class, "register");

  private static final int EVENTS_PER_SNAPSHOT = 7;

  /** After so many requests it leaves the memory, and comes back with the next one. */
  private static final int REQUESTS_BEFORE_STOP = 40;

  /** The surroundings of an entity on its node. */
  interface Place {
    /** The entity begins to handle a request, and holds this. */
    void begins(String request, long before);

    void answer(String client, String request, long before);
  }

  private final ActorContext<String> context;
  private final EntityContext<String> entity;
  private final Place place;
  private int requests;

  private RegisterEntity(ActorContext<String> context, EntityContext<String> entity, Place place) {
    super(PersistenceId.of(KEY.name(), entity.getEntityId()));
    this.context = context;
    this.entity = entity;
    this.place = place;
  }

  static Behavior<String> create(EntityContext<String> entity, Place place) {
    return Behaviors.setup(
        (ActorContext<String> context) -> new RegisterEntity(context, entity, place));
  }

  @Override
  public Long emptyState() {
    return Registers.EMPTY;
  }

  @Override
  public CommandHandler<String, Long, Long> commandHandler() {
    return (before, request) -> {
      place.begins(request, before);
      if (++requests == REQUESTS_BEFORE_STOP) {
        entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
      }
      String[] parts = request.split("/", -1);
      return parts[0].equals("write")
          ? Effect()
              .persist(Long.valueOf(parts[1]))
              .thenRun(after -> place.answer(parts[2], parts[1], before))
          : Effect().none().thenRun(same -> place.answer(parts[2], parts[1], before));
    };
  }

  @Override
  public EventHandler<Long, Long> eventHandler() {
    return (before, written) -> written;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
  }
}
