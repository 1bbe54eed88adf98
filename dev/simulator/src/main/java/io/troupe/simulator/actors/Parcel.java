package io.troupe.simulator.actors;

import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.protocols.Bytes;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/** A message from one node to an actor of another, as the bytes that Artery would send. */
final class Parcel {
  static final String GATEWAY = "/system/troupe/gateway";
  private static final String TRANSPORT = "/system/troupe-entities";

  private final Object message;
  private final String path;
  private final int serializer;
  private final String manifest;
  private final Bytes bytes;
  private final long number;
  private boolean hasArrived;

  /**
   * Serializes a message.
   *
   * @param path of the actor that is meant
   * @param number is larger for later parcels
   */
  Parcel(ActorSystem<?> sender, String path, Object message, long number) {
    this.number = number;
    Serialization serialization = SerializationExtension.get(Adapter.toClassic(sender));
    Serializer chosen = serialization.findSerializerFor(message);
    this.message = message;
    this.path = path;
    this.serializer = chosen.identifier();
    this.manifest = Serializers.manifestFor(chosen, message);
    this.bytes = Bytes.wrap(chosen.toBinary(message));
  }

  /** Gives the message to an actor of {@code receiver}, unless it may not arrive again. */
  void deliverTo(ActorSystem<?> receiver) {
    if (hasArrived && !mayArriveAgain()) {
      return;
    }
    hasArrived = true;
    Object copy =
        SerializationExtension.get(Adapter.toClassic(receiver))
            .deserialize(bytes.sharedArray(), serializer, manifest)
            .get();
    ActorRefResolver.get(receiver)
        .<Object>resolveActorRef("pekko://" + receiver.name() + path)
        .tell(copy);
  }

  long number() {
    return number;
  }

  /** Artery keeps the order of messages to one actor, and regions rely on that; Raft does not. */
  boolean keepsOrder() {
    return path.equals(TRANSPORT);
  }

  /** Artery repeats no message, and requests of clients rely on that; Raft does not. */
  private boolean mayArriveAgain() {
    return message instanceof Envelope envelope
        && envelope.items().stream().allMatch(item -> item instanceof RaftItem);
  }

  /** Returns whether it carries a client's write to a leader. */
  boolean hasWrite() {
    return message instanceof Envelope envelope
        && envelope.items().stream()
            .anyMatch(
                item ->
                    item instanceof ClientRequest request
                        && request.kind() == ClientRequest.Kind.WRITE);
  }

  /** Returns what sort of message it is. */
  String kind() {
    return message instanceof Envelope envelope && !envelope.items().isEmpty()
        ? envelope.items().get(0).getClass().getSimpleName()
        : message.getClass().getSimpleName();
  }
}
