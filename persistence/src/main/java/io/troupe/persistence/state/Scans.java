package io.troupe.persistence.state;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** Reads the families as one sequence of keys, with their stored values. Threads: any. */
final class Scans {
  /** Moves an iterator on from the entry at which it stands; returns false to end the reading. */
  @FunctionalInterface
  private interface Step {
    boolean from(RocksIterator entries);
  }

  private final Handle handle;

  Scans(Handle handle) {
    this.handle = handle;
  }

  /** Passes on the entries from a key on, while the visitor returns true. */
  void scan(ReadOptions reading, byte[] from, BiPredicate<byte[], byte[]> visitor) {
    walk(reading, handle.familiesFrom(from), new byte[][] {from}, visiting(visitor));
  }

  /** Does the same among the keys with a prefix. Reads no block and no deleted key behind them. */
  void scanWithin(byte[] from, byte[] prefix, BiPredicate<byte[], byte[]> visitor) {
    List<ColumnFamilyHandle> families = handle.familiesFrom(from);
    if (prefix.length > 0 && Family.of(prefix) == Family.ROWS) {
      families = handle.families().subList(0, 1);
    }
    try (Slice end = firstKeyBehind(prefix).map(Slice::new).orElse(null);
        ReadOptions reading = new ReadOptions()) {
      if (end != null) {
        reading.setIterateUpperBound(end);
      }
      walk(
          reading,
          families,
          new byte[][] {from},
          visiting((key, value) -> hasPrefix(key, prefix) && visitor.test(key, value)));
    }
  }

  /** See {@code StateDatabase#seekEach}. */
  void seekEach(
      ReadOptions reading, byte[] first, BiFunction<byte[], byte[], Optional<byte[]>> seeker) {
    byte[][] sought = {first};
    walk(
        reading,
        handle.familiesFrom(first),
        sought,
        entries -> {
          Optional<byte[]> next = seeker.apply(entries.key(), entries.value());
          if (next.isPresent()) {
            sought[0] = next.get();
            entries.seek(next.get());
          }
          return next.isPresent();
        });
  }

  private static Step visiting(BiPredicate<byte[], byte[]> visitor) {
    return entries -> {
      boolean goesOn = visitor.test(entries.key(), entries.value());
      if (goesOn) {
        entries.next();
      }
      return goesOn;
    };
  }

  /**
   * @param sought has the key at which the next family is entered
   */
  private void walk(
      ReadOptions reading, List<ColumnFamilyHandle> families, byte[][] sought, Step step) {
    handle.run(db -> {
      for (ColumnFamilyHandle family : families) {
        try (RocksIterator entries = db.newIterator(family, reading)) {
          entries.seek(sought[0]);
          while (entries.isValid()) {
            if (!step.from(entries)) {
              return;
            }
            handle.requireOpen();
          }
          entries.status(); // an error also ends the entries
        }
      }
    });
  }

  static boolean hasPrefix(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  private static Optional<byte[]> firstKeyBehind(byte[] prefix) {
    for (int last = prefix.length - 1; last >= 0; last--) {
      if (prefix[last] != -1) {
        byte[] key = Arrays.copyOf(prefix, last + 1);
        key[last]++;
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }
}
