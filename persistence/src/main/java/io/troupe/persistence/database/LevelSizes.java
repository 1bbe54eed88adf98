package io.troupe.persistence.database;

import java.util.List;

/**
 * The sizes of LevelDB's levels at one moment, and the compactions that follow from them.
 *
 * <p>A full write buffer becomes a table of level 0. That level may have four tables, level 1 may
 * have 10 MiB, and each further level ten times as much. LevelDB always merges the level that
 * exceeds its limit by the largest factor into the next level.
 *
 * @param newTables the number of tables in level 0
 * @param bytes of each level, from 0
 * @param compactedBytes of all tables that the manifest has added to the levels above 0
 */
record LevelSizes(int newTables, List<Long> bytes, long compactedBytes) {
  static final LevelSizes UNKNOWN = new LevelSizes(0, List.of(0L, 0L), 0);

  private static final int LIMIT_OF_NEW_TABLES = 4;
  private static final long LIMIT_OF_LEVEL_1 = 10 << 20;
  private static final int GROWTH = 10;

  LevelSizes {
    bytes = List.copyOf(bytes);
  }

  /** Returns about how many bytes compactions must write until no level exceeds its limit. */
  long debtBytes() {
    return newTables < LIMIT_OF_NEW_TABLES
        ? bytesToCompact(0, 1)
        : bytesOfFirstMerge() + bytesToCompact(bytes.get(0), 1);
  }

  /**
   * Returns about how many bytes compactions must write until they have emptied a level 0 that has
   * so many tables.
   */
  long bytesUntilMergeOf(int tables) {
    return bytesToCompact(0, (double) tables / LIMIT_OF_NEW_TABLES) + bytesOfFirstMerge();
  }

  private long bytesOfFirstMerge() {
    return bytes.get(0) + bytes.get(1);
  }

  /**
   * A part of a level that is merged rewrites the same part of the next level.
   *
   * @param added the bytes that level 1 gets first
   * @param factor by which each level may exceed its limit
   */
  private long bytesToCompact(long added, double factor) {
    double written = 0;
    double merged = (double) added;
    double limit = factor * LIMIT_OF_LEVEL_1;
    for (int level = 1; level + 1 < bytes.size(); level++) {
      double size = bytes.get(level) + merged;
      merged = Math.max(0, size - limit);
      written += merged * (1 + bytes.get(level + 1) / Math.max(1, size));
      limit *= GROWTH;
    }
    return (long) written;
  }
}
