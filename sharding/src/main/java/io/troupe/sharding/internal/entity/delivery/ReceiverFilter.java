package io.troupe.sharding.internal.entity.delivery;

import java.util.BitSet;

/**
 * Any number of receivers, in a Bloom filter of at most 256 KiB. With 50,000 receivers, it takes
 * one in 3,000 others for one of them.
 */
final class ReceiverFilter {
  private static final int BITS_OF_HASH = 21;
  private static final int HASHES = 3;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final BitSet bits = new BitSet();
  private final long salt;

  ReceiverFilter() {
    this(0);
  }

  private ReceiverFilter(long salt) {
    this.salt = salt;
  }

  /** Returns an empty filter with other hashes, which therefore errs about other receivers. */
  ReceiverFilter next() {
    return new ReceiverFilter(salt + MULTIPLIER);
  }

  boolean isEmpty() {
    return bits.isEmpty();
  }

  void add(String receiver) {
    long hash = hashOf(receiver);
    for (int i = 0; i < HASHES; i++) {
      bits.set(bitOf(hash, i));
    }
  }

  boolean mayHave(String receiver) {
    if (bits.isEmpty()) {
      return false;
    }
    long hash = hashOf(receiver);
    for (int i = 0; i < HASHES; i++) {
      if (!bits.get(bitOf(hash, i))) {
        return false;
      }
    }
    return true;
  }

  private long hashOf(String receiver) {
    long hash = salt;
    for (int i = 0; i < receiver.length(); i++) {
      hash = mix(hash, receiver.charAt(i));
    }
    return hash;
  }

  private static int bitOf(long hash, int which) {
    return (int) (mix(mix(hash, which), 0) >>> (Long.SIZE - BITS_OF_HASH));
  }

  private static long mix(long hash, long value) {
    return (Long.rotateLeft(hash, 29) ^ value) * MULTIPLIER;
  }
}
