package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Deletes the old chains of one store, and what its failed backups left. Touches nothing else in
 * the target. Blocks. If it is interrupted, all backups that are left are whole.
 */
public final class Retention {
  /**
   * An attempt that wrote nothing for so long has failed. If not, it notices that before it
   * completes.
   */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  private final BackupTarget target;
  private final Catalog catalog;
  private final List<BackupTarget.Entry> entries;
  private final NavigableSet<BackupId> ids;

  /** The last backup of each chain, by the chain's full backup. */
  private final NavigableMap<BackupId, BackupId> chains = new TreeMap<>();

  private final Map<BackupId.Attempt, List<BackupTarget.Entry>> pieces = new HashMap<>();

  private Retention(BackupTarget target, long store) throws IOException {
    this.target = target;
    this.catalog = new Catalog(target);
    this.entries = target.list(BackupId.prefixOf(store));
    this.ids = Catalog.idsIn(entries);
    ids.forEach(id -> chains.put(id.withNumber(0), id));
    for (BackupTarget.Entry entry : entries) {
      BackupId.ofPiece(entry.name())
          .ifPresent(
              attempt -> pieces.computeIfAbsent(attempt, any -> new ArrayList<>()).add(entry));
    }
  }

  /**
   * Deletes each chain whose last backup is older than {@code keep}, if a later chain has a full
   * backup that is intact. That one is read whole when there is a chain to delete. A chain stays if
   * its key is missing, or if it ends at a later moment than the intact part of that later chain.
   *
   * @param store when the store was founded, in milliseconds since 1970
   * @return the names of the deleted chains
   */
  public static List<String> apply(BackupTarget target, long store, Duration keep, long nowMillis)
      throws IOException {
    Retention retention = new Retention(target, store);
    retention.deleteLeftovers();
    return retention.deleteChainsBefore(Instant.ofEpochMilli(nowMillis).minus(keep));
  }

  private List<String> deleteChainsBefore(Instant limit) throws IOException {
    List<BackupId> old = new ArrayList<>();
    for (BackupId last : chains.values()) {
      if (!last.equals(ids.last()) && timeOf(last).isBefore(limit) && hasKeysOf(last)) {
        old.add(last);
      }
    }
    List<String> deleted = new ArrayList<>();
    int intact = old.isEmpty() ? 0 : newestIntactChainAfter(old.getFirst());
    for (BackupId last : old) {
      if (last.chain() < intact && !isAheadOf(last, intact)) {
        deleteChain(last);
        deleted.add(last.chainName());
      }
    }
    return deleted;
  }

  private boolean hasKeysOf(BackupId last) throws IOException {
    try {
      catalog.requireKeysOfChain(last);
      return true;
    } catch (UnreadableBackupException.MissingKey e) {
      return false;
    }
  }

  /** Reads the increments of the later chain whole, up to the first that is not behind. */
  private boolean isAheadOf(BackupId last, int laterChain) throws IOException {
    try {
      Manifest end = catalog.manifest(new BackupId(last.store(), laterChain, 0));
      while (Catalog.laterInChainBefore(end, ids).contains(last)
          || catalog.ifLater(last, end).isPresent()) {
        Manifest next = readWhole(BackupId.of(end).withNumber(end.getNumber() + 1));
        Catalog.requireParent(end, next);
        end = next;
      }
      return false;
    } catch (UnreadableBackupException missingOrDamaged) {
      return true;
    }
  }

  private Manifest readWhole(BackupId id) throws IOException {
    Manifest manifest = catalog.manifest(id);
    for (int index = 0; index < manifest.getPiecesCount(); index++) {
      catalog.records(manifest, index);
    }
    return manifest;
  }

  private Instant timeOf(BackupId id) throws IOException {
    try {
      return Instant.ofEpochMilli(catalog.manifest(id).getMoment().getMillis());
    } catch (UnreadableBackupException e) {
      return lastWritten(entries.stream().filter(it -> it.name().equals(id.manifest())).toList());
    }
  }

  /** Returns 0 if there is none. */
  private int newestIntactChainAfter(BackupId id) throws IOException {
    for (BackupId full : chains.tailMap(id, false).descendingKeySet()) {
      try {
        return readWhole(full).getChain();
      } catch (UnreadableBackupException e) {
        // An earlier chain may be intact.
      }
    }
    return 0;
  }

  private void deleteChain(BackupId last) throws IOException {
    for (BackupId id : ids.subSet(last.withNumber(0), true, last, true).descendingSet()) {
      target.delete(id.manifest());
    }
    for (Map.Entry<BackupId.Attempt, List<BackupTarget.Entry>> attempt : pieces.entrySet()) {
      if (attempt.getKey().backup().chain() == last.chain()) {
        delete(attempt.getValue());
      }
    }
  }

  /** Ages are measured by the target's clock alone. */
  private void deleteLeftovers() throws IOException {
    Instant limit = lastWritten(entries).minus(ABANDONED_AFTER);
    Map<BackupId, Long> attempts =
        pieces.keySet().stream()
            .collect(Collectors.groupingBy(BackupId.Attempt::backup, Collectors.counting()));
    for (Map.Entry<BackupId.Attempt, List<BackupTarget.Entry>> attempt : pieces.entrySet()) {
      BackupId id = attempt.getKey().backup();
      BackupId last = chains.get(id.withNumber(0));
      boolean hasFailed =
          (last == null || id.number() > last.number())
              ? lastWritten(attempt.getValue()).isBefore(limit)
              : attempts.getOrDefault(id, 0L) > 1 && isOvertaken(attempt.getKey());
      if (hasFailed) {
        delete(attempt.getValue());
      }
    }
    delete(
        entries.stream()
            .filter(it -> DirectoryTarget.isTemporary(it.name()) && it.written().isBefore(limit))
            .toList());
  }

  private boolean isOvertaken(BackupId.Attempt attempt) throws IOException {
    try {
      return !catalog.manifest(attempt.backup()).getAttempt().equals(attempt.name());
    } catch (UnreadableBackupException e) {
      return false;
    }
  }

  private static Instant lastWritten(List<BackupTarget.Entry> objects) {
    return objects.stream()
        .map(BackupTarget.Entry::written)
        .max(Instant::compareTo)
        .orElse(Instant.EPOCH);
  }

  private void delete(List<BackupTarget.Entry> objects) throws IOException {
    for (BackupTarget.Entry object : objects) {
      target.delete(object.name());
    }
  }
}
