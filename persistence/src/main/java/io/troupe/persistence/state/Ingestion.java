package io.troupe.persistence.state;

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
 * Writes sorted entries, whose values have their checksums, to tables, which RocksDB takes in as
 * they are. Each is durable from then on. No write buffer may have a key of their range: RocksDB
 * would flush it, and on a full disk that wait would not end. Blocks; one thread.
 */
final class Ingestion {
  private static final String PREFIX = "ingested-";
  private static final AtomicLong FILES = new AtomicLong();

  private final Handle handle;
  private final EnvOptions writing;
  private final Path file;
  private @Nullable SstFileWriter table;
  private Family family = Family.ROWS;

  /** Of the table that is being written. */
  private long bytesLeft;

  private Ingestion(Handle handle, EnvOptions writing) {
    this.handle = handle;
    this.writing = writing;
    this.file = handle.files().resolve(PREFIX + FILES.incrementAndGet());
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
    if (Family.of(key) != family) {
      ingest();
      family = Family.of(key);
    }
    try {
      if (table == null) {
        bytesLeft = handle.call(db -> handle.options().of(family).targetFileSizeBase());
        table = handle.call(db -> new SstFileWriter(writing, handle.options().ofTables(family)));
        table.open(file.toString());
      }
      table.put(key, value);
    } catch (RocksDBException e) {
      throw Failures.of(handle.files(), e);
    }
    bytesLeft -= key.length + value.length;
    if (bytesLeft <= 0) {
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
      handle.run(
          db -> db.ingestExternalFile(handle.family(family), List.of(file.toString()), options));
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
    }
  }
}
