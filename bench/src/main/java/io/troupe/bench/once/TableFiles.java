package io.troupe.bench.once;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.troupe.persistence.Directories;
import io.troupe.persistence.database.CheckedValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.impl.FileChannelLogWriter;
import org.iq80.leveldb.impl.Filename;
import org.iq80.leveldb.impl.InternalKey;
import org.iq80.leveldb.impl.InternalKeyComparator;
import org.iq80.leveldb.impl.InternalUserComparator;
import org.iq80.leveldb.impl.LogWriter;
import org.iq80.leveldb.impl.ValueType;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.table.BlockEntry;
import org.iq80.leveldb.table.BytewiseComparator;
import org.iq80.leveldb.table.TableBuilder;
import org.iq80.leveldb.util.Slice;

/** Makes the LevelDB of a node's shards by writing its tables straight into their levels. */
final class TableFiles {
  private static final int TABLE_BYTES = 2 << 20;
  private static final long MANIFEST = 1;

  /** Of all entries, so no key may be put twice. */
  private static final long SEQUENCE = 1;

  private final Path directory;
  private final InternalKeyComparator order = new InternalKeyComparator(new BytewiseComparator());
  private final VersionEdit tables = new VersionEdit();
  private final AtomicLong lastNumber = new AtomicLong(MANIFEST);
  private final AtomicLong bytes = new AtomicLong();

  /** Deletes the database that is in the directory. */
  TableFiles(Path directory) throws IOException {
    Directories.deleteAll(directory);
    this.directory = Files.createDirectory(directory);
  }

  /** Returns the size of all tables so far. */
  long bytes() {
    return bytes.get();
  }

  /** Writes the list of tables. All runs must be flushed. */
  void finish() throws IOException {
    tables.setComparatorName(order.name());
    tables.setLogNumber(lastNumber.incrementAndGet());
    tables.setNextFileNumber(lastNumber.incrementAndGet());
    tables.setLastSequenceNumber(SEQUENCE);
    LogWriter manifest =
        new FileChannelLogWriter(
            directory.resolve(Filename.descriptorFileName(MANIFEST)).toFile(), MANIFEST);
    manifest.addRecord(tables.encode(), true);
    manifest.close();
    Filename.setCurrentFile(directory.toFile(), MANIFEST);
  }

  /** Ascending keys that overlap no other run of their level. Each run may have its own thread. */
  final class Run {
    private final int level;
    private final List<BlockEntry> entries = new ArrayList<>();
    private int entryBytes;

    Run(int level) {
      this.level = level;
    }

    void put(byte[] key, byte[] value) {
      byte[] sealed = CheckedValue.seal(key, CheckedValue.head(0, 0), value);
      entries.add(
          new BlockEntry(
              new InternalKey(new Slice(key), SEQUENCE, ValueType.VALUE).encode(),
              new Slice(sealed)));
      entryBytes += key.length + sealed.length;
      if (entryBytes >= TABLE_BYTES) {
        flush();
      }
    }

    /** Makes a table of the entries that are in none yet. */
    void flush() {
      if (entries.isEmpty()) {
        return;
      }
      long number = lastNumber.incrementAndGet();
      try (FileChannel file =
          FileChannel.open(directory.resolve(Filename.tableFileName(number)), CREATE_NEW, WRITE)) {
        TableBuilder table =
            new TableBuilder(
                new Options().compressionType(CompressionType.NONE),
                file,
                new InternalUserComparator(order));
        for (BlockEntry entry : entries) {
          table.add(entry);
        }
        table.finish();
        file.force(false); // or the kernel writes it during the turns
        bytes.addAndGet(file.size());
        synchronized (tables) {
          tables.addFile(level, number, file.size(), keyAt(0), keyAt(entries.size() - 1));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      entries.clear();
      entryBytes = 0;
    }

    private InternalKey keyAt(int index) {
      return new InternalKey(entries.get(index).getKey());
    }
  }
}
