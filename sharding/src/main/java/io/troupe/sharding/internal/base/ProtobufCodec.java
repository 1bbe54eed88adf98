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
      // Protobuf would copy a read-only buffer, and then each payload again.
      return parseSharing(ByteString.copyFrom(bytes.duplicate()), parser);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns a message whose payloads are views of the bytes, and so keep all of them in memory. */
  public static <M extends MessageLite> M parseSharing(ByteString bytes, Parser<M> parser)
      throws InvalidProtocolBufferException {
    CodedInputStream in = bytes.newCodedInput();
    in.enableAliasing(true);
    M message = parser.parseFrom(in);
    in.checkLastTagWas(0);
    return message;
  }
}
