package io.troupe.rocksdb.internal;

import java.util.List;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * The first level below the new tables. RocksDB merges all new tables with this whole level at
 * once, which is its largest merge. With an empty first level, that merge needs half the room.
 */
final class FirstLevel {
  private FirstLevel() {}

  /** Merges the level into the next one, a table at a time. Blocks. */
  static void moveDown(Handle handle) {
    handle.run(db -> {
      Options options = handle.options();
      int level = (int) db.getLongProperty("rocksdb.base-level");
      try (CompactionOptions merge = new CompactionOptions()) {
        merge
            .setCompression(CompressionType.NO_COMPRESSION)
            .setOutputFileSizeLimit(options.targetFileSizeBase());
        for (LiveFileMetaData table : db.getLiveFilesMetaData()) {
          if (table.level() == level && level + 1 < options.numLevels()) {
            moveDown(db, table, merge);
          }
        }
      }
    });
  }

  private static void moveDown(RocksDB db, LiveFileMetaData table, CompactionOptions merge)
      throws RocksDBException {
    try {
      db.compactFiles(merge, List.of(table.fileName()), table.level() + 1, 0, null);
    } catch (RocksDBException e) {
      boolean isInOtherMerge =
          Failures.has(e, Status.Code.Aborted) || Failures.has(e, Status.Code.InvalidArgument);
      if (!isInOtherMerge) {
        throw e;
      }
    }
  }
}
