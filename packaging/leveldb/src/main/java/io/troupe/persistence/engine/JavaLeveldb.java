package io.troupe.persistence.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.env.NoOpLogger;
import org.iq80.leveldb.impl.DbImpl;
import org.iq80.leveldb.impl.WriteBatchImpl;
import org.iq80.leveldb.iterator.DBIteratorAdapter;
import org.jspecify.annotations.Nullable;

/** LevelDB in pure Java. It neither writes nor reads compressed tables. */
public final class JavaLeveldb implements Leveldb {
  /** As much as native LevelDB takes. */
  private static final int BLOCK_CACHE_BYTES = 8 << 20;

  private final DbImpl db;
  private final int writeBufferBytes;
  private final boolean verifyChecksums;

  private JavaLeveldb(DbImpl db, int writeBufferBytes, boolean verifyChecksums) {
    this.db = db;
    this.writeBufferBytes = writeBufferBytes;
    this.verifyChecksums = verifyChecksums;
  }

  /**
   * Opens the database in a directory, or makes one there.
   *
   * @param verifyChecksums whether reads verify blocks; compactions always do
   */
  public static Leveldb open(Path directory, int writeBufferBytes, boolean verifyChecksums)
      throws IOException {
    Options options =
        new Options()
            .createIfMissing(true)
            .paranoidChecks(true)
            .compressionType(CompressionType.NONE)
            .cacheSize(BLOCK_CACHE_BYTES)
            .writeBufferSize(writeBufferBytes)
            .logger(new NoOpLogger());
    String path = directory.toAbsolutePath().toString();
    return new JavaLeveldb(
        new DbImpl(options, path, new DiskEnv()), writeBufferBytes, verifyChecksums);
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    return db.get(key, readOptions());
  }

  @Override
  public Entries entries() {
    DBIteratorAdapter iterator = db.iterator(readOptions().fillCache(false));
    return new Entries() {
      @Override
      public void seek(byte[] key) {
        iterator.seek(key);
      }

      @Override
      public Map.@Nullable Entry<byte[], byte[]> next() {
        if (!iterator.hasNext()) {
          return null;
        }
        Map.Entry<byte[], byte[]> entry = iterator.next();
        return Map.entry(entry.getKey(), entry.getValue());
      }

      @Override
      public void close() {
        iterator.close();
      }
    };
  }

  @Override
  public void write(Consumer<Batch> changes) {
    try (WriteBatchImpl batch = new WriteBatchImpl()) {
      changes.accept(
          new Batch() {
            @Override
            public void put(byte[] key, byte[] value) {
              batch.put(key, value);
            }

            @Override
            public void delete(byte[] key) {
              batch.delete(key);
            }
          });
      db.write(batch);
    }
  }

  @Override
  public void compact(byte[] from, byte[] to) {
    db.compactRange(from, to);
  }

  @Override
  public int writeBufferBytes() {
    return writeBufferBytes;
  }

  @Override
  public void close() {
    db.close();
  }

  private ReadOptions readOptions() {
    return new ReadOptions().verifyChecksums(verifyChecksums);
  }
}
