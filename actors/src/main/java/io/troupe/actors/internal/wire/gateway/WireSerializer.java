package io.troupe.actors.internal.wire.gateway;

import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.format.FormatVersion;
import io.troupe.actors.internal.wire.format.ProtobufSerializer;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.proto.GatewayProto;
import org.apache.pekko.actor.ExtendedActorSystem;
import troupe.shaded.protobuf.CodedInputStream;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;

/**
 * Serializes what gateways send each other: {@link Envelope} as manifest {@code E} and {@link
 * Hello} as manifest {@code H}. Registered in {@code reference.conf}; see {@code
 * docs/internals/formats.md}.
 */
public final class WireSerializer extends ProtobufSerializer {
  /** Part of the format: never changes, and no other serializer of a system may have it. */
  public static final int IDENTIFIER = 1_742_001;

  private static final String ENVELOPE = "E";
  private static final String HELLO = "H";

  /** Called by Pekko. */
  @SuppressWarnings("unused") // the signature that Pekko looks for
  public WireSerializer(ExtendedActorSystem system) {
    this();
  }

  public WireSerializer() {
    super(IDENTIFIER);
  }

  @Override
  public String manifest(Object object) {
    return switch (object) {
      case Envelope _ -> ENVELOPE;
      case Hello _ -> HELLO;
      default -> throw notOurs(object);
    };
  }

  @Override
  protected MessageLite encode(Object object) {
    return switch (object) {
      case Envelope envelope -> GatewayCodec.encode(envelope);
      case Hello hello -> GatewayCodec.encode(hello);
      default -> throw notOurs(object);
    };
  }

  @Override
  protected Object decode(String manifest, CodedInputStream in)
      throws InvalidProtocolBufferException {
    return switch (manifest) {
      case ENVELOPE -> GatewayCodec.decode(GatewayProto.Envelope.parser().parseFrom(in));
      case HELLO -> GatewayCodec.decode(GatewayProto.Hello.parser().parseFrom(in));
      default ->
          throw new WireFormatException(
              "no such manifest in "
                  + FormatVersion.WIRE.name()
                  + " "
                  + FormatVersion.WIRE.newest()
                  + "; the sender runs a newer version of Troupe, or is not Troupe");
    };
  }

  private static IllegalArgumentException notOurs(Object object) {
    return new IllegalArgumentException(
        "WireSerializer writes Envelope and Hello, not " + object.getClass().getName());
  }
}
