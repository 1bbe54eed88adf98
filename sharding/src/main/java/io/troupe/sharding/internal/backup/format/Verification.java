package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads backups whole, and tells what would fail their restore. Blocks. */
public final class Verification {
  private static final int MAX_PROBLEMS = 100;

  private final Catalog catalog;
  private final List<Manifest> readable = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  private Verification(BackupTarget target) {
    this.catalog = new Catalog(target);
  }

  /** Returns the first problems of all backups in a target. That there is no backup is one. */
  public static List<String> ofAll(BackupTarget target, Consumer<Progress> progress)
      throws IOException {
    Verification verification = new Verification(target);
    Map<BackupId, BackupId> lastOfChains = new TreeMap<>();
    verification.catalog.ids("").forEach(id -> lastOfChains.put(id.withNumber(0), id));
    if (lastOfChains.isEmpty()) {
      return List.of(target + " has no backup");
    }
    return verification.run(lastOfChains.values(), progress);
  }

  /** Returns the first problems of a backup, and of the earlier ones that it needs. */
  public static List<String> of(BackupTarget target, String id, Consumer<Progress> progress)
      throws IOException {
    Verification verification = new Verification(target);
    return verification.run(List.of(verification.catalog.existing(id)), progress);
  }

  private List<String> run(Collection<BackupId> lastOfChains, Consumer<Progress> progress)
      throws IOException {
    for (BackupId last : lastOfChains) {
      readManifests(last);
    }
    long total = readable.stream().mapToLong(it -> Manifests.describe(it).bytes()).sum();
    long done = 0;
    for (Manifest manifest : readable) {
      for (int index = 0; index < manifest.getPiecesCount() && hasRoom(); index++) {
        try {
          catalog.records(manifest, index);
        } catch (UnreadableBackupException e) {
          note(BackupId.of(manifest), e);
        }
        done += manifest.getPieces(index).getBytes();
        progress.accept(new Progress("verifying bytes", done, total));
      }
    }
    return List.copyOf(problems);
  }

  private void readManifests(BackupId last) throws IOException {
    Manifest parent = null;
    for (int number = 0; number <= last.number() && hasRoom(); number++) {
      Manifest manifest = null;
      try {
        manifest = catalog.manifest(last.withNumber(number));
        readable.add(manifest);
        if (parent != null) {
          Catalog.requireParent(parent, manifest);
        }
      } catch (UnreadableBackupException.MissingKey | UnreadableBackupException.NotEncrypted e) {
        note(last.withNumber(number), e);
        return; // the rest of the chain would say the same, and leave no room for other problems
      } catch (UnreadableBackupException e) {
        note(last.withNumber(number), e);
      }
      parent = manifest;
    }
  }

  private boolean hasRoom() {
    return problems.size() < MAX_PROBLEMS;
  }

  private void note(BackupId id, UnreadableBackupException problem) {
    problems.add(id + " and its later increments cannot be restored: " + problem.getMessage());
  }
}
