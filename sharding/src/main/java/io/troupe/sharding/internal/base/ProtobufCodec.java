package io.troupe.sharding.internal.base;

import io.troupe.actors.Codec;
import java.nio.ByteBuffer;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.CodedInputStream;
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
      // Payloads are views of this one copy. Protobuf would copy a read-only buffer, and them
      // again.
      CodedInputStream in = ByteString.copyFrom(bytes.duplicate()).newCodedInput();
      in.enableAliasing(true);
      M message = parser.parseFrom(in);
      in.checkLastTagWas(0);
      return message;
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
