package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A state on RocksDB with flushed, merged and ingested tables. Its keys are many and evenly spread,
 * as RocksDB uses some features of its format only for such keys.
 */
final class ManyTables {
  private static final StateOptions OPTIONS =
      new StateOptions(StateOptions.ROCKSDB, true, 1 << 20, 64 << 20);
  private static final int KEYS = 4_000;
  private static final int MERGED = 1;
  private static final int INGESTED = 2;
  private static final int FLUSHED = 3;

  private ManyTables() {}

  static void write(Path state) throws IOException {
    try (StateDatabase database = StateDatabase.open(state, OPTIONS)) {
      put(database, MERGED);
      database.compact(new byte[] {MERGED}, new byte[] {INGESTED});
      database.replace(
          new byte[] {INGESTED},
          new byte[] {FLUSHED},
          sink -> {
            for (int number = 0; number < KEYS; number++) {
              sink.accept(key(INGESTED, number), value(number));
            }
          });
      put(database, FLUSHED);
      long mark = database.mark();
      Systems.await("the last table", () -> isDurable(database, mark));
    }
  }

  /** Reads each key of the state whose directory is given. */
  public static void main(String[] arguments) throws IOException {
    try (StateDatabase database = StateDatabase.open(Path.of(arguments[0]), OPTIONS)) {
      for (int range = MERGED; range <= FLUSHED; range++) {
        for (int number = 0; number < KEYS; number++) {
          assertThat(database.get(key(range, number))).contains(ByteBuffer.wrap(value(number)));
        }
      }
    }
  }

  private static void put(StateDatabase database, int range) {
    for (int number = 0; number < KEYS; number++) {
      database.write(new StateDatabase.Changes().put(key(range, number), value(number)));
    }
  }

  private static boolean isDurable(StateDatabase database, long mark) {
    try {
      return database.isDurable(mark);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] key(int range, int number) {
    return ByteBuffer.allocate(5).put((byte) range).putInt(number).array();
  }

  private static byte[] value(int number) {
    return ByteBuffer.allocate(1_000).putInt(number).array();
  }
}
