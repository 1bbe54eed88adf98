package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.JournalException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads values with a checksum. Every value in the database has this form: version (1),
 * flags (1), CRC-32C (4) of the key, the flags and the content, then the content. Since the
 * checksum covers the key, a value that lies under a wrong key is found.
 */
public final class CheckedValue {
  private static final int HEAD_BYTES = 6;
  private static final int CHECKSUM_AT = 2;
  private static final byte VERSION = 1;

  private CheckedValue() {}

  /** Returns a buffer with an unfinished head, and space for more bytes. */
  public static ByteBuffer head(int flags, int moreBytesAtMost) {
    return ByteBuffer.allocate(HEAD_BYTES + moreBytesAtMost)
        .put(VERSION)
        .put((byte) flags)
        .putInt(0);
  }

  /**
   * Returns the value to store. It has what was put into the buffer of {@link #head}, then the
   * body.
   */
  public static byte[] seal(byte[] key, ByteBuffer head, byte... body) {
    return join(sealBegin(key, head, body), body);
  }

  /** Returns a value that is in two arrays as one. */
  static byte[] join(byte[] begin, byte[] rest) {
    if (rest.length == 0) {
      return begin;
    }
    byte[] value = Arrays.copyOf(begin, begin.length + rest.length);
    System.arraycopy(rest, 0, value, begin.length, rest.length);
    return value;
  }

  /** Returns what {@link #seal} does, without the body. So a large body need not be copied. */
  public static byte[] sealBegin(byte[] key, ByteBuffer head, byte... body) {
    byte[] begin = new byte[head.flip().remaining()];
    head.get(begin);
    ByteBuffer.wrap(begin).putInt(CHECKSUM_AT, crc(key, begin, body));
    return begin;
  }

  /** Returns a value that holds some numbers. */
  public static byte[] ofNumbers(byte[] key, long... numbers) {
    ByteBuffer value = head(0, numbers.length * Long.BYTES);
    for (long number : numbers) {
      value.putLong(number);
    }
    return seal(key, value);
  }

  /** Returns a value that holds a text. */
  public static byte[] ofText(byte[] key, String text) {
    return seal(key, head(0, 0), text.getBytes(UTF_8));
  }

  /**
   * Verifies a stored value, and returns its content.
   *
   * @throws JournalException.Damaged with a message such as "has a wrong checksum"; the caller puts
   *     the value's name before it
   */
  public static ByteBuffer open(byte[] key, byte[] value) {
    if (value.length < HEAD_BYTES) {
      throw new JournalException.Damaged("has only " + value.length + " bytes");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    if (in.getInt(CHECKSUM_AT) != crc(key, value)) {
      throw new JournalException.Damaged("has a wrong checksum");
    }
    if (value[0] != VERSION) {
      throw new JournalException.Damaged(
          "has format version " + value[0] + " of a newer release; expected was " + VERSION);
    }
    return in.position(HEAD_BYTES);
  }

  /** Verifies a stored value, and returns its content alone. An error names the database. */
  public static ByteBuffer openIn(Path database, byte[] key, byte[] value) {
    try {
      return open(key, value).slice().asReadOnlyBuffer();
    } catch (JournalException.Damaged e) {
      throw JournalDamage.in(
          database, "the value of key " + Arrays.toString(key) + " " + e.getMessage());
    }
  }

  /** Returns one of the numbers of a stored value, after verifying it; 0 if there is no value. */
  public static long number(byte[] key, byte @Nullable [] value, int place) {
    return value == null ? 0 : openOrName(key, value).getLong(HEAD_BYTES + place * Long.BYTES);
  }

  /** Returns the text of a stored value, after verifying it. */
  public static String text(byte[] key, byte[] value) {
    return UTF_8.decode(openOrName(key, value)).toString();
  }

  /** Throws an error that names the entry if its value is damaged. */
  static void requireSound(byte[] key, byte[] value) {
    openOrName(key, value);
  }

  private static ByteBuffer openOrName(byte[] key, byte[] value) {
    try {
      return open(key, value);
    } catch (JournalException.Damaged e) {
      String name = HexFormat.of().formatHex(key);
      throw new JournalException.Damaged(
          "entry " + name + " of the journal " + e.getMessage() + "; " + JournalDamage.FIX, e);
    }
  }

  /** Returns the flags of a value without verifying it. */
  public static int flags(byte[] value) {
    return value.length < HEAD_BYTES ? 0 : value[1];
  }

  private static int crc(byte[] key, byte[] value, byte... rest) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(value, 1, 1);
    crc.update(value, HEAD_BYTES, value.length - HEAD_BYTES);
    crc.update(rest);
    return (int) crc.getValue();
  }
}
