package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.Codec;
import io.troupe.actors.spi.Feature;
import io.troupe.sharding.internal.common.LastResult;
import io.troupe.sharding.internal.common.ProtobufCodec;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.IntSupplier;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import troupe.shaded.protobuf.MessageLite;

/**
 * The commands or states of the ring group as bytes. A table names each node many times, and with
 * many shards and long names it fits into a message only if it is compressed. Thread-safe.
 */
final class RingCodec<M extends MessageLite> implements Codec<M> {
  /** No protobuf message begins so: an earlier release refuses these bytes, and misreads none. */
  private static final byte COMPRESSED = 0;

  /** Earlier releases send no larger command by default, and no larger reply at all. */
  private static final int PLAIN_COMMAND_BYTES = 128 << 10;

  private static final int PLAIN_REPLY_BYTES = 200 << 10;

  private static final int SMALL_REPLY_BYTES = 8 << 10;
  private static final int MAX_BYTES = 32 << 20;

  private final ProtobufCodec<M> plain;
  private final IntSupplier maxPlainBytes;
  private final LastResult<M, byte[]> compressed = new LastResult<>(RingCodec::compress);

  private RingCodec(ProtobufCodec<M> plain, IntSupplier maxPlainBytes) {
    this.plain = plain;
    this.maxPlainBytes = maxPlainBytes;
  }

  static Codec<RingCommand> ofCommands() {
    return new RingCodec<>(new ProtobufCodec<>(RingCommand.parser()), () -> PLAIN_COMMAND_BYTES);
  }

  static Codec<RingState> ofStates(IntSupplier level) {
    return new RingCodec<>(
        new ProtobufCodec<>(RingState.parser()),
        () ->
            !Feature.SMALL_RING_REPLIES.isIn(level.getAsInt())
                ? PLAIN_REPLY_BYTES
                : SMALL_REPLY_BYTES);
  }

  @Override
  public byte[] encode(M value) {
    return value.getSerializedSize() <= maxPlainBytes.getAsInt()
        ? plain.encode(value)
        : compressed.apply(value).clone();
  }

  private static byte[] compress(MessageLite value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(COMPRESSED);
    try (OutputStream out = new DeflaterOutputStream(bytes)) {
      value.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  @Override
  public M decode(ByteBuffer bytes) {
    if (!bytes.hasRemaining() || bytes.get(bytes.position()) != COMPRESSED) {
      return plain.decode(bytes);
    }
    byte[] rest = new byte[bytes.remaining() - 1];
    bytes.get(bytes.position() + 1, rest);
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(rest))) {
      byte[] whole = in.readNBytes(MAX_BYTES);
      if (in.read() >= 0) {
        throw new IOException("it has more than " + MAX_BYTES + " bytes");
      }
      return plain.decode(ByteBuffer.wrap(whole));
    } catch (IOException e) {
      throw new IllegalArgumentException("a message of the group ring is not readable", e);
    }
  }
}
