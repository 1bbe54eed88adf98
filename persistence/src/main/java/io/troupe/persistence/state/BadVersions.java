package io.troupe.persistence.state;

import java.io.IOException;
import java.util.Map;

/** The versions of RocksDB that are known to destroy a state. */
final class BadVersions {
  /**
   * For each minor version of RocksDB 11 with the bug, the first patch without it. Closing a
   * read-only database deletes the newer tables of a writer in the same directory, and a repair
   * reads the open database in that way. See facebook/rocksdb#14881.
   */
  private static final Map<Integer, Integer> FIRST_GOOD_PATCH =
      Map.of(1, 2, 2, 4, 3, 2, 4, 3, 5, 1);

  private BadVersions() {}

  /**
   * Does nothing unless the version is a bad one.
   *
   * @throws IOException if it is
   */
  static void refuse(int major, int minor, int patch) throws IOException {
    int firstGood = major == 11 ? FIRST_GOOD_PATCH.getOrDefault(minor, 0) : 0;
    if (patch < firstGood) {
      throw new IOException(
          "org.rocksdb:rocksdbjni %s.%s.%s has a bug that deletes live tables; use the version on which troupe-sharding depends, or %1$s.%2$s.%4$s"
              .formatted(major, minor, patch, firstGood));
    }
  }
}
