package io.troupe.persistence.plugin;

import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serialization$;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/**
 * Turns objects into bytes and back, with the actor system's serializers. It throws what they
 * throw.
 */
@InternalApi
public final class ObjectCodec {
  private final ExtendedActorSystem system;
  private final Serialization serialization;

  public ObjectCodec(ActorSystem system) {
    this.system = (ExtendedActorSystem) system;
    this.serialization = SerializationExtension.get(system);
  }

  public Serialized serialize(Object object) {
    Serializer serializer = serialization.findSerializerFor(object);
    byte[] bytes =
        object instanceof byte[]
            ? serializer.toBinary(object)
            : Serialization$.MODULE$.withTransportInformation(
                system, () -> serializer.toBinary(object));
    return new Serialized(
        serializer.identifier(), Serializers.manifestFor(serializer, object), bytes);
  }

  public Object deserialize(Serialized object) {
    return serialization
        .deserialize(object.bytes(), object.serializerId(), object.manifest())
        .get();
  }
}
