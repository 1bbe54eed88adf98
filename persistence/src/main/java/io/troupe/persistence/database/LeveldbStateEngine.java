package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.pekko.stream.javadsl.Source;

/** The default {@link StateEngine}: native LevelDB, or its port to Java. */
final class LeveldbStateEngine implements StateEngine {
  static final String CUT = "cut";
  private static final int BATCH_BYTES = 1 << 20;

  @Override
  public String name() {
    return StateOptions.LEVELDB;
  }

  @Override
  public void create(Path files, StateOptions options, Source entries) throws IOException {
    try (Database target = FoundDatabase.create(files, ofLeveldb(options))) {
      Batches batches = new Batches(target);
      entries.forEach(batches::put);
      batches.flush();
    }
  }

  @Override
  public StateDatabase open(Path files, StateOptions options, Runnable onClose) throws IOException {
    Path cuts = files.resolveSibling(CUT);
    Database database = FoundDatabase.check(files, 0).open(cuts, ofLeveldb(options));
    return new LeveldbStateDatabase(database, cuts, onClose);
  }

  @Override
  public boolean read(Path files, byte[] prefix, BiConsumer<byte[], byte[]> consumer)
      throws IOException {
    return StateFiles.read(files, prefix, consumer);
  }

  private static DatabaseOptions ofLeveldb(StateOptions options) {
    return DatabaseOptions.of(options.useNative(), options.writeBufferBytes());
  }

  /** Writes single entries in batches. */
  private static final class Batches {
    private final Database target;
    private Puts batch = new Puts();
    private long batchBytes;
    private boolean hasEntries;

    private Batches(Database target) {
      this.target = target;
    }

    private void put(byte[] key, byte[] value) {
      hasEntries = true;
      batch.put(key, value);
      batchBytes += key.length + value.length;
      if (batchBytes >= BATCH_BYTES) {
        write();
      }
    }

    private void flush() {
      if (hasEntries) {
        write();
        target.makeTable();
        write(); // makeTable reports no failure, but a write after a failed flush does
      }
    }

    private void write() {
      target.write(List.of(batch));
      batch = new Puts();
      batchBytes = 0;
    }
  }
}
