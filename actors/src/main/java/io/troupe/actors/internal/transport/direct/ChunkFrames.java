package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.gateway.EncodedEnvelope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.buffer.ByteBufAllocator;
import troupe.shaded.io.netty.buffer.ByteBufOutputStream;

/** The bytes of a bulk connection, see {@code docs/internals/formats.md}. */
final class ChunkFrames {
  /** The length of the envelope, and its CRC-32C. */
  static final int HEAD_BYTES = 2 * Integer.BYTES;

  /** The most bytes of an envelope. */
  static final int MAX_BYTES = 1 << 20;

  /** The byte with which the receiver confirms each frame. */
  static final byte ARRIVED = 1;

  private ChunkFrames() {}

  static ByteBuf encode(Envelope envelope, ByteBufAllocator buffers) {
    EncodedEnvelope encoded = new EncodedEnvelope(envelope);
    int bytes = encoded.sizeBytes();
    ByteBuf frame = buffers.ioBuffer(HEAD_BYTES + bytes).writeInt(bytes).writeInt(0);
    try {
      encoded.writeTo(new ByteBufOutputStream(frame));
    } catch (IOException impossible) {
      throw new UncheckedIOException("an envelope is larger than its computed size", impossible);
    }
    return frame.setInt(Integer.BYTES, checksumOf(frame.nioBuffer(HEAD_BYTES, bytes)));
  }

  /** Returns the CRC-32C of the remaining bytes, and leaves the buffer as it is. */
  static int checksumOf(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }
}
