package io.troupe.sharding.internal.backup.restore;

import io.troupe.sharding.Backup;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.format.BlockHistories;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import troupe.shaded.protobuf.ByteString;

/**
 * Reads the records of a chain of backups, without those that a later one has erased. Holds a few
 * pieces in memory, and the hashes of the erased ids. Blocks.
 *
 * <p>An interrupted restore goes on by counting records, and compares their checksum. So their
 * order and their bytes must depend on nothing but the chain, and on the ids that are left out as
 * erased later.
 */
public final class ChainReader {
  /**
   * Histories are split, so that a batch stays small. Interrupted restores have counted these
   * parts.
   */
  private static final int MAX_HISTORY_BYTES = 32 << 10;

  /** Takes the records. */
  public interface Sink {
    /** Takes the next record. */
    void accept(BackupRecord record, boolean isOfFullBackup)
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
    long total = whole().bytes();
    long done = 0;
    try (PieceReader pieces = new PieceReader(catalog, chain, piecesAhead)) {
      for (Manifest manifest : chain) {
        for (int index = 0; index < manifest.getPiecesCount(); index++) {

          for (BackupRecord record : pieces.next()) {
            if (record.hasErased()) {
              noteErasure(record.getErased(), manifest);
            } else if (!record.hasBlock() && isErasedLater(record)) {
              erasedLater.put(IdHashes.of(keyOf(record)), Manifests.layerOf(manifest, index));
            }
            for (BackupRecord part : largeParts(record, usualBytes)) {
              largestBytes = Math.max(largestBytes, part.getSerializedSize());
            }
          }
          done += manifest.getPieces(index).getBytes();
          progress.accept(new Progress("verifying bytes", done, total));
        }
      }
    }
  }

  private static List<BackupRecord> largeParts(BackupRecord record, int usualBytes) {
    int bytes =
        record.hasBlock()
            ? record.getBlock().getBlock().getClearBytes()
            : record.getSerializedSize();
    return bytes <= usualBytes
        ? List.of()
        : BlockHistories.of(List.of(record), _ -> true).stream()
            .flatMap(it -> split(it).stream())
            .toList();
  }

  /** Returns whether all events of the chain lie in blocks of a store with so many shards. */
  boolean hasBlocksFor(int shards) {
    return chain.stream().allMatch(it -> it.getHasBlocks() && it.getMoment().getShards() == shards);
  }

  /** Returns the last backup, with the records of the chain, and their size in the target. */
  Backup whole() {
    return Manifests.describeWhole(chain);
  }

  /** Returns the size of the largest record that a sink can get, if the chain is verified. */
  int largestBytes() {
    return largestBytes;
  }

  /** Passes on all records, with the events as {@link BlockHistories} gives them. */
  public void readInto(Sink sink) throws IOException, InterruptedException {
    readInto(sink, /* keepsBlocks= */ false);
  }

  void readInto(Sink sink, boolean keepsBlocks) throws IOException, InterruptedException {
    long total = whole().records();
    long done = 0;
    try (PieceReader pieces = new PieceReader(catalog, chain, piecesAhead)) {
      for (Manifest manifest : chain) {
        for (int index = 0; index < manifest.getPiecesCount(); index++) {
          List<BackupRecord> piece = pieces.next();
          for (BackupRecord record : keepsBlocks ? piece : BlockHistories.of(piece, _ -> true)) {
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
    if (record.hasBlock()) {
      Optional<EventBlock> block = withoutErased(record.getBlock().getBlock(), layer);
      if (block.isPresent()) {
        sink.accept(
            BackupRecord.newBuilder()
                .setBlock(record.getBlock().toBuilder().setBlock(block.get()))
                .build(),
            layer == 0);
      }
      return;
    } else if (record.hasErased()
        || isErasedLater(record)
        || (!erasedIn.isEmpty() && erasedIn.getOrDefault(hashOf(record), 0) > layer)) {
      return;
    }
    for (BackupRecord part : split(record)) {
      sink.accept(part, layer == 0);
    }
  }

  private Optional<EventBlock> withoutErased(EventBlock block, int layer) {
    if (erasedIn.isEmpty() && later.isEmpty()) {
      return Optional.of(block);
    }
    return Packing.repeatablyWithout(
        block,
        event -> {
          ByteString hash = IdHashes.of(event.persistenceId());
          return later.includes(hash) || erasedIn.getOrDefault(hash, 0) > layer;
        });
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
      case ERASED, BLOCK, BODY_NOT_SET ->
          throw new IllegalArgumentException("a record without an id");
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
