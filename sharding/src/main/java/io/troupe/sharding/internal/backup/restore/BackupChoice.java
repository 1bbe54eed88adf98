package io.troupe.sharding.internal.backup.restore;

import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.proto.backup.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Says which backup of a target is to be restored. */
public interface BackupChoice {
  /**
   * Returns its manifest.
   *
   * @param begun the id of the backup whose restore was interrupted
   */
  Manifest in(Catalog catalog, Optional<String> begun) throws IOException;

  /** The old cluster may have added increments since a restore began, so that one goes on. */
  static BackupChoice newest() {
    return (catalog, begun) ->
        begun.isPresent() ? catalog.find(begun.get()) : lastBefore(Instant.MAX).in(catalog, begun);
  }

  static BackupChoice withId(String id) {
    return (catalog, begun) -> catalog.find(id);
  }

  /** Only {@link #withId} passes over a backup that may have lost its manifest. */
  static BackupChoice lastBefore(Instant time) {
    return (catalog, begun) -> {
      Manifest last = catalog.lastBefore(time);
      if (begun.isEmpty()) {
        catalog.requireNoneLostAfter(last, time);
      }
      return last;
    };
  }
}
