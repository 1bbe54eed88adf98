package io.troupe.sharding.internal.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import troupe.shaded.protobuf.ByteString;

/**
 * Encodes the keys of views, so that the order of their bytes is that of their parts. The
 * <em>position</em> of a row is its key, a zero, and its persistence id as a text. No position is
 * the beginning of another, so inverting all bits reverses their order. These bytes are stored.
 *
 * <p>A number is 0x10 and 8 bytes with the sign inverted. A time is 0x20, its seconds in the same
 * way, and its nanoseconds (4). A text is 0x30, its UTF-8 with 0xFF after each zero, and 0x00 0x01.
 * The persistence id lacks the 0x30.
 */
public final class ViewKeys {

  private static final int END_OF_KEY = 0x00;
  private static final int NUMBER = 0x10;
  private static final int TIME = 0x20;
  private static final int TEXT = 0x30;

  /** In a text, a zero is followed by one of these. */
  private static final int END_OF_TEXT = 0x01;

  private static final int ZERO_IN_TEXT = 0xFF;

  /** The parts of a position. */
  public record Position(List<Object> key, String persistenceId) {}

  /**
   * Some positions.
   *
   * @param from inclusive
   * @param until exclusive
   */
  public record Range(ByteString from, ByteString until) {
    /** Returns the positions that are in both ranges. */
    public Range within(Range other) {
      ByteString start = compare(from, other.from) > 0 ? from : other.from;
      ByteString end = compare(until, other.until) < 0 ? until : other.until;
      return new Range(start, compare(start, end) < 0 ? end : start);
    }
  }

  private ViewKeys() {}

  /** Returns the bytes of a key whose parts are each a String, a Long or an Instant. */
  public static ByteString encode(List<Object> parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Object part : parts) {
      switch (part) {
        case Long number -> {
          out.write(NUMBER);
          out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number ^ Long.MIN_VALUE).array());
        }
        case Instant time -> {
          out.write(TIME);
          out.writeBytes(
              ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                  .putLong(time.getEpochSecond() ^ Long.MIN_VALUE)
                  .putInt(time.getNano())
                  .array());
        }
        default -> {
          out.write(TEXT);
          writeText((String) part, out);
        }
      }
    }
    return ByteString.copyFrom(out.toByteArray());
  }

  private static void writeText(String text, ByteArrayOutputStream out) {
    for (byte each : text.getBytes(UTF_8)) {
      out.write(each);
      if (each == 0) {
        out.write(ZERO_IN_TEXT);
      }
    }
    out.write(0);
    out.write(END_OF_TEXT);
  }

  /** Returns the position of a row with an encoded key. */
  public static byte[] position(ByteString key, String persistenceId) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(key.size() + persistenceId.length() + 3);
    out.writeBytes(key.toByteArray());
    out.write(END_OF_KEY);
    writeText(persistenceId, out);
    return out.toByteArray();
  }

  /** Takes a position apart that a shard has given. */
  public static Position decode(ByteString position) {
    ByteBuffer in = position.asReadOnlyByteBuffer();
    List<Object> parts = new ArrayList<>();
    for (int kind = in.get(); kind != END_OF_KEY; kind = in.get()) {
      parts.add(
          switch (kind) {
            case NUMBER -> Long.valueOf(in.getLong() ^ Long.MIN_VALUE);
            case TIME -> Instant.ofEpochSecond(in.getLong() ^ Long.MIN_VALUE, in.getInt());
            case TEXT -> readText(in);
            default ->
                throw new IllegalStateException("a key of a view has a part of kind " + kind);
          });
    }
    return new Position(parts, readText(in));
  }

  private static String readText(ByteBuffer in) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (byte each = in.get(); each != 0 || in.get() != END_OF_TEXT; each = in.get()) {
      text.write(each);
    }
    return text.toString(UTF_8);
  }

  /** Returns the positions of the rows with exactly this key. */
  public static Range exactly(List<Object> key) {
    ByteString bytes = encode(key);
    return new Range(followedBy(bytes, END_OF_KEY), followedBy(bytes, END_OF_KEY + 1));
  }

  /** Returns the positions of the rows whose keys begin with these parts. */
  public static Range prefix(List<Object> parts) {
    return beginningWith(encode(parts));
  }

  /** Does the same as {@link #prefix}, but the last part is only the beginning of a text. */
  public static Range textPrefix(List<Object> parts) {
    ByteString bytes = encode(parts);
    return beginningWith(bytes.substring(0, bytes.size() - 2));
  }

  /** Does the same as {@link #prefix}, but the last part stands for all parts of its kind. */
  public static Range ofKind(List<Object> parts) {
    ByteString before = encode(parts.subList(0, parts.size() - 1));
    int kind = encode(parts).byteAt(before.size());
    return new Range(followedBy(before, kind), followedBy(before, kind + 1));
  }

  /** Returns the positions of the rows whose keys have these parts, and further ones. */
  public static Range longerThan(List<Object> parts) {
    return new Range(exactly(parts).until(), prefix(parts).until());
  }

  /** Neither a kind nor UTF-8 has the byte 255. */
  private static Range beginningWith(ByteString bytes) {
    return new Range(bytes, followedBy(bytes, 0xFF));
  }

  /** Returns the first bytes that come after these. */
  public static ByteString after(ByteString bytes) {
    return followedBy(bytes, 0);
  }

  private static ByteString followedBy(ByteString bytes, int last) {
    return bytes.concat(ByteString.copyFrom(new byte[] {(byte) last}));
  }

  /** Compares as a shard orders. */
  public static int compare(ByteString one, ByteString other) {
    return ByteString.unsignedLexicographicalComparator().compare(one, other);
  }
}
