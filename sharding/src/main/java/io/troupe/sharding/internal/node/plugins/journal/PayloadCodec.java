package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.plugin.ObjectCodec;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import org.apache.pekko.actor.ActorSystem;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.UnsafeByteOperations;

/** Converts between objects and records with the ActorSystem's serializers, which may throw. */
public final class PayloadCodec {
  private final ObjectCodec codec;

  public PayloadCodec(ActorSystem system) {
    this.codec = new ObjectCodec(system);
  }

  public Serialized serialize(Object object) {
    io.troupe.persistence.plugin.Serialized serialized = codec.serialize(object);
    return Serialized.newBuilder()
        .setSerializerId(serialized.serializerId())
        .setManifest(serialized.manifest())
        .setPayload(UnsafeByteOperations.unsafeWrap(serialized.bytes()))
        .build();
  }

  public Object deserialize(Serialized object) {
    ByteString payload = object.getPayload();
    return codec.deserialize(
        new io.troupe.persistence.plugin.Serialized(
            object.getSerializerId(), object.getManifest(), payload.toByteArray()));
  }
}
