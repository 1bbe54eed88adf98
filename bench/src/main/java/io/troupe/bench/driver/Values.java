package io.troupe.bench.driver;

import java.nio.ByteBuffer;

/**
 * The values written: eight bytes of id, then a pattern that follows from the id, so that a value
 * that was damaged or mixed with another one is recognised.
 *
 * <p>Sizes are multiples of eight bytes and at least sixteen.
 */
public final class Values {

  public static final int MIN_BYTES = 16;

  private static final int WRITER_SHIFT = 40;

  private Values() {}

  public static byte[] encode(long id, int bytes) {
    byte[] value = new byte[bytes];
    ByteBuffer out = ByteBuffer.wrap(value);
    out.putLong(id);
    for (long position = 1; out.hasRemaining(); position++) {
      out.putLong(pattern(id, position));
    }
    return value;
  }

  /** Returns the id of the value between position and limit; moves neither. */
  public static long idOf(ByteBuffer value) {
    return value.getLong(value.position());
  }

  /** Returns whether the value between position and limit is exactly what {@link #encode} made. */
  public static boolean isIntact(ByteBuffer value) {
    int bytes = value.remaining();
    if (bytes < MIN_BYTES || bytes % Long.BYTES != 0) {
      return false;
    }
    int start = value.position();
    long id = value.getLong(start);
    for (int offset = Long.BYTES; offset < bytes; offset += Long.BYTES) {
      if (value.getLong(start + offset) != pattern(id, offset / Long.BYTES)) {
        return false;
      }
    }
    return true;
  }

  /** Returns an id for an event of a writer; writers count from 0, their events from 1. */
  public static long idOf(int writer, long number) {
    return ((long) writer << WRITER_SHIFT) | number;
  }

  /**
   * Checks that {@code value} is what {@link #encode} makes of this id.
   *
   * @throws IllegalStateException if it is not
   */
  public static void requireIntact(byte[] value, long id, int bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(value);
    if (value.length != bytes || !isIntact(buffer) || idOf(buffer) != id) {
      throw new IllegalStateException(
          "event %d of writer %d is not there"
              .formatted(id & ((1L << WRITER_SHIFT) - 1), id >>> WRITER_SHIFT));
    }
  }

  private static long pattern(long id, long position) {
    return (id + 1) * 0x9E3779B97F4A7C15L + position * 0xC2B2AE3D27D4EB4FL;
  }
}
