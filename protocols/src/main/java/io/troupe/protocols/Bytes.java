package io.troupe.protocols;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * An immutable sequence of bytes that is shared, never copied, between the log, the wire and the
 * journal. They are in memory, unless {@link #moveTo} has moved them.
 */
public final class Bytes {
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private final int size;
  private volatile Supplier<byte[]> place;

  private Bytes(byte[] array) {
    this.size = array.length;
    this.place = () -> array;
  }

  /** Wraps {@code array} without a copy. The caller must not write to it any more. */
  public static Bytes wrap(byte[] array) {
    return array.length == 0 ? EMPTY : new Bytes(array);
  }

  public int size() {
    return size;
  }

  /**
   * Frees the bytes in memory. From now on they are read from {@code newPlace} whenever they are
   * needed; it must return the same bytes each time.
   */
  public void moveTo(Supplier<byte[]> newPlace) {
    if (size > 0) {
      place = newPlace;
    }
  }

  /** Returns the bytes themselves, without a copy. The caller must not write to them. */
  public byte[] sharedArray() {
    return place.get();
  }

  public ByteBuffer asReadOnlyBuffer() {
    return ByteBuffer.wrap(sharedArray()).asReadOnlyBuffer();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that
        && size == that.size
        && Arrays.equals(sharedArray(), that.sharedArray());
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(sharedArray());
  }

  @Override
  public String toString() {
    return size + " B";
  }
}
