package io.troupe.sharding.conformance;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** Short ways for a case to start typed entities that take any object. */
final class Entities {
  /** A timer of this delay fires when an idle shard has been idle for longer than a lease. */
  static final Duration AFTER_IDLING = Duration.ofSeconds(1);

  private Entities() {}

  /** Starts the run's type, and returns its entity "a". */
  static EntityRef<Object> start(Run run, Behavior<Object> behavior) {
    return start(run, context -> behavior, UnaryOperator.identity());
  }

  /** Does the same with a behavior for each entity, and further settings. */
  static EntityRef<Object> start(
      Run run,
      Function<EntityContext<Object>, Behavior<Object>> behavior,
      UnaryOperator<Entity<Object, ShardingEnvelope<Object>>> settings) {
    run.init(settings.apply(Entity.of(run.typeKey(Object.class), behavior::apply)));
    return named(run, "a");
  }

  static EntityRef<Object> named(Run run, String id) {
    return run.entity(run.typeKey(Object.class), id);
  }

  static void tell(EntityRef<Object> entity, Object... messages) {
    for (Object message : messages) {
      entity.tell(message);
    }
  }

  /** Returns the kind and message of all dead letters below the run's region, on any node. */
  static Observations deadLetters(Run run) {
    return deadLetters(run, "\\w+|(ShardingEnvelope|IncomingCommand)\\(.*");
  }

  /** Does the same for the messages whose text matches a regular expression. */
  static Observations deadLetters(Run run, String messages) {
    Observations letters = new Observations();
    run.onEachNode(system -> {
      ActorRef<AllDeadLetters> listener =
          system.systemActorOf(
              Behaviors.receiveMessage(letter -> note(letter, run, messages, letters)),
              "letters-" + run.typeName(),
              Props.empty());
      return Adapter.toClassic(system)
          .getEventStream()
          .subscribe(Adapter.toClassic(listener), AllDeadLetters.class);
    });
    return letters;
  }

  private static Behavior<AllDeadLetters> note(
      AllDeadLetters letter, Run run, String messages, Observations all) {
    if (letter.message() instanceof Dropped dropped) {
      return note(dropped, run, messages, all);
    }
    // A suppressed letter does not name its recipient, but the journal's name a persistence id.
    String text = letter.message().toString();
    boolean isOfRun =
        letter.recipient().path().toString().contains(run.typeName() + "/")
            || text.contains(run.typeName() + "|");
    return isOfRun && text.matches(messages)
        ? all.add(letter.getClass().getSimpleName() + " " + letter.message())
        : Behaviors.same();
  }
}
