package io.troupe.sharding.internal.base.sort;

import java.util.SplittableRandom;

/** An order of persistence ids whose first ids are a random sample. */
public record SampleOrder(long seed) {

  /** Returns the key by which an id is sorted. Two ids may have the same key. */
  public long keyOf(String id) {
    long hash = seed;
    for (int at = 0; at < id.length(); at++) {
      hash = new SplittableRandom(hash).nextLong() + id.charAt(at);
    }
    return new SplittableRandom(hash).nextLong();
  }
}
