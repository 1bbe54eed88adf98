package io.troupe.sharding.internal.entity.delivery;

import java.util.HashMap;
import java.util.Map;

/**
 * A count for each of any number of receivers, in a counting Bloom filter of 512 KiB. A count is
 * never too low. With 50,000 receivers, one count in 6,000 is too high. As in a {@link
 * ReceiverFilter}, few receivers need only a map of their hashes.
 */
final class ReceiverCounts {
  private static final int BITS_OF_HASH = 20;

  /** A cell has four bits. One that has reached this value keeps it. */
  private static final int FULL = 15;

  private Map<Long, Integer> few = new HashMap<>();

  /** Empty while there are few receivers. */
  private byte[] cells = {};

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
    int least = cells.length == 0 ? few.getOrDefault(hash, 0) : FULL;
    for (int i = 0; i < ReceiverFilter.HASHES && cells.length > 0; i++) {
      least = Math.min(least, get(ReceiverFilter.cellOf(hash, i, BITS_OF_HASH)));
    }
    return least >= FULL ? Arrival.MANY : least;
  }

  private void change(String receiver, int by) {
    long hash = ReceiverFilter.hashOf(receiver, 0);
    if (cells.length > 0) {
      changeCells(hash, by);
    } else if (few.merge(hash, by, Integer::sum) == 0) {
      few.remove(hash);
    } else if (few.size() > ReceiverFilter.FEW) {
      cells = new byte[1 << (BITS_OF_HASH - 1)];
      few.forEach(this::changeCells);
      few = Map.of();
    }
  }

  private void changeCells(long hash, int by) {
    for (int i = 0; i < ReceiverFilter.HASHES; i++) {
      int cell = ReceiverFilter.cellOf(hash, i, BITS_OF_HASH);
      if (get(cell) != FULL) {
        int step = Math.min(by, FULL - get(cell));
        cells[cell / 2] = (byte) (cells[cell / 2] + (step << shiftOf(cell)));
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
