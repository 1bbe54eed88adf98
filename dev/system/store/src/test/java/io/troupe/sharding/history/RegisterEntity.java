package io.troupe.sharding.history;

import io.troupe.rig.samples.EventScript;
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
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SnapshotCountRetentionCriteria;

/**
 * One value: a plain event-sourced entity, which answers from memory what changes nothing. Before
 * it stops it does all that it was asked to: also what it should not, as another has taken over.
 */
final class RegisterEntity {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Register");
  private static final int EVENTS_PER_SNAPSHOT = 10;

  private static final Duration BETWEEN_TURNS = Duration.ofMillis(200);

  private final String node;
  private final Runnable beginsTurn;

  private RegisterEntity(String node, Runnable beginsTurn) {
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
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Turn(), BETWEEN_TURNS);
      RegisterEntity register = new RegisterEntity(node, () -> turns.begins(entity, actor));
      return EventScript.<Command, Changed, Held>from(new Held(Optional.empty(), 0))
          .onCommand(register::onCommand)
          .onEvent((held, changed) -> new Held(Optional.of(changed.value()), held.version() + 1))
          .retention(retentionOf(entity))
          .storedAs(PersistenceId.of(TYPE.name(), entity));
    });
  }

  /** One entity in five deletes no events, so that a projection must see them all. */
  static boolean keepsEvents(String entity) {
    return entity.endsWith("0") || entity.endsWith("5");
  }

  private static RetentionCriteria retentionOf(String entity) {
    SnapshotCountRetentionCriteria snapshots =
        RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 2);
    return keepsEvents(entity) ? snapshots : snapshots.withDeleteEventsOnSnapshot();
  }

  private Effect<Changed, Held> onCommand(
      EffectFactories<Changed, Held> effect, Held held, Command command) {
    if (command instanceof Get get) {
      return effect.reply(get.replyTo(), new Answer(held, true, node));
    } else if (command instanceof Put put) {
      return change(effect, put.value(), put.replyTo());
    } else if (command instanceof Cas cas) {
      return held.value().equals(Optional.of(cas.expected()))
          ? change(effect, cas.update(), cas.replyTo())
          : effect.reply(cas.replyTo(), new Answer(held, false, node));
    } else if (command instanceof Turn) {
      return effect.none().thenRun(beginsTurn::run);
    } else if (command instanceof Stop) {
      return effect.stop();
    }
    throw new IllegalArgumentException("no command of a register: " + command);
  }

  private Effect<Changed, Held> change(
      EffectFactories<Changed, Held> effect, String value, ActorRef<Answer> replyTo) {
    return effect
        .persist(new Changed(value))
        .thenReply(replyTo, held -> new Answer(held, true, node));
  }
}
