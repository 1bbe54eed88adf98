package io.troupe.sharding;

import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Finds the tables of a running node's shards, on any engine, so that a test can damage them. */
public final class StateTables {
  /** The last bytes of each table of RocksDB. */
  private static final long ROCKSDB_END = 0xf7cff485b741e288L;

  private StateTables() {}

  /** Returns the tables that the engine no longer writes, in a node's directory {@code shards}. */
  public static List<Path> finishedIn(Path state) throws IOException {
    Path files = state.resolve("db");
    Map<Long, Path> tables = Manifest.tablesIn(files);
    if (StateDatabase.engineOf(state).equals(StateOptions.ROCKSDB)) {
      return tables.values().stream().filter(StateTables::hasEnd).toList();
    }
    tables.keySet().retainAll(Manifest.read(Manifest.fileOf(files)).tables().keySet());
    return List.copyOf(tables.values());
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
