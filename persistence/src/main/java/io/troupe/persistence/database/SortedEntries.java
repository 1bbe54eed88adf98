package io.troupe.persistence.database;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.BiConsumer;

/** The entries that {@link StateDatabase#replace} puts into a range of keys. */
@FunctionalInterface
public interface SortedEntries {
  SortedEntries NONE = consumer -> {};

  /**
   * Passes on each key and its value, in the order of the keys as unsigned bytes. No array may be
   * changed afterwards. Called once.
   */
  void forEach(BiConsumer<byte[], byte[]> consumer) throws IOException;

  /** Returns these entries, which throw at a key that is out of order or outside a range. */
  default SortedEntries within(byte[] from, byte[] to) {
    return consumer -> {
      byte[][] last = {{}};
      forEach((key, value) -> {
        if (Arrays.compareUnsigned(key, last[0]) <= 0) {
          throw new IllegalArgumentException("the keys of a replacement must ascend");
        } else if (Arrays.compareUnsigned(key, from) < 0 || Arrays.compareUnsigned(key, to) >= 0) {
          throw new IllegalArgumentException("a key is outside the range that is replaced");
        }
        last[0] = key;
        consumer.accept(key, value);
      });
    };
  }
}
