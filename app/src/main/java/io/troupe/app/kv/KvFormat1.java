package io.troupe.app.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.app.kv.KvReply.Digest;
import io.troupe.protocols.Bytes;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the commands and snapshots that release 468f6c9 stored. Their first bytes begin nothing
 * that is written today. Integers are big-endian.
 *
 * <pre>
 * command   = 1 1 condition key value | 1 2 condition key
 * condition = 0 (always) | 1 (absent) | 2 (present) | 3 version:i64
 * key       = length:u16 utf8
 * snapshot  = "TKVS" 1 applied-index:i64 count:i64 hash:i64 (key version:i64 length:i32 value)*
 * </pre>
 */
final class KvFormat1 {
  /** The first byte of a command. */
  static final byte COMMAND = 1;

  /** The first byte of a snapshot. */
  static final int SNAPSHOT = 'T';

  private static final int MAGIC = 0x544B5653;

  private KvFormat1() {}

  static KvCommand command(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).position(1);
    try {
      byte kind = in.get();
      Condition condition = condition(in);
      Key key = new Key(new String(take(in, Short.toUnsignedInt(in.getShort())), UTF_8));
      if (kind == 1) {
        return new KvCommand.Put(key, Bytes.wrap(take(in, in.remaining())), condition);
      } else if (kind == 2 && !in.hasRemaining()) {
        return new KvCommand.Delete(key, condition);
      }
      throw new IllegalArgumentException("damaged bytes instead of a KvCommand");
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("a KvCommand is cut off", e);
    }
  }

  private static Condition condition(ByteBuffer in) {
    return switch (in.get()) {
      case 0 -> new Condition.Always();
      case 1 -> new Condition.Absent();
      case 2 -> new Condition.Present();
      case 3 -> new Condition.AtVersion(in.getLong());
      default -> throw new IllegalArgumentException("damaged bytes instead of a Condition");
    };
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  /** Reads a snapshot. Its digest shows whether the entries are unaltered. */
  static KvSnapshot snapshot(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    if (in.readInt() != MAGIC || in.readByte() != 1) {
      throw new IOException("this is not a key-value snapshot");
    }
    long appliedIndex = in.readLong();
    long count = in.readLong();
    long hash = in.readLong();
    List<KvSnapshot.Item> items = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      Key key = new Key(new String(in.readNBytes(in.readUnsignedShort()), UTF_8));
      long version = in.readLong();
      items.add(new KvSnapshot.Item(key, Bytes.wrap(in.readNBytes(in.readInt())), version));
    }
    return new KvSnapshot(new Digest(hash, items.size(), appliedIndex), items);
  }
}
