package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.util.NavigableSet;
import java.util.Optional;

/** Finds the backups that need a key. All objects of a backup have the key of its manifest. */
final class KeyUse {
  private KeyUse() {}

  /** Fails also for a target without backups, which is most likely mistyped. Blocks. */
  static void requireNone(URI uri, int keyId) throws IOException {
    try (BackupTarget target = Targets.open(uri)) {
      NavigableSet<BackupId> ids = new Catalog(target).ids("");
      if (ids.isEmpty()) {
        throw new IOException(target + " has no backup: name the targets that the nodes write to");
      }
      for (BackupId id : ids.descendingSet()) {
        if (EncryptedTarget.keyOf(target, id.manifest()).equals(Optional.of(keyId))) {
          throw new IOException(
              "backup %s in %s needs key %s: retire the key when the chain of that backup is deleted"
                  .formatted(id, target, Integer.toUnsignedString(keyId)));
        }
      }
    }
  }
}
