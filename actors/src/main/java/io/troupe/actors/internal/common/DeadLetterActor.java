package io.troupe.actors.internal.common;

import java.util.regex.Pattern;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.UnhandledMessage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.event.EventStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers those who wait for a message that reached nobody, because the replica, the machine or the
 * proposer that it was for had stopped. One for all groups of a node: each of many would be told of
 * the letters of all others.
 *
 * <p>It also logs each message of Troupe's own that an actor does not handle, which is a defect.
 * Pekko drops such messages in silence.
 */
public final class DeadLetterActor {
  private static final Logger LOG = LoggerFactory.getLogger(DeadLetterActor.class);

  /**
   * Not those of the demo's entities: a persistent actor that is stopping handles no command. Nor
   * the envelope of a command with a key, a send or a timer, which an entity may leave unhandled.
   */
  private static final Pattern OWN_MESSAGE =
      Pattern.compile("io\\.troupe\\.(actors|protocols|sharding)\\.(?!.*\\.once\\.KeyedEnvelope$)");

  private DeadLetterActor() {}

  /**
   * Listens to the dead letters of an ActorSystem.
   *
   * @param path of the actors that belong to Troupe
   */
  public static Behavior<AllDeadLetters> create(String path) {
    return Behaviors.setup(context -> {
      // The typed event stream is an actor on the default dispatcher, which may be blocked.
      EventStream events = Adapter.toClassic(context.getSystem()).getEventStream();
      events.subscribe(Adapter.toClassic(context.getSelf()), DeadLetter.class);
      events.subscribe(Adapter.toClassic(context.getSelf()), UnhandledMessage.class);
      return Behaviors.receive((_, letter) -> {
        onLetter(letter, path);
        return Behaviors.same();
      });
    });
  }

  private static void onLetter(AllDeadLetters letter, String path) {
    Object message = letter.message();
    if (letter instanceof UnhandledMessage) {
      if (OWN_MESSAGE.matcher(message.getClass().getName()).lookingAt()) {
        LOG.error("{} does not handle {}: this is a defect", letter.recipient().path(), message);
        giveUp(message, "the actor that got the request does not handle it");
      }
    } else if (letter.recipient().path().toStringWithoutAddress().startsWith(path)) {
      giveUp(message, "the actor that should have handled the request has stopped");
    }
  }

  private static void giveUp(Object message, String why) {
    if (message instanceof Awaited awaited) {
      awaited.giveUp(why);
    }
  }
}
