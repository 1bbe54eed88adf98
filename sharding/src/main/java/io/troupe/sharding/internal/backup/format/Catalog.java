package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.BackupRecords;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Piece;
import io.troupe.sharding.internal.shard.machine.backup.RowRecords;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds and reads the backups in a target. Objects with other names are ignored. All methods block.
 * Thread-safe.
 */
public final class Catalog {
  static final int MAX_MANIFEST_BYTES = 64 << 20;
  private static final int MAX_USUAL_PIECE_BYTES = 8 << 20;

  /** The JDK copies each read of a file through native memory of its size. */
  private static final int READ_BYTES = 256 << 10;

  private final BackupTarget target;

  public Catalog(BackupTarget target) {
    this.target = target;
  }

  /** Returns the first piece of some backups that a listing lacks, or has with another size. */
  static Optional<String> firstLost(List<Manifest> backups, List<BackupTarget.Entry> listing) {
    Map<String, Long> sizes = sizesIn(listing);
    for (Manifest backup : backups) {
      for (int index = 0; index < backup.getPiecesCount(); index++) {
        String piece = Manifests.pieceName(backup, index);
        if (sizes.getOrDefault(piece, 0L) != backup.getPieces(index).getBytes()) {
          return Optional.of(piece);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the last backup in the chain of a given one. Reads only the later manifests. */
  public Manifest endOfChain(Manifest backup) throws IOException {
    Manifest end = backup;
    while (exists(BackupId.of(end).withNumber(end.getNumber() + 1))) {
      Manifest next = manifest(BackupId.of(end).withNumber(end.getNumber() + 1));
      requireParent(end, next);
      end = next;
    }
    return end;
  }

  /** Fails if the key of a chain's first or last manifest is missing. Ignores damage. */
  void requireKeysOfChain(BackupId last) throws IOException {
    for (BackupId id : List.of(last, last.withNumber(0))) {
      try {
        manifest(id);
      } catch (UnreadableBackupException.MissingKey e) {
        throw e;
      } catch (UnreadableBackupException e) {
        // The other manifest may still tell.
      }
    }
  }

  static Map<String, Long> sizesIn(List<BackupTarget.Entry> listing) {
    Map<String, Long> sizes = new HashMap<>();
    listing.forEach(entry -> sizes.put(entry.name(), entry.bytes()));
    return sizes;
  }

  boolean exists(BackupId id) throws IOException {
    Optional<InputStream> manifest = target.read(id.manifest());
    if (manifest.isPresent()) {
      manifest.get().close();
    }
    return manifest.isPresent();
  }

  /**
   * Returns all backups that have a readable manifest, by store, and the oldest first.
   *
   * @param unreadable gets a message for each other manifest
   */
  public List<Backup> list(Consumer<String> unreadable) throws IOException {
    List<Backup> found = new ArrayList<>();
    for (BackupId id : ids("")) {
      try {
        found.add(Manifests.describe(manifest(id)));
      } catch (UnreadableBackupException e) {
        unreadable.accept(e.getMessage());
      }
    }
    return found;
  }

  /** Returns the ids of the backups that have pieces but no manifest, in their order. */
  public List<String> incomplete() throws IOException {
    return incompleteIn(target.list("")).stream().map(BackupId::toString).toList();
  }

  private static NavigableSet<BackupId> incompleteIn(List<BackupTarget.Entry> entries) {
    NavigableSet<BackupId> ids = new TreeSet<>();
    entries.forEach(entry -> BackupId.ofPiece(entry.name()).ifPresent(it -> ids.add(it.backup())));
    idsIn(entries).forEach(ids::remove);
    return ids;
  }

  /**
   * A backup that has pieces but no manifest.
   *
   * @param wasWhole whether a later backup builds on it. Nothing else tells a backup that has lost
   *     its manifest from one that was interrupted
   */
  public record Incomplete(String id, boolean wasWhole) {}

  /**
   * Returns the backups without a manifest that may be later than {@code chosen}, and still before
   * {@code time}; the latest first.
   *
   * @param chosen the result of {@link #lastBefore} for that time
   */
  public List<Incomplete> incompleteAfter(Manifest chosen, Instant time) throws IOException {
    BackupId id = BackupId.of(chosen);
    List<BackupTarget.Entry> entries = target.list("");
    NavigableSet<BackupId> whole = idsIn(entries);
    NavigableSet<BackupId> later = takenAfter(chosen, whole);
    List<Incomplete> found = new ArrayList<>();
    for (BackupId lost : takenAfter(chosen, incompleteIn(entries)).descendingSet()) {
      boolean isTooLate =
          hasBackupFrom(time, later.headSet(lost, false), lost.store())
              || (lost.store() != id.store() && !Instant.ofEpochMilli(lost.store()).isBefore(time));
      if (!isTooLate && !wasTakenDuring(chosen, lost, entries)) {
        found.add(new Incomplete(lost.toString(), /* wasWhole= */ false));
        BackupId parent = lost.withNumber(Math.max(0, lost.number() - 1));
        if (!parent.equals(lost) && !whole.contains(parent)) {
          found.add(new Incomplete(parent.toString(), /* wasWhole= */ true));
        }
      }
    }
    return found;
  }

  /** Returns the backups that may have been taken after one. */
  private static NavigableSet<BackupId> takenAfter(Manifest backup, NavigableSet<BackupId> ids) {
    NavigableSet<BackupId> later = new TreeSet<>(ids.tailSet(BackupId.of(backup), false));
    later.addAll(laterInChainBefore(backup, ids));
    return later;
  }

  /** Returns whether one of these backups is of a store, and not before a time. */
  private boolean hasBackupFrom(Instant time, NavigableSet<BackupId> ids, long store)
      throws IOException {
    for (BackupId id : ids) {
      if (id.store() == store && !isBefore(manifest(id), time)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isBefore(Manifest backup, Instant time) {
    return Instant.ofEpochMilli(backup.getMoment().getMillis()).isBefore(time);
  }

  /** Returns whether an increment is known to be later than all attempts at another backup. */
  private static boolean wasTakenDuring(
      Manifest increment, BackupId other, List<BackupTarget.Entry> entries) {
    return entries.stream()
        .flatMap(entry -> BackupId.ofPiece(entry.name()).stream())
        .filter(attempt -> attempt.backup().equals(other))
        .allMatch(attempt -> attempt.name().equals(increment.getTakenDuring()));
  }

  /** Returns the backup with an id. */
  public Manifest find(String id) throws IOException {
    return manifest(existing(id));
  }

  BackupId existing(String id) throws IOException {
    Optional<BackupId> parsed = BackupId.parse(id);
    if (parsed.isEmpty() || !exists(parsed.get())) {
      throw new IOException(
          target
              + " has no backup with the id '"
              + id
              + "': `troupe backup list TARGET` shows the ids");
    }
    return parsed.get();
  }

  /**
   * Returns the last backup before a time. Fails if several stores have one, and rather than pass
   * over an unreadable manifest that may be the right one.
   */
  public Manifest lastBefore(Instant time) throws IOException {
    NavigableSet<BackupId> ids = ids("");
    Map<Long, Manifest> ofStores = new TreeMap<>();
    for (BackupId id : ids.descendingSet()) {
      if (!ofStores.containsKey(id.store())) {
        Manifest manifest = manifest(id);
        if (isBefore(manifest, time)) {
          Manifest byNumbers = lastOfOverlap(manifest, ids, time);
          ofStores.put(id.store(), lastByMoments(byNumbers, ids.headSet(id, true), time));
        }
      }
    }
    if (ofStores.isEmpty()) {
      throw new IOException(target + " has no backup" + (ids.isEmpty() ? "" : " before " + time));
    } else if (ofStores.size() > 1) {
      throw new IOException(
          target
              + " has backups of "
              + ofStores.size()
              + " clusters: name one by its id, such as "
              + ofStores.values().stream()
                  .map(Manifests::describe)
                  .map(backup -> backup.id() + " of " + backup.time())
                  .collect(Collectors.joining(" or ")));
    }
    return ofStores.values().iterator().next();
  }

  /** Returns a backup, unless the chain before it has a later one that is still before a time. */
  private Manifest lastOfOverlap(Manifest backup, NavigableSet<BackupId> ids, Instant time)
      throws IOException {
    for (BackupId id : laterInChainBefore(backup, ids).descendingSet()) {
      Manifest later = manifest(id);
      if (isBefore(later, time)) {
        return later;
      }
    }
    return backup;
  }

  /**
   * Returns a backup, unless any chain of its store has a later moment that is still before a time.
   * A node that has lost the lock may complete its backup late, and then the numbers mislead.
   */
  private Manifest lastByMoments(Manifest backup, NavigableSet<BackupId> ids, Instant time)
      throws IOException {
    Manifest last = backup;
    BackupId id = ids.last();
    while (id != null && id.store() == backup.getStore()) {
      Optional<Manifest> later = ifLater(id, last);
      last = later.filter(it -> isBefore(it, time)).orElse(last);
      id = ids.lower(later.isPresent() ? id : id.withNumber(0));
    }
    return last;
  }

  /**
   * Returns a backup if it is readable, and later than another by the generations of the shards and
   * by the clock. Each alone can go back: generations do so when nodes start from old disks.
   */
  Optional<Manifest> ifLater(BackupId id, Manifest other) throws IOException {
    try {
      return Optional.of(manifest(id))
          .filter(it -> it.getMoment().getMillis() > other.getMoment().getMillis())
          .filter(
              it -> Manifests.generation(it.getMoment()) > Manifests.generation(other.getMoment()));
    } catch (UnreadableBackupException e) {
      return Optional.empty(); // damage in an old chain must not stop the restore of a new chain
    }
  }

  /** Returns the increments of the chain before a backup's that were taken after that backup. */
  static NavigableSet<BackupId> laterInChainBefore(Manifest backup, NavigableSet<BackupId> ids) {
    BackupId first =
        new BackupId(backup.getStore(), backup.getChain() - 1, backup.getOverlapFrom());
    return backup.getOverlapFrom() == 0
        ? Collections.emptyNavigableSet()
        : ids.subSet(first, true, first.withNumber(Integer.MAX_VALUE), true);
  }

  /**
   * Returns the last readable backup of a backup's store, and that of each store that was founded
   * later, and so may have been restored from it.
   */
  public List<Manifest> lastSince(Manifest backup) throws IOException {
    Map<Long, Manifest> ofStores = new TreeMap<>();
    for (BackupId id : ids("").tailSet(BackupId.of(backup), false).descendingSet()) {
      try {
        if (!ofStores.containsKey(id.store())) {
          ofStores.put(id.store(), manifest(id));
        }
      } catch (UnreadableBackupException e) {
        // It may be the reason why an earlier one is restored.
      }
    }
    return List.copyOf(ofStores.values());
  }

  /**
   * Returns the backups of a backup's store that were taken after it.
   *
   * @param unreadable is told why a manifest is left out
   */
  public List<Manifest> laterOfStore(Manifest backup, Consumer<String> unreadable)
      throws IOException {
    List<Manifest> later = new ArrayList<>();
    for (BackupId id : takenAfter(backup, ids(BackupId.prefixOf(backup.getStore())))) {
      try {
        later.add(manifest(id));
      } catch (UnreadableBackupException e) {
        unreadable.accept(e.getMessage());
      }
    }
    later.removeIf(it ->
        it.getChain() != backup.getChain()
            && it.getMoment().getMillis() < backup.getMoment().getMillis());
    return later;
  }

  /** Returns the id that the next full backup of a store gets. */
  BackupId nextFull(long store) throws IOException {
    NavigableSet<BackupId> ids = ids(BackupId.prefixOf(store));
    return new BackupId(store, ids.isEmpty() ? 1 : ids.last().chain() + 1, 0);
  }

  /** Returns the erasures that a backup lists. Reads none of its other pieces. */
  public List<Erased> erasures(Manifest backup) throws IOException {
    List<Erased> erasures = new ArrayList<>();
    for (int index = 0; index < backup.getPiecesCount(); index++) {
      if (backup.getPieces(index).getHasErasures()) {
        records(backup, index).stream()
            .filter(BackupRecord::hasErased)
            .forEach(record -> erasures.add(record.getErased()));
      }
    }
    return erasures;
  }

  /** Returns the manifests that a restore of a backup needs, from the full backup to that one. */
  public List<Manifest> chainTo(Manifest last) throws IOException {
    List<Manifest> chain = new ArrayList<>(List.of(last));
    while (chain.getLast().getNumber() > 0) {
      chain.add(parentOf(chain.getLast()));
    }
    Collections.reverse(chain);
    return chain;
  }

  public Manifest parentOf(Manifest increment) throws IOException {
    Manifest parent = manifest(BackupId.of(increment).withNumber(increment.getNumber() - 1));
    requireParent(parent, increment);
    return parent;
  }

  static void requireParent(Manifest parent, Manifest increment) throws UnreadableBackupException {
    if (!Manifests.hash(parent).equals(increment.getParent())) {
      throw new UnreadableBackupException(
          BackupId.of(increment).manifest(),
          "does not continue "
              + BackupId.of(parent).manifest()
              + ": one of them belongs to another chain");
    }
  }

  /** Reads a piece of a backup, and checks it. */
  public List<BackupRecord> records(Manifest manifest, int index) throws IOException {
    Piece piece = manifest.getPieces(index);
    String name = Manifests.pieceName(manifest, index);
    byte[] object = read(name, in -> readPiece(name, in, piece.getBytes()));
    List<BackupRecord> records =
        ObjectFraming.open(name, object, BackupRecords.parser()).getRecordsList();
    if (ObjectFraming.checksum(object) != piece.getChecksum()
        || records.size() != piece.getRecords()) {
      throw new UnreadableBackupException(name, "belongs to another backup");
    }
    for (BackupRecord record : records) {
      if (record.getBodyCase() == BackupRecord.BodyCase.BODY_NOT_SET) {
        throw new UnreadableBackupException(
            name, "has a record that this release does not know: use a later release of Troupe");
      } else if (RowRecords.includes(record)
          && !(manifest.getHasRows() && RowRecords.isWellFormed(record))) {
        throw new UnreadableBackupException(
            name, "is damaged: it has an impossible receipt, outbox message or timer");
      } else if (record.hasBlock()
          && !(manifest.getHasBlocks()
              && Integer.compareUnsigned(
                      record.getBlock().getShard(), manifest.getMoment().getShards())
                  < 0)) {
        throw new UnreadableBackupException(
            name, "is damaged: it has an impossible block of events");
      }
    }
    return records;
  }

  NavigableSet<BackupId> ids(String prefix) throws IOException {
    return idsIn(target.list(prefix));
  }

  static NavigableSet<BackupId> idsIn(List<BackupTarget.Entry> entries) {
    NavigableSet<BackupId> ids = new TreeSet<>();
    entries.forEach(entry -> BackupId.ofManifest(entry.name()).ifPresent(ids::add));
    return ids;
  }

  Manifest manifest(BackupId id) throws IOException {
    String name = id.manifest();
    Manifest manifest = ObjectFraming.open(name, read(name, MAX_MANIFEST_BYTES), Manifest.parser());
    if (!BackupId.of(manifest).equals(id)) {
      throw new UnreadableBackupException(
          name, "belongs to another backup, " + BackupId.of(manifest));
    }
    if (!Manifests.isWellFormed(manifest)) {
      throw new UnreadableBackupException(name, "is damaged: it has impossible values");
    }
    return manifest;
  }

  /** Fills one array. Beyond the usual size of a piece, it takes memory only for what is there. */
  private static byte[] readPiece(String name, InputStream in, int bytes) throws IOException {
    byte[] object = new byte[Math.min(bytes, MAX_USUAL_PIECE_BYTES)];
    int length = 0;
    for (int read = 1; read > 0 && length < bytes; length += read) {
      if (length == object.length) {
        object = Arrays.copyOf(object, (int) Math.min(bytes, 2L * length));
      }
      read = in.readNBytes(object, length, Math.min(READ_BYTES, object.length - length));
    }
    if (length < bytes) {
      return Arrays.copyOf(object, length);
    } else if (in.read() >= 0) {
      throw new UnreadableBackupException(
          name, "is longer than its manifest says: it is damaged, or belongs to another backup");
    }
    return object;
  }

  byte[] read(String name, int maxBytes) throws IOException {
    return read(name, in -> in.readNBytes(maxBytes));
  }

  private interface Reader {
    byte[] read(InputStream in) throws IOException;
  }

  private byte[] read(String name, Reader reader) throws IOException {
    InputStream in =
        target.read(name).orElseThrow(() -> new UnreadableBackupException(name, "is missing"));
    try (in) {
      return reader.read(in);
    } catch (UnreadableBackupException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException("cannot read " + name + " in " + target + ": " + e.getMessage(), e);
    }
  }
}
