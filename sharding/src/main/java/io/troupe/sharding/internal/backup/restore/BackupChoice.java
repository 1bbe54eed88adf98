package io.troupe.sharding.internal.backup.restore;

import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Catalog.Incomplete;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.proto.backup.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Says which backup of a target is to be restored. */
public interface BackupChoice {
  /**
   * A backup, and the later ones without a manifest that it stands in for.
   *
   * @param passedOver the latest first
   */
  record Chosen(Manifest backup, List<Incomplete> passedOver) {
    /** Returns a line for the operator if a backup is passed over. */
    Optional<String> notice() {
      Backup taken = Manifests.describe(backup);
      return passedOver.stream()
          .findFirst()
          .map(it ->
              ("backup %s has pieces but no manifest: it was interrupted, is being taken, or"
                      + " has lost its manifest. The newest whole backup is %s, of %s")
                  .formatted(it.id(), taken.id(), taken.time()));
    }

    void requireNoneThat(Predicate<Incomplete> mustNotBePassed) throws IOException {
      Optional<Incomplete> lost = passedOver.stream().filter(mustNotBePassed).findFirst();
      if (lost.isPresent()) {
        Backup earlier = Manifests.describe(backup);
        throw new IOException(
            "backup %s %s. To take the earlier backup of %s, add --backup %s, or give that id"
                .formatted(
                    lost.get().id(),
                    lost.get().wasWhole()
                        ? "was whole, and has lost its manifest"
                        : "has pieces but no manifest: it is being taken, was interrupted, or has"
                            + " lost its manifest",
                    earlier.time(),
                    earlier.id()));
      }
    }
  }

  /**
   * Returns the backup, for a caller that tells the operator what is passed over.
   *
   * @param begun the id of the backup whose restore was interrupted
   */
  Chosen choose(Catalog catalog, Optional<String> begun) throws IOException;

  /** Returns the backup's manifest, and fails rather than pass over another backup in silence. */
  default Manifest in(Catalog catalog, Optional<String> begun) throws IOException {
    Chosen chosen = choose(catalog, begun);
    chosen.requireNoneThat(any -> begun.isEmpty());
    return chosen.backup();
  }

  /** The old cluster may have added increments since a restore began, so that one goes on. */
  static BackupChoice newest() {
    return (catalog, begun) -> {
      Manifest last =
          begun.isPresent() ? catalog.find(begun.get()) : catalog.lastBefore(Instant.MAX);
      return new Chosen(last, catalog.incompleteAfter(last, Instant.MAX));
    };
  }

  static BackupChoice withId(String id) {
    return (catalog, begun) -> new Chosen(catalog.find(id), List.of());
  }

  static BackupChoice lastBefore(Instant time) {
    return (catalog, begun) -> {
      Manifest last = catalog.lastBefore(time);
      return new Chosen(last, catalog.incompleteAfter(last, time));
    };
  }
}
