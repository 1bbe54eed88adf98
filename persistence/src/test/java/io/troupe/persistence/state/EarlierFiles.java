package io.troupe.persistence.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.DatabaseOptions;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Writes a state's directory as the releases up to fa471d0fd do. */
enum EarlierFiles {
  NATIVE,
  JAVA,
  ROCKSDB;

  /** Makes a table of each set of changes. */
  void write(Path state, List<StateDatabase.Changes> tables) throws IOException {
    DataDirectory.open(state, Map.of("holds", "replicated state in LevelDB")).close();
    String format = "state-format=" + (this == ROCKSDB ? 3 : 2) + "\n";
    DurableFile.write(state.resolve("store"), out -> out.write(format.getBytes(UTF_8)));
    Path files = state.resolve("db");
    if (this == ROCKSDB) {
      writeRocksdb(files, tables);
      return;
    }
    try (Database database =
        FoundDatabase.create(files, DatabaseOptions.of(this == NATIVE, 16 << 20))) {
      for (StateDatabase.Changes changes : tables) {
        Puts puts = new Puts();
        changes.forEach((key, value) ->
            value.ifPresentOrElse(
                it -> puts.put(key, Writes.seal(key, it)), () -> puts.delete(key)));
        database.write(List.of(puts));
        database.makeTable();
      }
    }
  }

  private static void writeRocksdb(Path files, List<StateDatabase.Changes> tables)
      throws IOException {
    NativeLibrary.load(files);
    Files.createDirectory(files);
    try (NativeOptions today = new NativeOptions(files, StateOptions.ofBuffer(16 << 20));
        Options options = new Options(today.ofDatabase(), today.of(Family.ROWS));
        RocksDB db = RocksDB.open(options.setCreateIfMissing(true), files.toString());
        FlushOptions waiting = new FlushOptions()) {
      for (StateDatabase.Changes changes : tables) {
        Map<byte[], Optional<byte[]>> all = new LinkedHashMap<>();
        changes.forEach(all::put);
        for (Map.Entry<byte[], Optional<byte[]>> change : all.entrySet()) {
          if (change.getValue().isPresent()) {
            db.put(change.getKey(), Writes.seal(change.getKey(), change.getValue().get()));
          } else {
            db.delete(change.getKey());
          }
        }
        db.flush(waiting);
      }
    } catch (RocksDBException e) {
      throw new IOException(e);
    }
    Files.createFile(files.resolve("engine-rocksdb"));
  }
}
