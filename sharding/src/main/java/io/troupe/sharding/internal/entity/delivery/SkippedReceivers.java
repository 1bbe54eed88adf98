package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Any number of receivers whose deliveries are passed over for a while, in a Bloom filter of 256
 * KiB. A receiver that the filter takes for one of them only waits as long as they do: the next
 * filter has other hashes.
 */
final class SkippedReceivers {
  private static final int BITS_OF_HASH = 21;
  private static final int HASHES = 3;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private BitSet bits = new BitSet();
  private DuePlace first = DuePlace.AFTER_ALL;
  private long untilMillis = Long.MAX_VALUE;
  private long salt;

  /** All receivers wait as long as the first. */
  void add(String receiver, long wantedMillis) {
    if (bits.isEmpty()) {
      untilMillis = wantedMillis;
    }
    bitsOf(receiver).forEach(bits::set);
  }

  boolean mayHave(String receiver) {
    return !bits.isEmpty() && bitsOf(receiver).allMatch(bits::get);
  }

  private IntStream bitsOf(String receiver) {
    long hash = receiver.chars().asLongStream().reduce(salt, SkippedReceivers::mix);
    return IntStream.range(0, HASHES).map(i -> (int) (mix(hash, i) >>> (Long.SIZE - BITS_OF_HASH)));
  }

  private static long mix(long hash, long value) {
    return (Long.rotateLeft(hash, 29) ^ value) * MULTIPLIER;
  }

  void passOver(DuePlace place) {
    first = first.min(place);
  }

  long untilMillis() {
    return untilMillis;
  }

  /** Forgets the receivers, and returns the first place that was passed over. */
  DuePlace clear() {
    DuePlace from = first;
    bits = new BitSet();
    first = DuePlace.AFTER_ALL;
    untilMillis = Long.MAX_VALUE;
    salt += MULTIPLIER;
    return from;
  }
}
