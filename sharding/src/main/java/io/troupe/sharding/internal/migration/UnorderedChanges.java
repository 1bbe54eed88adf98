package io.troupe.sharding.internal.migration;

import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ObjLongConsumer;

/**
 * Finds the ids that have got a snapshot or a deletion, which no ordering of the database shows. It
 * keeps checksums of buckets of ids, and so needs the same memory for any number of ids. Not
 * thread-safe; all methods block.
 */
final class UnorderedChanges {
  private static final int BUCKETS = 1 << 16;

  /** With more, a whole copy is as fast. */
  private static final int MAX_IDS = 100_000;

  /** Those of the rows that the store is known to have. */
  private long[] copied = new long[BUCKETS];

  private long[] seen = copied;

  /** Returns whether the database's tables can be searched for such changes. */
  static boolean canSearch(OldDatabase database) {
    return database.tables().events(Tables.Use.READING).isPresent()
            == database.plugins().journal().isPresent()
        && database.tables().snapshots(Tables.Use.READING).isPresent()
            == database.plugins().snapshotStore().isPresent();
  }

  /** Reads the rows as they are now. Call it before a copy. */
  void scan(OldDatabase database) {
    long[] sums = new long[BUCKETS];
    list(
        database,
        (id, version) ->
            sums[bucketOf(id)] +=
                new SplittableRandom(version ^ ((long) id.hashCode() << 32)).nextLong());
    seen = sums;
  }

  /**
   * Returns the ids whose rows have changed between the last copy and the scan, and a few more;
   * empty if they are too many.
   */
  Optional<Set<String>> ids(OldDatabase database) {
    Set<String> ids = new HashSet<>();
    if (!Arrays.equals(seen, copied)) {
      list(
          database,
          (id, version) -> {
            if (ids.size() <= MAX_IDS && seen[bucketOf(id)] != copied[bucketOf(id)]) {
              ids.add(id);
            }
          });
    }
    return Optional.of(ids).filter(all -> all.size() <= MAX_IDS);
  }

  /** Drops a scan whose copy has failed. */
  void forgetScan() {
    seen = copied;
  }

  /** Notes that the store has what the last scan has seen. */
  void noteCopied() {
    copied = seen;
  }

  private static void list(OldDatabase database, ObjLongConsumer<String> each) {
    database.tables().events(Tables.Use.READING).ifPresent(table -> table.listDeletions(each));
    database.tables().snapshots(Tables.Use.READING).ifPresent(table -> table.listVersions(each));
  }

  private static int bucketOf(String id) {
    return Math.floorMod(id.hashCode(), BUCKETS);
  }
}
