package io.troupe.sharding.internal.common;

import io.troupe.actors.Codec;
import java.nio.ByteBuffer;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/** Protobuf messages as a group's commands, queries and replies. */
public record ProtobufCodec<M extends MessageLite>(Parser<M> parser) implements Codec<M> {
  @Override
  public byte[] encode(M value) {
    return value.toByteArray();
  }

  @Override
  public M decode(ByteBuffer bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
