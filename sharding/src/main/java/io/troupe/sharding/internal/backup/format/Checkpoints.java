package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.proto.cut.Checkpoint;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the checkpoint from which an interrupted full backup can go on. Blocks. */
public final class Checkpoints {

  private Checkpoints() {}

  /**
   * Returns the last checkpoint of a store's next full backup. One that is unreadable, lacks a
   * piece or has another key than the target does not count, and is deleted.
   */
  public static Optional<Checkpoint> find(BackupTarget target, long store) throws IOException {
    Catalog catalog = new Catalog(target);
    List<BackupTarget.Entry> entries = target.list(catalog.nextFull(store).prefixOfPieces());
    List<String> lastFirst =
        entries.stream()
            .map(BackupTarget.Entry::name)
            .filter(name -> name.endsWith(BackupId.CHECKPOINT_ENDING))
            .sorted(Comparator.reverseOrder())
            .toList();
    for (String name : lastFirst) {
      Optional<Checkpoint> usable =
          read(catalog, name)
              .filter(it -> keyOf(it).equals(EncryptedTarget.keyOf(target)))
              .filter(it -> Catalog.firstLost(List.of(it.getManifest()), entries).isEmpty());
      if (usable.isPresent()) {
        return usable;
      }
      target.delete(name);
    }
    return Optional.empty();
  }

  /** Deletes a checkpoint. Its pieces go when the full backup is complete. */
  public static void delete(BackupTarget target, Checkpoint checkpoint) throws IOException {
    target.delete(nameOf(checkpoint));
  }

  static String nameOf(Checkpoint checkpoint) {
    return Manifests.attempt(checkpoint.getManifest()).checkpoint(checkpoint.getNumber());
  }

  private static Optional<Checkpoint> read(Catalog catalog, String name) throws IOException {
    try {
      byte[] object = catalog.read(name, Catalog.MAX_MANIFEST_BYTES);
      return Optional.of(ObjectFraming.open(name, object, Checkpoint.parser()))
          .filter(it -> nameOf(it).equals(name))
          .filter(it -> it.getShardsCount() == it.getCut().getGenerationsCount());
    } catch (UnreadableBackupException e) {
      return Optional.empty();
    }
  }

  private static Optional<Integer> keyOf(Checkpoint checkpoint) {
    return checkpoint.hasKey() ? Optional.of(checkpoint.getKey()) : Optional.empty();
  }
}
