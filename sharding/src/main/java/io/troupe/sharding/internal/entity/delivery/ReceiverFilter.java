package io.troupe.sharding.internal.entity.delivery;

import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/**
 * Any number of receivers, in a Bloom filter of at most 256 KiB. With 50,000 receivers, it takes
 * two in a million others for one of them; with 200,000, one in 150. A node has hundreds of
 * filters, so a filter with few receivers keeps only their hashes.
 */
final class ReceiverFilter {
  private static final int BITS_OF_HASH = 21;
  static final int HASHES = 7;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** So many hashes take about as much memory as the bits. */
  static final int FEW = 4_096;

  private final BitSet bits = new BitSet();
  private Set<Long> few = new HashSet<>();
  private final long salt;

  /** The number of times by which the memory is halved. */
  private final int halvings;

  ReceiverFilter() {
    this(0, 0);
  }

  private ReceiverFilter(long salt, int halvings) {
    this.salt = salt;
    this.halvings = halvings;
  }

  /** Returns a filter of 32 KiB, which errs as often with an eighth of the receivers. */
  static ReceiverFilter small() {
    return new ReceiverFilter(0, 3);
  }

  /** Returns an empty filter with other hashes, which therefore errs about other receivers. */
  ReceiverFilter next() {
    return new ReceiverFilter(salt + MULTIPLIER, halvings);
  }

  boolean isEmpty() {
    return few.isEmpty() && bits.isEmpty();
  }

  void add(String receiver) {
    long hash = hashOf(receiver, salt);
    if (!bits.isEmpty()) {
      setBits(hash);
    } else if (few.add(hash) && few.size() > (FEW >> halvings)) {
      few.forEach(this::setBits);
      few = Set.of();
    }
  }

  private void setBits(long hash) {
    for (int i = 0; i < HASHES; i++) {
      bits.set(cellOf(hash, i, BITS_OF_HASH - halvings));
    }
  }

  boolean mayHave(String receiver) {
    if (isEmpty()) {
      return false;
    }
    long hash = hashOf(receiver, salt);
    if (bits.isEmpty()) {
      return few.contains(hash);
    }
    for (int i = 0; i < HASHES; i++) {
      if (!bits.get(cellOf(hash, i, BITS_OF_HASH - halvings))) {
        return false;
      }
    }
    return true;
  }

  static long hashOf(String receiver, long salt) {
    long hash = salt;
    for (int i = 0; i < receiver.length(); i++) {
      hash = (Long.rotateLeft(hash, 29) ^ receiver.charAt(i)) * MULTIPLIER;
    }
    return hash;
  }

  /** The finalizer of SplitMix64, without which the bits of a receiver depend on each other. */
  static int cellOf(long hash, int which, int bitsOfCell) {
    long mixed = hash + which * MULTIPLIER;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return (int) (mixed >>> (Long.SIZE - bitsOfCell));
  }
}
