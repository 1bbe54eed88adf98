package io.troupe.persistence.state;

import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * The first level below the new tables of a family. RocksDB merges all new tables with this whole
 * level at once, which is its largest merge. With an empty first level, that merge needs half the
 * room.
 */
final class FirstLevel {
  private FirstLevel() {}

  /** Merges the level into the next one, a table at a time. Blocks. */
  static void moveDown(Handle handle, Family family) {
    handle.run(db -> {
      ColumnFamilyOptions options = handle.options().of(family);
      int level = (int) db.getLongProperty(handle.family(family), "rocksdb.base-level");
      try (CompactionOptions merge = new CompactionOptions()) {
        merge
            .setCompression(CompressionType.NO_COMPRESSION)
            .setOutputFileSizeLimit(options.targetFileSizeBase());
        for (LiveFileMetaData table : db.getLiveFilesMetaData()) {
          if (Family.of(table.smallestKey()) == family
              && table.level() == level
              && level + 1 < options.numLevels()) {
            moveDown(db, handle.family(family), table, merge);
          }
        }
      }
    });
  }

  private static void moveDown(
      RocksDB db, ColumnFamilyHandle family, LiveFileMetaData table, CompactionOptions merge)
      throws RocksDBException {
    try {
      db.compactFiles(merge, family, List.of(table.fileName()), table.level() + 1, 0, null);
    } catch (RocksDBException e) {
      boolean isInOtherMerge =
          Failures.has(e, Status.Code.Aborted) || Failures.has(e, Status.Code.InvalidArgument);
      if (!isInOtherMerge) {
        throw e;
      }
    }
  }
}
