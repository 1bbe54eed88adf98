package io.troupe.sharding.internal.backup.restore;

import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import troupe.shaded.protobuf.ByteString;

/**
 * Reads the records of a chain of backups, without those that a later one has erased. Holds a few
 * pieces in memory, and the hashes of the erased ids. Blocks.
 *
 * <p>An interrupted restore goes on by counting records, so their order must depend on nothing but
 * the chain, and on the ids that are left out as erased later.
 */
public final class ChainReader {
  /** Histories are split, because a larger command would be sent in pieces, which is slow. */
  private static final int MAX_HISTORY_BYTES = 32 << 10;

  /** Takes the records. */
  public interface Sink {
    /**
     * Takes the next record.
     *
     * @param key decides the shard, as a persistence id does
     */
    void accept(String key, BackupRecord record, boolean isOfFullBackup)
        throws IOException, InterruptedException;
  }

  private final Catalog catalog;
  private final List<Manifest> chain;
  private final Consumer<Progress> progress;

  /** The last {@linkplain Manifests#layerOf layer} that erases an id, by its hash. */
  private final Map<ByteString, Integer> erasedIn = new HashMap<>();

  private final int piecesAhead;
  private final LaterErasures later;

  /** The last layer with a record that was erased later, by the hash of its id. */
  private final Map<ByteString, Integer> erasedLater = new HashMap<>();

  private int largestBytes;

  private ChainReader(
      Catalog catalog,
      List<Manifest> chain,
      LaterErasures later,
      int piecesAhead,
      Consumer<Progress> progress) {
    this.later = later;
    this.piecesAhead = piecesAhead;
    this.catalog = catalog;
    this.chain = chain;
    this.progress = progress;
  }

  /**
   * Reads and checks all that a backup needs, so that damage shows before anything is written.
   *
   * @param usualBytes a record up to this size need not count for {@link #largestBytes}
   */
  static ChainReader verified(
      Catalog catalog,
      Manifest last,
      LaterErasures later,
      int piecesAhead,
      int usualBytes,
      Consumer<Progress> progress)
      throws IOException, InterruptedException {
    ChainReader reader =
        new ChainReader(catalog, catalog.chainTo(last), later, piecesAhead, progress);
    reader.verify(usualBytes);
    return reader;
  }

  /** Reads only the erasures of a chain. Damage in another piece shows in {@link #readInto}. */
  public static ChainReader of(
      Catalog catalog, Manifest last, LaterErasures later, Consumer<Progress> progress)
      throws IOException {
    ChainReader reader = new ChainReader(catalog, catalog.chainTo(last), later, 0, progress);
    for (Manifest manifest : reader.chain) {
      catalog.erasures(manifest).forEach(it -> reader.noteErasure(it, manifest));
    }
    return reader;
  }

  /**
   * An erasure is a change, and so belongs to the last layer of its backup. One with a generation
   * is only listed, and cancels nothing of its own chain.
   */
  private void noteErasure(Erased erased, Manifest backup) {
    if (erased.getGeneration() == 0) {
      erasedIn.put(erased.getHash(), Manifests.layerOf(backup, backup.getPiecesCount()));
    }
  }

  /** The offset of a projection stays, or the projection would handle its events again. */
  private boolean isErasedLater(BackupRecord record) {
    return !later.isEmpty()
        && !OwnStates.include(record.getState().getPersistenceId())
        && (later.includes(hashOf(record))
            || (record.hasRemembered() && later.includes(IdHashes.of(keyOf(record)))));
  }

  /**
   * Returns the hashes of the ids that a verified chain has, and that were erased later; sorted.
   */
  List<ByteString> erasedLater() {
    return erasedLater.entrySet().stream()
        .filter(last -> erasedIn.getOrDefault(last.getKey(), 0) <= last.getValue())
        .map(Map.Entry::getKey)
        .sorted(ByteString.unsignedLexicographicalComparator())
        .toList();
  }

  private void verify(int usualBytes) throws IOException, InterruptedException {
    long total = bytes();
    long done = 0;
    try (PieceReader pieces = new PieceReader(catalog, chain, piecesAhead)) {
      for (Manifest manifest : chain) {
        for (int index = 0; index < manifest.getPiecesCount(); index++) {
          boolean mayHaveLargeRecord = manifest.getPieces(index).getBytes() > usualBytes;
          for (BackupRecord record : pieces.next()) {
            if (record.hasErased()) {
              noteErasure(record.getErased(), manifest);
            } else if (isErasedLater(record)) {
              erasedLater.put(IdHashes.of(keyOf(record)), Manifests.layerOf(manifest, index));
            }
            for (BackupRecord part : mayHaveLargeRecord ? split(record) : List.<BackupRecord>of()) {
              largestBytes = Math.max(largestBytes, part.getSerializedSize());
            }
          }
          done += manifest.getPieces(index).getBytes();
          progress.accept(new Progress("verifying bytes", done, total));
        }
      }
    }
  }

  /** Returns the size of the chain in its target. */
  long bytes() {
    return chain.stream().mapToLong(it -> Manifests.describe(it).bytes()).sum();
  }

  /** Returns the size of the largest record that a sink can get, if the chain is verified. */
  int largestBytes() {
    return largestBytes;
  }

  public void readInto(Sink sink) throws IOException, InterruptedException {
    long total = chain.stream().mapToLong(it -> Manifests.describe(it).records()).sum();
    long done = 0;
    try (PieceReader pieces = new PieceReader(catalog, chain, piecesAhead)) {
      for (Manifest manifest : chain) {
        for (int index = 0; index < manifest.getPiecesCount(); index++) {
          for (BackupRecord record : pieces.next()) {
            pass(record, Manifests.layerOf(manifest, index), sink);
          }
          done += manifest.getPieces(index).getRecords();
          progress.accept(new Progress("loading records", done, total));
        }
      }
    }
  }

  private void pass(BackupRecord record, int layer, Sink sink)
      throws IOException, InterruptedException {
    if (record.hasErased()
        || isErasedLater(record)
        || (!erasedIn.isEmpty() && erasedIn.getOrDefault(hashOf(record), 0) > layer)) {
      return;
    }
    for (BackupRecord part : split(record)) {
      sink.accept(keyOf(record), part, layer == 0);
    }
  }

  private static ByteString hashOf(BackupRecord record) {
    return record.hasRemembered()
        ? IdHashes.of(record.getRemembered().getType(), record.getRemembered().getEntityId())
        : IdHashes.of(keyOf(record));
  }

  /**
   * Returns the id that decides a record's shard. An entity is remembered in the shard that runs
   * it, whatever its persistence id is.
   */
  public static String keyOf(BackupRecord record) {
    return switch (record.getBodyCase()) {
      case HISTORY -> record.getHistory().getPersistenceId();
      case SNAPSHOT -> record.getSnapshot().getPersistenceId();
      case DELETED_SNAPSHOTS -> record.getDeletedSnapshots().getPersistenceId();
      case STATE -> record.getState().getPersistenceId();
      case REMEMBERED ->
          record.getRemembered().getType() + "|" + record.getRemembered().getEntityId();
      case RECEIPT -> record.getReceipt().getPersistenceId();
      case DELIVERY -> record.getDelivery().getId().getPersistenceId();
      case ENDED_DELIVERIES -> record.getEndedDeliveries().getPersistenceId();
      case LEFT_OUT -> record.getLeftOut().getPersistenceId();
      case ERASED, BODY_NOT_SET -> throw new IllegalArgumentException("a record without an id");
    };
  }

  private static List<BackupRecord> split(BackupRecord record) {
    History history = record.getHistory();
    if (history.getEventsCount() < 2 || history.getSerializedSize() <= MAX_HISTORY_BYTES) {
      return List.of(record);
    }
    List<BackupRecord> parts = new ArrayList<>();
    History.Builder part = history.toBuilder().clearEvents();
    long bytes = 0;
    for (EventRecord event : history.getEventsList()) {
      if (bytes > 0 && bytes + event.getSerializedSize() > MAX_HISTORY_BYTES) {
        parts.add(BackupRecord.newBuilder().setHistory(part).build());
        part.clearEvents();
        bytes = 0;
      }
      part.addEvents(event);
      bytes += event.getSerializedSize();
    }
    parts.add(BackupRecord.newBuilder().setHistory(part).build());
    return List.copyOf(parts);
  }
}
