package io.troupe.sharding.history;

import io.troupe.sharding.history.Message.Answer;
import io.troupe.sharding.history.Message.Cas;
import io.troupe.sharding.history.Message.Changed;
import io.troupe.sharding.history.Message.Command;
import io.troupe.sharding.history.Message.Get;
import io.troupe.sharding.history.Message.Held;
import io.troupe.sharding.history.Message.Put;
import io.troupe.sharding.history.Message.Stop;
import io.troupe.sharding.history.Message.Turn;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SnapshotCountRetentionCriteria;

/**
 * One value: a plain event-sourced entity, which answers from memory what changes nothing. Before
 * it stops it does all that it was asked to: also what it should not, as another has taken over.
 */
final class RegisterEntity extends EventSourcedBehavior<Command, Changed, Held> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Register");
  private static final int EVENTS_PER_SNAPSHOT = 10;

  private static final Duration BETWEEN_TURNS = Duration.ofMillis(200);

  private final String node;
  private final Runnable beginsTurn;

  private RegisterEntity(PersistenceId id, String node, Runnable beginsTurn) {
    super(id);
    this.node = node;
    this.beginsTurn = beginsTurn;
  }

  /** Returns the type as it is started on {@code node}. */
  static Entity<Command, ?> on(String node, Turns turns) {
    return Entity.of(TYPE, context -> create(context.getEntityId(), node, turns))
        .withStopMessage(new Stop());
  }

  private static Behavior<Command> create(String entity, String node, Turns turns) {
    String actor = UUID.randomUUID().toString();
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Turn(), BETWEEN_TURNS);
          PersistenceId id = PersistenceId.of(TYPE.name(), entity);
          return new RegisterEntity(id, node, () -> turns.begins(entity, actor));
        });
  }

  /** One entity in five deletes no events, so that a projection must see them all. */
  static boolean keepsEvents(String entity) {
    return entity.endsWith("0") || entity.endsWith("5");
  }

  @Override
  public Held emptyState() {
    return new Held(Optional.empty(), 0);
  }

  @Override
  public CommandHandler<Command, Changed, Held> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Get.class, (held, get) -> answer(get.replyTo(), true))
        .onCommand(Put.class, (held, put) -> change(put.value(), put.replyTo()))
        .onCommand(Turn.class, (held, turn) -> Effect().none().thenRun(beginsTurn::run))
        .onCommand(Stop.class, (held, stop) -> Effect().stop())
        .onCommand(
            Cas.class,
            (held, cas) ->
                held.value().equals(Optional.of(cas.expected()))
                    ? change(cas.update(), cas.replyTo())
                    : answer(cas.replyTo(), false))
        .build();
  }

  private Effect<Changed, Held> answer(ActorRef<Answer> replyTo, boolean isDone) {
    return Effect().none().thenReply(replyTo, held -> new Answer(held, isDone, node));
  }

  private Effect<Changed, Held> change(String value, ActorRef<Answer> replyTo) {
    return Effect()
        .persist(new Changed(value))
        .thenReply(replyTo, held -> new Answer(held, true, node));
  }

  @Override
  public EventHandler<Held, Changed> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(
            Changed.class,
            (held, changed) -> new Held(Optional.of(changed.value()), held.version() + 1))
        .build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    SnapshotCountRetentionCriteria snapshots =
        RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 2);
    return keepsEvents(persistenceId().entityId())
        ? snapshots
        : snapshots.withDeleteEventsOnSnapshot();
  }
}
