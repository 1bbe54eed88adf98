package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.persistence.ScratchFile;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.export.StagedPlace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** Records in a temporary file. Thread-safe. */
public final class Spool implements Closeable {
  private final Path directory;
  private final ScratchFile file;

  Spool(Path directory) throws IOException {
    this.directory = directory;
    this.file = ScratchFile.create(directory);
  }

  /**
   * Adds a record.
   *
   * @param number of the record's last event, or of its snapshot
   */
  public StagedPlace add(BackupRecord.Builder record, long number) {
    byte[] bytes = record.build().toByteArray();
    ScratchFile.Place place;
    try {
      synchronized (this) {
        place = file.append(bytes);
      }
    } catch (IOException e) {
      throw noRoom(e);
    }
    return StagedPlace.newBuilder()
        .setOffset(place.offset())
        .setSize(place.size())
        .setChecksum(place.checksum())
        .setNumber(number)
        .build();
  }

  public BackupRecord read(StagedPlace place) {
    try {
      return BackupRecord.parseFrom(
          file.read(
              new ScratchFile.Place(place.getOffset(), place.getSize(), place.getChecksum())));
    } catch (IOException e) {
      throw new IllegalStateException("a temporary file cannot be read: " + e.getMessage(), e);
    }
  }

  /** Adds an entry to a sorter of the copy, which several threads may do at once. */
  public void sort(DiskSorter sorter, long key, byte[] value) {
    try {
      synchronized (sorter) {
        sorter.add(key, value);
      }
    } catch (IOException e) {
      throw noRoom(e);
    }
  }

  /** Returns the error for a write to any temporary file of the copy. */
  public IllegalStateException noRoom(IOException failure) {
    return new IllegalStateException(
        "cannot write to %s (%s), which needs room for three times the data: %s"
            .formatted(directory.getParent(), ScratchSpace.KEY, failure.getMessage()),
        failure);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
