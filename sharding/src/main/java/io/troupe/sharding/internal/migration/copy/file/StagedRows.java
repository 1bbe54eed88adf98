package io.troupe.sharding.internal.migration.copy.file;

import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps records in temporary files, and gives them back id by id, in the order in which they were
 * added. Not thread-safe.
 */
final class StagedRows implements Closeable {
  private static final int MEMORY_BYTES = 4 << 20;
  private static final int RECORDS_IN_BATCH = 500;
  private static final int BYTES_IN_BATCH = 24 << 10;

  /** Takes the records of one id, in batches that fit into a write. */
  interface Visitor {
    void visit(String id, List<BackupRecord> batch, boolean isLastOfId);
  }

  private final DiskSorter sorter;
  private long count;

  StagedRows(Path directory) {
    this.sorter = new DiskSorter(directory, MEMORY_BYTES);
  }

  void add(BackupRecord record) throws IOException {
    long hash = IdHashes.of(Scope.idOf(record)).asReadOnlyByteBuffer().getLong();
    sorter.add(hash, record.toByteArray());
    count++;
  }

  long count() {
    return count;
  }

  /** Visits all records, and removes them. */
  void drain(Visitor visitor) throws IOException {
    List<BackupRecord> batch = new ArrayList<>();
    long[] bytes = {0};
    sorter.drain((hash, value) -> {
      BackupRecord record = BackupRecord.parseFrom(value);
      if (!batch.isEmpty()) {
        boolean isOtherId = !Scope.idOf(batch.getFirst()).equals(Scope.idOf(record));
        if (isOtherId || batch.size() == RECORDS_IN_BATCH || bytes[0] >= BYTES_IN_BATCH) {
          end(batch, isOtherId, visitor);
          bytes[0] = 0;
        }
      }
      batch.add(record);
      bytes[0] += value.length;
    });
    if (!batch.isEmpty()) {
      end(batch, /* isLastOfId= */ true, visitor);
    }
  }

  private static void end(List<BackupRecord> batch, boolean isLastOfId, Visitor visitor) {
    visitor.visit(Scope.idOf(batch.getFirst()), List.copyOf(batch), isLastOfId);
    batch.clear();
  }

  @Override
  public void close() throws IOException {
    sorter.close();
  }
}
