package io.troupe.sharding;

import io.troupe.persistence.database.Manifest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;

/** Finds the tables of a running node's shards, so that a test can damage them. */
public final class StateTables {
  /** The last bytes of each table of RocksDB. */
  private static final long ROCKSDB_END = 0xf7cff485b741e288L;

  private StateTables() {}

  /** Returns the tables that RocksDB no longer writes, in a node's directory {@code shards}. */
  public static List<Path> finishedIn(Path state) throws IOException {
    return Manifest.tablesIn(state.resolve("db")).values().stream()
        .filter(StateTables::hasEnd)
        .toList();
  }

  private static boolean hasEnd(Path table) {
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "r")) {
      file.seek(file.length() - Long.BYTES);
      return file.readLong() == ROCKSDB_END;
    } catch (IOException mergedOrJustBegun) {
      return false;
    }
  }
}
