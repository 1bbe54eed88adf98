package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.KeyFile;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.format.Verification;
import io.troupe.sharding.internal.node.job.GuardedProgress;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lists and verifies the backups in a target, such as {@code file:///var/backups}. Needs neither a
 * cluster nor Pekko, and writes nothing to the target. Also makes the keys that encrypt backups.
 * All methods block, and throw an {@link IOException} with a message for the operator if the target
 * cannot be read.
 */
public final class Backups {
  private Backups() {}

  /**
   * Returns the complete backups, by cluster, and the oldest first. Reads only their manifests.
   *
   * @param unreadable gets a message for each backup that is left out because its manifest is
   *     damaged, is encrypted, or has a later format
   */
  public static List<Backup> list(URI target, Consumer<String> unreadable) throws IOException {
    requireNonNull(target, "target");
    requireNonNull(unreadable, "unreadable");
    try (BackupTarget opened = Targets.open(target)) {
      return List.copyOf(new Catalog(opened).list(unreadable));
    }
  }

  /**
   * As {@link #list(URI, Consumer)}, for encrypted backups. A backup that is not encrypted, or
   * whose key the file lacks, is unreadable.
   */
  public static List<Backup> list(URI target, Path keyFile, Consumer<String> unreadable)
      throws IOException {
    requireNonNull(target, "target");
    requireNonNull(keyFile, "keyFile");
    requireNonNull(unreadable, "unreadable");
    try (BackupTarget opened = Targets.open(target, Optional.of(keyFile))) {
      return List.copyOf(new Catalog(opened).list(unreadable));
    }
  }

  /**
   * Returns the ids of the backups that have pieces but no manifest, in the order of {@link #list}.
   * Such a backup is being taken, was interrupted, or has lost its manifest: the target does not
   * tell which. It cannot be restored, and is no problem for {@code verify} unless a later
   * increment needs it.
   */
  public static List<String> incomplete(URI target) throws IOException {
    requireNonNull(target, "target");
    try (BackupTarget opened = Targets.open(target)) {
      return new Catalog(opened).incomplete();
    }
  }

  /**
   * Reads all backups whole, and checks them.
   *
   * @return the first 100 problems; empty if there are backups, and all can be restored
   */
  public static List<String> verify(URI target, Consumer<Progress> progress) throws IOException {
    requireNonNull(target, "target");
    requireNonNull(progress, "progress");
    try (BackupTarget opened = Targets.open(target)) {
      return Verification.ofAll(opened, new GuardedProgress(progress));
    }
  }

  /**
   * Reads one backup whole, with the earlier ones that it needs, and checks them.
   *
   * @param id a {@link Backup#id}
   * @return the first 100 problems; empty if it can be restored
   * @throws IOException also if there is no such backup
   */
  public static List<String> verify(URI target, String id, Consumer<Progress> progress)
      throws IOException {
    requireNonNull(target, "target");
    requireNonNull(id, "id");
    requireNonNull(progress, "progress");
    try (BackupTarget opened = Targets.open(target)) {
      return Verification.of(opened, id, new GuardedProgress(progress));
    }
  }

  /**
   * As {@link #verify(URI, Consumer)}, for encrypted backups. An object that is not encrypted, or
   * whose key the file lacks, is a problem.
   */
  public static List<String> verify(URI target, Path keyFile, Consumer<Progress> progress)
      throws IOException {
    requireNonNull(target, "target");
    requireNonNull(keyFile, "keyFile");
    requireNonNull(progress, "progress");
    try (BackupTarget opened = Targets.open(target, Optional.of(keyFile))) {
      return Verification.ofAll(opened, new GuardedProgress(progress));
    }
  }

  /** As {@link #verify(URI, String, Consumer)}, for an encrypted backup. */
  public static List<String> verify(
      URI target, Path keyFile, String id, Consumer<Progress> progress) throws IOException {
    requireNonNull(target, "target");
    requireNonNull(keyFile, "keyFile");
    requireNonNull(id, "id");
    requireNonNull(progress, "progress");
    try (BackupTarget opened = Targets.open(target, Optional.of(keyFile))) {
      return Verification.of(opened, id, new GuardedProgress(progress));
    }
  }

  /**
   * Makes a file for {@code troupe.sharding.backup.key-file}, with one key. Only its owner may read
   * it.
   *
   * @return the id of the key, which is no secret
   * @throws IOException also if the file exists
   */
  public static long createKeyFile(Path keyFile) throws IOException {
    requireNonNull(keyFile, "keyFile");
    return KeyFile.create(keyFile);
  }

  /**
   * Adds a key to a key file, for all further backups. The earlier keys stay, and so do the file's
   * owner and permissions. A reader sees the old file or the new one. A node that still has the old
   * file cannot go on with such backups, so unless all nodes read one file, call {@link #addKey}.
   *
   * @return the id of the new key
   */
  public static long rotateKey(Path keyFile) throws IOException {
    requireNonNull(keyFile, "keyFile");
    return KeyFile.rotate(keyFile);
  }

  /**
   * Adds a key as {@link #rotateKey} does, but the key encrypts nothing yet. Give the file to all
   * nodes, and then call {@link #activateKey}.
   *
   * @return the id of the new key
   */
  public static long addKey(Path keyFile) throws IOException {
    requireNonNull(keyFile, "keyFile");
    return KeyFile.add(keyFile);
  }

  /**
   * Has a key of the file encrypt all further backups. Call it when all nodes have that key.
   *
   * @throws IOException also if the file has no such key
   */
  public static void activateKey(Path keyFile, long key) throws IOException {
    requireNonNull(keyFile, "keyFile");
    KeyFile.activate(keyFile, key);
  }

  /**
   * Removes a key from the file for good.
   *
   * @param targets all that have backups with keys of this file; at least one
   * @throws IOException also if the key encrypts new backups, if a backup in a target needs it, or
   *     if a target has no backup. The file is then unchanged
   */
  public static void retireKey(Path keyFile, long key, List<URI> targets) throws IOException {
    requireNonNull(keyFile, "keyFile");
    requireNonNull(targets, "targets");
    if (targets.isEmpty()) {
      throw new IllegalArgumentException("targets is empty: name those that have the backups");
    }
    KeyFile.retire(keyFile, key, List.copyOf(targets));
  }
}
