package io.troupe.actors.internal.wire.gateway;

import io.troupe.actors.internal.wire.Envelope;
import java.io.IOException;
import java.io.OutputStream;
import troupe.shaded.protobuf.MessageLite;

/** An envelope that is ready to be written, and shares its payload with it. */
public final class EncodedEnvelope {
  private final MessageLite message;

  public EncodedEnvelope(Envelope envelope) {
    message = GatewayCodec.encode(envelope);
  }

  /** Returns how many bytes {@link #writeTo} writes. */
  public int sizeBytes() {
    return message.getSerializedSize();
  }

  /** Writes what {@link WireSerializer} reads. */
  public void writeTo(OutputStream out) throws IOException {
    message.writeTo(out);
  }
}
