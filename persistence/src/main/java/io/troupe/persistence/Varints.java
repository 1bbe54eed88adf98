package io.troupe.persistence;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.pekko.annotation.InternalApi;

/** Numbers as LevelDB writes them: 7 bits a byte, the lowest first, each but the last with a 1. */
@InternalApi
public final class Varints {
  /** The most bytes that a number takes. */
  public static final int BYTES_MOST = 10;

  private Varints() {}

  public static void put(ByteBuffer out, long value) {
    long left = value;
    while ((left & ~0x7fL) != 0) {
      out.put((byte) (left | 0x80));
      left >>>= 7;
    }
    out.put((byte) left);
  }

  /** Returns how many bytes a number takes. */
  public static int bytes(int value) {
    return 1 + Math.max(0, 31 - Integer.numberOfLeadingZeros(value)) / 7;
  }

  /**
   * Reads a number.
   *
   * @throws IllegalArgumentException if there is none
   * @throws BufferUnderflowException if it is cut off
   */
  public static long get(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("a variable-length number has too many bytes");
  }

  /**
   * Reads as many bytes as the number before them says.
   *
   * @throws BufferUnderflowException if there are fewer
   */
  public static byte[] getSized(ByteBuffer in) {
    long length = get(in);
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[(int) length];
    in.get(bytes);
    return bytes;
  }
}
