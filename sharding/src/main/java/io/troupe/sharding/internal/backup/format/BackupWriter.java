package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.BackupRecords;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.Piece;
import io.troupe.sharding.internal.shard.machine.backup.RowRecords;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.random.RandomGenerator;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.CodedOutputStream;

/**
 * Writes one backup: its records in pieces, and then its manifest. Holds about one piece in memory.
 * All methods block. Thread-safe.
 *
 * <p>Of two backups that build on the same one, only the first to complete exists. After a failure
 * of any method, call {@link #abandon}.
 */
public final class BackupWriter {
  /** A piece is no larger, unless it holds a single record. */
  private static final int PIECE_BYTES = 4 << 20;

  /** A smaller backup is read back and not listed: a directory would list its whole chain. */
  private static final int READ_BACK_BYTES = 1 << 20;

  private enum Stage {
    WRITING,
    FAILED,
    /** The manifest is stored, or may be. */
    COMPLETING
  }

  private final BackupTarget target;
  private final Catalog catalog;
  private final Manifest.Builder manifest;
  private final BackupId.Attempt attempt;
  private final Pending records = new Pending(false);
  private final Pending erasures = new Pending(true);
  private final boolean buildsOnRows;
  private Stage stage = Stage.WRITING;

  private BackupWriter(
      BackupTarget target, BackupId id, Optional<Manifest> parent, RandomGenerator random) {
    this.target = target;
    this.buildsOnRows = parent.filter(Manifest::getHasRows).isPresent();
    this.catalog = new Catalog(target);
    this.attempt = new BackupId.Attempt(id, HexFormat.of().toHexDigits(random.nextLong()));
    this.manifest =
        Manifest.newBuilder()
            .setStore(id.store())
            .setChain(id.chain())
            .setNumber(id.number())
            .setParent(parent.map(Manifests::hash).orElse(ByteString.EMPTY))
            .setHasDigests(parent.filter(Manifest::getHasDigests).isPresent())
            .setHasCalls(parent.filter(Manifest::getHasCalls).isPresent())
            .setNeedsLevel6(parent.filter(Manifest::getNeedsLevel6).isPresent())
            .setNeedsLevel7(parent.filter(Manifest::getNeedsLevel7).isPresent())
            .setHasRows(buildsOnRows)
            .setAttempt(attempt.name());
  }

  /**
   * Begins a new chain.
   *
   * @param store when the store was founded, in milliseconds since 1970
   */
  public static BackupWriter full(BackupTarget target, long store, RandomGenerator random)
      throws IOException {
    NavigableSet<BackupId> ids = new Catalog(target).ids(BackupId.prefixOf(store));
    int chain = ids.isEmpty() ? 1 : ids.last().chain() + 1;
    return new BackupWriter(target, new BackupId(store, chain, 0), Optional.empty(), random);
  }

  /** Begins the backup that follows another one in its chain. */
  public static BackupWriter increment(
      BackupTarget target, Manifest parent, RandomGenerator random) {
    BackupId id = BackupId.of(parent).withNumber(parent.getNumber() + 1);
    return new BackupWriter(target, id, Optional.of(parent), random);
  }

  /** Returns the random name of this attempt. */
  public String attemptName() {
    return attempt.name();
  }

  /** Notes that the increments after the present end of the chain before are later than this. */
  public synchronized void overlapAfter(Manifest endOfOldChain) {
    if (endOfOldChain.getChain() + 1 == manifest.getChain()) {
      manifest.setOverlapFrom(endOfOldChain.getNumber() + 1);
    }
  }

  /** Notes that this increment is later than an attempt that is being written to the next chain. */
  public synchronized void takeDuring(String attemptName) {
    manifest.setTakenDuring(attemptName);
  }

  /** Adds a record, and stores a piece if that is full. */
  public synchronized void add(BackupRecord record) throws IOException {
    begin();
    if (buildsOnRows || !record.hasEndedDeliveries()) { // else the chain has none that could end
      (record.hasErased() ? erasures : records).add(record);
    }
    stage = Stage.WRITING;
  }

  /** Stores what is left, and then the manifest. The backup exists when this returns. */
  public synchronized Manifest complete(Moment moment) throws IOException {
    begin();
    erasures.store();
    records.store();
    Manifest complete = manifest.setMoment(moment).build();
    requireAllThatItNeeds(complete);
    stage = Stage.COMPLETING;
    byte[] object = Envelope.wrap(complete);
    if (!create(attempt.backup().manifest(), object, object.length)) {
      stage = Stage.FAILED;
      throw overtaken();
    }
    return complete;
  }

  /** Returns whether the backup may exist, also if {@link #complete} has failed. */
  public synchronized boolean mayBeComplete() {
    return stage == Stage.COMPLETING;
  }

  /**
   * Deletes the pieces, unless the backup may be complete. What cannot be deleted now is left to
   * {@link Retention}.
   */
  public synchronized void abandon() {
    if (stage == Stage.COMPLETING) {
      return;
    }
    stage = Stage.FAILED;
    try {
      for (BackupTarget.Entry piece : target.list(attempt.prefix())) {
        target.delete(piece.name());
      }
    } catch (IOException e) {
      // The caller reports the failure that made it give up.
    }
  }

  /** A call that throws leaves the writer failed, so that no backup lacks a record. */
  private void begin() throws IOException {
    if (stage != Stage.WRITING) {
      throw new IOException("backup " + attempt.backup() + " has ended, and takes nothing more");
    }
    stage = Stage.FAILED;
  }

  /** Somebody may have deleted the chain, or the pieces of a backup that took very long. */
  private void requireAllThatItNeeds(Manifest complete) throws IOException {
    if (complete.getNumber() > 0) {
      catalog.parentOf(complete);
    }
    Optional<String> lost = firstLostPiece(complete);
    if (lost.isPresent()) {
      throw !catalog.exists(attempt.backup())
          ? new UnreadableBackupException(
              lost.get(), "was deleted or changed meanwhile: take the backup again")
          : overtaken();
    }
  }

  private Optional<String> firstLostPiece(Manifest complete) throws IOException {
    if (Manifests.describe(complete).bytes() > READ_BACK_BYTES) {
      return Catalog.firstLost(List.of(complete), target.list(attempt.prefix()));
    }
    for (int index = 0; index < complete.getPiecesCount(); index++) {
      int bytes = complete.getPieces(index).getBytes();
      try {
        if (catalog.read(attempt.piece(index), bytes + 1).length != bytes) {
          return Optional.of(attempt.piece(index));
        }
      } catch (UnreadableBackupException e) {
        return Optional.of(attempt.piece(index));
      }
    }
    return Optional.empty();
  }

  private IOException overtaken() {
    return new IOException(
        "another backup ran at the same time, and became "
            + attempt.backup()
            + " in "
            + target
            + ": take this one again if it is still needed");
  }

  /** Returns whether the object has this content now. The target may have repeated the call. */
  private boolean create(String name, byte[] object, int length) throws IOException {
    if (target.create(name, object, length)) {
      return true;
    }
    byte[] stored = catalog.read(name, length + 1);
    return Arrays.equals(stored, 0, stored.length, object, 0, length);
  }

  /**
   * The records of the next piece, encoded. All pieces use one array: in a small heap, G1 would
   * begin to mark all objects whenever another of this size was made.
   */
  private final class Pending {
    private final boolean hasErasures;
    private byte[] object = new byte[0];
    private int bytes;
    private int count;
    private boolean hasRows;
    private boolean hasDigests;
    private boolean hasCalls;
    private boolean needsLevel6;
    private boolean needsLevel7;

    private Pending(boolean hasErasures) {
      this.hasErasures = hasErasures;
    }

    private void add(BackupRecord record) throws IOException {
      int size = CodedOutputStream.computeMessageSize(BackupRecords.RECORDS_FIELD_NUMBER, record);
      if (bytes + size > PIECE_BYTES) {
        store();
      }
      if (Envelope.OWN_BYTES + bytes + size > object.length) {
        int room = Math.max(bytes + size, Math.min(2 * object.length, PIECE_BYTES));
        object = Arrays.copyOf(object, Envelope.OWN_BYTES + room);
      }
      CodedOutputStream.newInstance(object, Envelope.HEADER_BYTES + bytes, size)
          .writeMessage(BackupRecords.RECORDS_FIELD_NUMBER, record);
      bytes += size;
      count++;
      hasRows |= RowRecords.includes(record);
      hasDigests |= RowRecords.needsLevel4(record);
      hasCalls |= RowRecords.isCall(record);
      needsLevel6 |= RowRecords.needsLevel6(record);
      needsLevel7 |= RowRecords.needsLevel7(record);
    }

    private void store() throws IOException {
      if (bytes == 0) {
        return;
      }
      int checksum =
          Envelope.writeAround(
              object,
              bytes,
              Envelope.versionOf(hasRows, hasDigests, hasCalls, needsLevel6, needsLevel7));
      int length = Envelope.OWN_BYTES + bytes;
      String name = attempt.piece(manifest.getPiecesCount());
      if (!create(name, object, length)) {
        throw new UnreadableBackupException(name, "exists already: take the backup again");
      }
      manifest.addPieces(
          Piece.newBuilder()
              .setBytes(length)
              .setChecksum(checksum)
              .setRecords(count)
              .setHasErasures(hasErasures));
      manifest.setHasRows(manifest.getHasRows() || hasRows);
      manifest.setHasDigests(manifest.getHasDigests() || hasDigests);
      manifest.setHasCalls(manifest.getHasCalls() || hasCalls);
      manifest.setNeedsLevel6(manifest.getNeedsLevel6() || needsLevel6);
      manifest.setNeedsLevel7(manifest.getNeedsLevel7() || needsLevel7);
      bytes = 0;
      count = 0;
      hasRows = false;
      hasDigests = false;
      hasCalls = false;
      needsLevel6 = false;
      needsLevel7 = false;
    }
  }
}
