package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.ActorMessage;
import io.troupe.protocols.Bytes;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.PossiblyHarmful;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.util.Try;

/** Does Artery's work for the messages to Troupe's system actors that take a direct connection. */
final class ActorMessages {
  private static final Logger LOG = LoggerFactory.getLogger(ActorMessages.class);

  /** Artery's, so that no serializer runs on a thread that consensus needs. */
  static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("pekko.remote.default-remote-dispatcher");

  private static final Pattern OF_TROUPE = Pattern.compile("/system/troupe-[a-z-]+");

  private ActorMessages() {}

  static ActorMessage write(ActorSystem system, String path, Object message) {
    Serialization serialization = SerializationExtension.get(system);
    Serializer serializer = serialization.findSerializerFor(message);
    return new ActorMessage(
        path,
        serializer.identifier(),
        Serializers.manifestFor(serializer, message),
        Bytes.wrap(serialization.serialize(message).get()));
  }

  /** Returns the actor that delivers what arrives, by the rules of Artery's untrusted mode. */
  static Behavior<ActorMessage> delivery(ActorSystem system) {
    boolean isUntrusted =
        system.settings().config().getBoolean("pekko.remote.artery.untrusted-mode");
    List<String> trusted =
        system.settings().config().getStringList("pekko.remote.artery.trusted-selection-paths");
    return Behaviors.receive((_, arrived) -> {
      if (OF_TROUPE.matcher(arrived.path()).matches()
          && (!isUntrusted || trusted.contains(arrived.path()))) {
        deliver(system, arrived);
      }
      return Behaviors.same();
    });
  }

  private static void deliver(ActorSystem system, ActorMessage arrived) {
    Try<Object> message =
        SerializationExtension.get(system)
            .deserialize(arrived.message().sharedArray(), arrived.serializer(), arrived.manifest());
    if (message.isFailure()) {
      LOG.warn(
          "a message to {} cannot be read, and is dropped: {}",
          arrived.path(),
          message.failed().get().toString());
    } else if (!(message.get() instanceof PossiblyHarmful)) {
      system.actorSelection(arrived.path()).tell(message.get(), ActorRef.noSender());
    }
  }
}
