package io.troupe.sharding.plugin;

import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.UnsafeByteOperations;
import io.troupe.persistence.plugin.ObjectCodec;
import io.troupe.sharding.store.proto.Serialized;
import org.apache.pekko.actor.ActorSystem;

/** Between objects and records, through the actor system's serializers; throws what they throw. */
final class Objects {
  private final ObjectCodec codec;

  Objects(ActorSystem system) {
    this.codec = new ObjectCodec(system);
  }

  Serialized serialize(Object object) {
    io.troupe.persistence.plugin.Serialized serialized = codec.serialize(object);
    return Serialized.newBuilder()
        .setSerializerId(serialized.serializerId())
        .setManifest(serialized.manifest())
        .setPayload(UnsafeByteOperations.unsafeWrap(serialized.bytes()))
        .build();
  }

  Object deserialize(Serialized object) {
    ByteString payload = object.getPayload();
    return codec.deserialize(
        new io.troupe.persistence.plugin.Serialized(
            object.getSerializerId(), object.getManifest(), payload.toByteArray()));
  }
}
