package io.troupe.rocksdb.internal;

import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.SortedEntries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Writes sorted entries to tables, which RocksDB takes in as they are. Each is durable from then
 * on. No write buffer may have a key of their range: RocksDB would flush it, and on a full disk
 * that wait would not end. Blocks; one thread.
 */
final class Ingestion {
  private static final String PREFIX = "ingested-";
  private static final AtomicLong FILES = new AtomicLong();

  private final Handle handle;
  private final EnvOptions writing;
  private final Path file;
  private final long tableBytes;
  private @Nullable SstFileWriter table;
  private long bytes;

  private Ingestion(Handle handle, EnvOptions writing) {
    this.handle = handle;
    this.writing = writing;
    this.file = handle.files().resolve(PREFIX + FILES.incrementAndGet());
    this.tableBytes = handle.call(db -> handle.options().targetFileSizeBase());
  }

  static void run(Handle handle, SortedEntries entries) throws IOException {
    try (EnvOptions writing = new EnvOptions()) {
      // The journal's fsyncs must not wait for a whole table.
      Ingestion ingestion = new Ingestion(handle, writing.setBytesPerSync(1 << 20));
      try {
        entries.forEach(ingestion::add);
        ingestion.ingest();
      } finally {
        ingestion.closeTable();
        Files.deleteIfExists(ingestion.file);
      }
    }
  }

  /**
   * Deletes the tables that a crash has left unfinished. They may have data that is erased later.
   */
  static void deleteLeftovers(Path files) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(files, PREFIX + "*")) {
      for (Path leftover : found) {
        Files.deleteIfExists(leftover);
      }
    }
  }

  private void add(byte[] key, byte[] value) {
    handle.requireOpen();
    try {
      if (table == null) {
        table = handle.call(db -> new SstFileWriter(writing, handle.options()));
        table.open(file.toString());
      }
      table.put(key, CheckedValue.seal(key, CheckedValue.head(0, 0), value));
    } catch (RocksDBException e) {
      throw Failures.of(handle.files(), e);
    }
    bytes += key.length + value.length;
    if (bytes >= tableBytes) {
      ingest();
    }
  }

  private void ingest() {
    if (table == null) {
      return;
    }
    try (IngestExternalFileOptions options = new IngestExternalFileOptions()) {
      table.finish();
      closeTable();
      options.setMoveFiles(true).setAllowBlockingFlush(false);
      handle.run(db -> db.ingestExternalFile(List.of(file.toString()), options));
      Files.deleteIfExists(file); // the next table must not be written into a link to this one
    } catch (RocksDBException e) {
      throw Failures.of(handle.files(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void closeTable() {
    if (table != null) {
      table.close();
      table = null;
      bytes = 0;
    }
  }
}
