package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.Codec;
import io.troupe.sharding.internal.base.LastResult;
import io.troupe.sharding.internal.base.ProtobufCodec;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import troupe.shaded.protobuf.MessageLite;

/**
 * The commands or states of the ring group as bytes. A table names each node many times, and with
 * many shards and long names it fits into a message only if it is compressed. Thread-safe.
 */
final class RingCodec<M extends MessageLite> implements Codec<M> {
  /** No protobuf message begins so. */
  private static final byte COMPRESSED = 0;

  private static final int PLAIN_COMMAND_BYTES = 128 << 10;

  /** A state is compressed sooner than a command, as the leader sends each to all nodes. */
  private static final int PLAIN_STATE_BYTES = 8 << 10;

  private static final int MAX_BYTES = 32 << 20;

  private final ProtobufCodec<M> plain;
  private final int maxPlainBytes;
  private final LastResult<M, byte[]> compressed = new LastResult<>(RingCodec::compress);

  private RingCodec(ProtobufCodec<M> plain, int maxPlainBytes) {
    this.plain = plain;
    this.maxPlainBytes = maxPlainBytes;
  }

  static Codec<RingCommand> ofCommands() {
    return new RingCodec<>(new ProtobufCodec<>(RingCommand.parser()), PLAIN_COMMAND_BYTES);
  }

  static Codec<RingState> ofStates() {
    return new RingCodec<>(new ProtobufCodec<>(RingState.parser()), PLAIN_STATE_BYTES);
  }

  @Override
  public byte[] encode(M value) {
    return value.getSerializedSize() <= maxPlainBytes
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
