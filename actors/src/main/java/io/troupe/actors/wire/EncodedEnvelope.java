package io.troupe.actors.wire;

import troupe.shaded.protobuf.MessageLite;
import java.io.IOException;
import java.io.OutputStream;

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
