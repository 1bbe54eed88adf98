package io.troupe.sharding.internal.entity.delivery;

/**
 * A count for each of any number of receivers, in a counting Bloom filter of 512 KiB. A count is
 * never too low. With 50,000 receivers, one count in 6,000 is too high.
 */
final class ReceiverCounts {
  private static final int BITS_OF_HASH = 20;

  /** A cell has four bits. One that has reached this value keeps it. */
  private static final int FULL = 15;

  private final byte[] cells = new byte[1 << (BITS_OF_HASH - 1)];

  void add(String receiver) {
    change(receiver, 1);
  }

  /** Takes back one earlier {@link #add} of the same receiver. */
  void remove(String receiver) {
    change(receiver, -1);
  }

  /** Returns {@link Arrival#MANY} for a count that is too high to be kept. */
  int of(String receiver) {
    long hash = ReceiverFilter.hashOf(receiver, 0);
    int least = FULL;
    for (int i = 0; i < ReceiverFilter.HASHES; i++) {
      least = Math.min(least, get(ReceiverFilter.cellOf(hash, i, BITS_OF_HASH)));
    }
    return least == FULL ? Arrival.MANY : least;
  }

  private void change(String receiver, int by) {
    long hash = ReceiverFilter.hashOf(receiver, 0);
    for (int i = 0; i < ReceiverFilter.HASHES; i++) {
      int cell = ReceiverFilter.cellOf(hash, i, BITS_OF_HASH);
      if (get(cell) != FULL) {
        cells[cell / 2] = (byte) (cells[cell / 2] + (by << shiftOf(cell)));
      }
    }
  }

  private int get(int cell) {
    return (cells[cell / 2] >> shiftOf(cell)) & FULL;
  }

  private static int shiftOf(int cell) {
    return cell % 2 * 4;
  }
}
