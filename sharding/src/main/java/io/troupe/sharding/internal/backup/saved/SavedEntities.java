package io.troupe.sharding.internal.backup.saved;

import io.troupe.persistence.ScratchFile;
import io.troupe.sharding.internal.backup.restore.ChainReader;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.base.sort.SampleOrder;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Brings the records of each persistence id together, from more than memory holds. The temporary
 * files are made in a directory of their owner alone, and have no names. Not thread-safe.
 */
public final class SavedEntities implements Closeable {
  private static final int MEMORY_BYTES = 8 << 20;

  private final SampleOrder order;
  private final Path directory;
  private final DiskSorter sorter;
  private final ScratchFile overflow;
  private final Map<String, SavedEntity> withLastKey = new LinkedHashMap<>();
  private long lastKey;
  private long records;

  public SavedEntities(ScratchSpace scratch, SampleOrder order) throws IOException {
    this.order = order;
    this.directory = scratch.newDirectory("troupe-backup-");
    this.sorter = new DiskSorter(directory, MEMORY_BYTES);
    try {
      this.overflow = ScratchFile.create(directory);
    } catch (IOException e) {
      Files.deleteIfExists(directory);
      throw withFix(e);
    }
  }

  /** Takes the next record of a {@link ChainReader}. Ignores those that no recovery reads. */
  public void add(BackupRecord record) throws IOException {
    if (record.hasReceipt() || record.hasRemembered() || record.hasLeftOut()) {
      return;
    }
    try {
      sorter.add(order.keyOf(ChainReader.keyOf(record)), record.toByteArray());
    } catch (IOException e) {
      throw withFix(e);
    }
    records++;
  }

  /** Returns the sum of {@link SavedEntity#records} of all entities. */
  public long records() {
    return records;
  }

  /** Visits each id once. An entity can be read until this is closed. */
  public void drain(Consumer<SavedEntity> each) throws IOException {
    try {
      sorter.drain((key, bytes) -> {
        if (key != lastKey) {
          flush(each);
          lastKey = key;
        }
        BackupRecord record = BackupRecord.parseFrom(bytes);
        withLastKey
            .computeIfAbsent(ChainReader.keyOf(record), id -> new SavedEntity(id, overflow))
            .apply(record);
      });
    } catch (IOException e) {
      throw withFix(e);
    }
    flush(each);
  }

  private void flush(Consumer<SavedEntity> each) {
    withLastKey.values().forEach(each);
    withLastKey.clear();
  }

  private IOException withFix(IOException failure) {
    return new IOException(
        "cannot use temporary files in %s (%s): set %s to a directory with room for twice the backup"
            .formatted(directory.getParent(), failure, ScratchSpace.KEY),
        failure);
  }

  @Override
  public void close() throws IOException {
    try (overflow) {
      sorter.close();
    } finally {
      Files.deleteIfExists(directory);
    }
  }
}
