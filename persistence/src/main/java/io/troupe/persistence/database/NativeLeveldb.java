package io.troupe.persistence.database;

import io.troupe.persistence.engine.Leveldb;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.fusesource.leveldbjni.internal.JniDB;
import org.fusesource.leveldbjni.internal.NativeCompressionType;
import org.fusesource.leveldbjni.internal.NativeDB;
import org.fusesource.leveldbjni.internal.NativeIterator;
import org.fusesource.leveldbjni.internal.NativeOptions;
import org.fusesource.leveldbjni.internal.NativeReadOptions;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.jspecify.annotations.Nullable;

/** LevelDB itself, through JNI. */
final class NativeLeveldb implements Leveldb {
  private final NativeDB handle;
  private final DB db;
  private final int writeBufferBytes;
  private final boolean verifyChecksums;

  private NativeLeveldb(NativeDB handle, int writeBufferBytes, boolean verifyChecksums) {
    this.handle = handle;
    this.db = new JniDB(handle, null, null, null);
    this.writeBufferBytes = writeBufferBytes;
    this.verifyChecksums = verifyChecksums;
  }

  static Leveldb open(Path directory, DatabaseOptions options) throws IOException {
    NativeOptions own =
        new NativeOptions()
            .createIfMissing(true)
            .paranoidChecks(true)
            .compression(
                options.compresses()
                    ? NativeCompressionType.kSnappyCompression
                    : NativeCompressionType.kNoCompression)
            .writeBufferSize(options.writeBufferBytes());
    return new NativeLeveldb(
        NativeCall.OPEN.run(() -> NativeDB.open(own, directory.toFile())),
        options.writeBufferBytes(),
        options.verifyChecksums());
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    return NativeCall.READ.run(() -> db.get(key, readOptions()));
  }

  @Override
  public Entries entries() {
    NativeReadOptions reading =
        new NativeReadOptions().verifyChecksums(verifyChecksums).fillCache(false);
    return new NativeEntries(NativeCall.READ.run(() -> handle.iterator(reading)));
  }

  /**
   * Moves only when the next entry is wanted. The library's own iterator moves ahead, and so passes
   * all deleted keys, or reads the large value, behind the last entry of a scan.
   */
  private static final class NativeEntries implements Entries {
    private final NativeIterator iterator;
    private boolean isTaken;

    private NativeEntries(NativeIterator iterator) {
      this.iterator = iterator;
    }

    @Override
    public void seek(byte[] key) {
      try {
        isTaken = false;
        iterator.seek(key);
      } catch (NativeDB.DBException e) {
        throw new DBException(e);
      }
    }

    @Override
    public Map.@Nullable Entry<byte[], byte[]> next() {
      try {
        if (isTaken) {
          isTaken = false;
          iterator.next();
        }
        isTaken = iterator.isValid();
        return isTaken ? Map.entry(iterator.key(), iterator.value()) : null;
      } catch (NativeDB.DBException e) {
        throw new DBException(e);
      }
    }

    @Override
    public void close() {
      iterator.delete();
    }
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
