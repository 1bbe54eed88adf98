package io.troupe.persistence.database;

import io.troupe.persistence.engine.Leveldb;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.jspecify.annotations.Nullable;

/** LevelDB itself, through JNI. */
final class NativeLeveldb implements Leveldb {
  private final DB db;
  private final int writeBufferBytes;
  private final boolean verifyChecksums;

  private NativeLeveldb(DB db, int writeBufferBytes, boolean verifyChecksums) {
    this.db = db;
    this.writeBufferBytes = writeBufferBytes;
    this.verifyChecksums = verifyChecksums;
  }

  static Leveldb open(Path directory, DatabaseOptions options) throws IOException {
    Options own =
        new Options()
            .createIfMissing(true)
            .paranoidChecks(true)
            .compressionType(options.compresses() ? CompressionType.SNAPPY : CompressionType.NONE)
            .writeBufferSize(options.writeBufferBytes());
    return new NativeLeveldb(
        NativeCall.OPEN.run(() -> JniDBFactory.factory.open(directory.toFile(), own)),
        options.writeBufferBytes(),
        options.verifyChecksums());
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    return NativeCall.READ.run(() -> db.get(key, readOptions()));
  }

  @Override
  public Entries entries() {
    DBIterator iterator = NativeCall.READ.run(() -> db.iterator(readOptions().fillCache(false)));
    return new Entries() {
      @Override
      public void seek(byte[] key) {
        iterator.seek(key);
      }

      @Override
      public Map.@Nullable Entry<byte[], byte[]> next() {
        return iterator.hasNext() ? iterator.next() : null;
      }

      @Override
      public void close() {
        release(iterator);
      }
    };
  }

  @Override
  public void write(Consumer<Batch> changes) {
    WriteBatch batch = db.createWriteBatch();
    try {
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
      NativeCall.WRITE.run(() -> db.write(batch, new WriteOptions()));
    } finally {
      release(batch);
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
    release(db);
  }

  private ReadOptions readOptions() {
    return new ReadOptions().verifyChecksums(verifyChecksums);
  }

  private static void release(Closeable closeable) {
    try {
      closeable.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
