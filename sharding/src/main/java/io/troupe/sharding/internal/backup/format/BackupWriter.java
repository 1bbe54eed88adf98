package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.BackupRecords;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.Piece;
import io.troupe.sharding.internal.proto.cut.Checkpoint;
import io.troupe.sharding.internal.shard.machine.backup.RowRecords;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.CodedOutputStream;

/**
 * Writes one backup: its records in pieces, and then its manifest. Holds about one piece in memory,
 * and one for each upload. All methods block. Thread-safe.
 *
 * <p>Of two backups that build on the same one, only the first to complete exists. After a failure
 * of any method, call {@link #abandon}.
 */
public final class BackupWriter {
  /** A piece is no larger, unless it holds a single record. */
  private static final int PIECE_BYTES = 4 << 20;

  /** The same for the events in its blocks, which some readers unpack all at once. */
  private static final int MAX_CLEAR_BYTES = 12 << 20;

  /** A smaller backup is read back and not listed: a directory would list its whole chain. */
  private static final int READ_BACK_BYTES = 1 << 20;

  private enum Stage {
    WRITING,
    FAILED,
    /** The manifest is stored, or may be. */
    COMPLETING
  }

  /** Stores one piece. Blocks. */
  public interface Upload {
    void run() throws IOException;
  }

  /** Runs an upload, now or on another thread. */
  public interface Uploader {
    void start(Upload upload) throws IOException;
  }

  private final BackupTarget target;
  private final Catalog catalog;
  private final Manifest.Builder manifest;
  private final BackupId.Attempt attempt;
  private final Pending records = new Pending(false);
  private final Pending erasures = new Pending(true);

  /** Random after a checkpoint, as other writers may have stored pieces after that. */
  private final long nameOffset;

  /** The arrays of the uploads that have ended. */
  private final Queue<byte[]> unused = new ConcurrentLinkedQueue<>();

  /** The pieces that the manifest lists, and that are not known to be stored. */
  private final AtomicInteger unstored = new AtomicInteger();

  private Uploader uploader = Upload::run;
  private boolean buildsOnRows;

  /** So many pieces may belong to a checkpoint. */
  private int keptPieces;

  private int checkpoints;
  private Stage stage = Stage.WRITING;

  private BackupWriter(BackupTarget target, Manifest.Builder manifest, long nameOffset) {
    this.target = target;
    this.catalog = new Catalog(target);
    this.manifest = manifest;
    this.attempt = Manifests.attempt(manifest);
    this.nameOffset = nameOffset;
    this.buildsOnRows = manifest.getNumber() > 0 && manifest.getHasRows();
    this.keptPieces = manifest.getPiecesCount();
  }

  private static Manifest.Builder newAttempt(BackupId id, RandomGenerator random) {
    return Manifest.newBuilder()
        .setStore(id.store())
        .setChain(id.chain())
        .setNumber(id.number())
        .setAttempt(HexFormat.of().toHexDigits(random.nextLong()))
        .setNeedsLevel7(true);
  }

  /**
   * Begins a new chain.
   *
   * @param store when the store was founded, in milliseconds since 1970
   */
  public static BackupWriter full(BackupTarget target, long store, RandomGenerator random)
      throws IOException {
    return new BackupWriter(target, newAttempt(new Catalog(target).nextFull(store), random), 0);
  }

  /** Goes on with a full backup. */
  public static BackupWriter after(BackupTarget target, Checkpoint from, RandomGenerator random) {
    long nameOffset = random.nextLong(1L << 32, 1L << 61);
    BackupWriter writer = new BackupWriter(target, from.getManifest().toBuilder(), nameOffset);
    writer.checkpoints = from.getNumber();
    return writer;
  }

  /** Begins the backup that follows another one in its chain. */
  public static BackupWriter increment(
      BackupTarget target, Manifest parent, RandomGenerator random) {
    Manifest.Builder manifest =
        newAttempt(BackupId.of(parent).withNumber(parent.getNumber() + 1), random)
            .setParent(Manifests.hash(parent))
            .setHasRows(parent.getHasRows())
            .setNeedsLevel8(parent.getNeedsLevel8());
    return new BackupWriter(target, manifest, 0);
  }

  /** Has another thread store full pieces. Await them before a checkpoint, and before any end. */
  public synchronized void uploadBy(Uploader other) {
    uploader = other;
  }

  /** Has the manifest carry the key of the store's audit trail; empty if the store has none. */
  public synchronized void carryAuditKey(ByteString key) {
    manifest.setAuditKey(key);
  }

  /** Has the events of this backup lie in blocks. Call it before the first record. */
  public synchronized void useBlocks() {
    manifest.setHasBlocks(true).setNeedsLevel8(true);
  }

  public synchronized boolean hasBlocks() {
    return manifest.getHasBlocks();
  }

  /** Returns whether the backup has no record so far. */
  public synchronized boolean isEmpty() {
    return manifest.getPiecesCount() + records.count + erasures.count == 0;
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
    if (RowRecords.needsLevel8(record)) {
      manifest.setNeedsLevel8(true);
    }
    if (buildsOnRows || !record.hasEndedDeliveries()) { // else the chain has none that could end
      (record.hasErased() ? erasures : records).add(record);
    }
    stage = Stage.WRITING;
  }

  /** Notes that further records of a full backup follow the earlier ones, as an increment does. */
  public synchronized void beginClosing() throws IOException {
    begin();
    erasures.store(uploader);
    records.store(uploader);
    manifest.setClosingFrom(manifest.getPiecesCount());
    buildsOnRows = manifest.getHasRows();
    stage = Stage.WRITING;
  }

  /**
   * Stores what is left, and then a checkpoint, from which another writer goes on. This one ends.
   *
   * @param progress has the cut and the shards
   */
  public synchronized Checkpoint interrupt(Checkpoint.Builder progress) throws IOException {
    storeRest();
    progress.setNumber(checkpoints + 1).setManifest(manifest.clearOverlapFrom());
    EncryptedTarget.keyOf(target).ifPresent(progress::setKey);
    Checkpoint checkpoint = progress.build();
    byte[] object = ObjectFraming.wrap(checkpoint, version());
    keptPieces = manifest.getPiecesCount();
    if (!create(Checkpoints.nameOf(checkpoint), object, object.length)) {
      throw new IOException(
          "another node writes %s to %s too: take this backup again if it is still needed"
              .formatted(attempt.backup(), target));
    } else if (checkpoints > 0) {
      target.delete(attempt.checkpoint(checkpoints));
    }
    return checkpoint;
  }

  private int version() {
    return manifest.getNeedsLevel8() ? ObjectFraming.VERSION : ObjectFraming.VERSION_OF_LEVEL_7;
  }

  private void storeRest() throws IOException {
    begin();
    erasures.store(Upload::run);
    records.store(Upload::run);
    if (unstored.get() > 0) {
      throw new IOException("backup " + attempt.backup() + " has a piece that is not stored");
    }
  }

  /** Stores what is left, and then the manifest. The backup exists when this returns. */
  public synchronized Manifest complete(Moment moment) throws IOException {
    storeRest();
    Manifest complete = manifest.setMoment(moment).build();
    requireAllThatItNeeds(complete);
    stage = Stage.COMPLETING;
    byte[] object = ObjectFraming.wrap(complete, version());
    if (!create(attempt.backup().manifest(), object, object.length)) {
      stage = Stage.FAILED;
      throw overtaken();
    } else if (complete.getNumber() == 0) {
      deleteLeftovers();
    }
    return complete;
  }

  /** No other writer can complete this backup now, so nobody needs its other objects. */
  private void deleteLeftovers() {
    Set<String> needed = Set.copyOf(piecesFrom(0));
    try {
      for (BackupTarget.Entry object : target.list(attempt.backup().prefixOfPieces())) {
        if (!needed.contains(object.name())) {
          target.delete(object.name());
        }
      }
    } catch (IOException e) {
      // The logger is no field, as a program that only reads backups needs no SLF4J.
      LoggerFactory.getLogger(BackupWriter.class)
          .warn(
              "Backup {} is complete, but objects of its earlier attempts may stay until its chain"
                  + " is deleted. They may hold erased data: {}",
              attempt.backup(),
              e.getMessage());
    }
  }

  private List<String> piecesFrom(int first) {
    return IntStream.range(first, manifest.getPiecesCount())
        .mapToObj(index -> Manifests.pieceName(manifest, index))
        .toList();
  }

  /** Returns whether the backup may exist, also if {@link #complete} has failed. */
  public synchronized boolean mayBeComplete() {
    return stage == Stage.COMPLETING;
  }

  /**
   * Deletes the pieces after the last checkpoint, unless the backup may be complete. What cannot be
   * deleted now is left to {@link Retention}.
   */
  public synchronized void abandon() {
    if (stage == Stage.COMPLETING) {
      return;
    }
    stage = Stage.FAILED;
    try {
      for (String piece : piecesFrom(keptPieces)) {
        target.delete(piece);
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
        if (catalog.read(Manifests.pieceName(complete, index), bytes + 1).length != bytes) {
          return Optional.of(Manifests.pieceName(complete, index));
        }
      } catch (UnreadableBackupException e) {
        return Optional.of(Manifests.pieceName(complete, index));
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

  private void upload(String name, byte[] object, int length) throws IOException {
    if (!create(name, object, length)) {
      throw new UnreadableBackupException(name, "exists already: take the backup again");
    }
    unused.add(object);
    unstored.decrementAndGet();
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
   * The records of the next piece, encoded. Pieces use the arrays of earlier ones: in a small heap,
   * G1 would begin to mark all objects whenever another of this size was made.
   */
  private final class Pending {
    private final boolean hasErasures;
    private byte[] object = new byte[0];
    private int bytes;
    private long clearBytes;
    private int count;
    private boolean hasRows;

    private Pending(boolean hasErasures) {
      this.hasErasures = hasErasures;
    }

    private void add(BackupRecord record) throws IOException {
      int size = CodedOutputStream.computeMessageSize(BackupRecords.RECORDS_FIELD_NUMBER, record);
      int clear = record.getBlock().getBlock().getClearBytes();
      if (bytes + size > PIECE_BYTES || clearBytes + clear > MAX_CLEAR_BYTES) {
        store(uploader);
      }
      if (ObjectFraming.OWN_BYTES + bytes + size > object.length) {
        int room = Math.max(bytes + size, Math.min(2 * object.length, PIECE_BYTES));
        object = Arrays.copyOf(object, ObjectFraming.OWN_BYTES + room);
      }
      CodedOutputStream.newInstance(object, ObjectFraming.HEADER_BYTES + bytes, size)
          .writeMessage(BackupRecords.RECORDS_FIELD_NUMBER, record);
      bytes += size;
      clearBytes += clear;
      count++;
      hasRows |= RowRecords.includes(record);
    }

    private void store(Uploader by) throws IOException {
      if (bytes == 0) {
        return;
      }
      int checksum = ObjectFraming.writeAround(object, bytes, version());
      int length = ObjectFraming.OWN_BYTES + bytes;
      manifest.addPieces(
          Piece.newBuilder()
              .setBytes(length)
              .setChecksum(checksum)
              .setRecords(count)
              .setHasErasures(hasErasures)
              .setNameOffset(nameOffset));
      manifest.setHasRows(manifest.getHasRows() || hasRows);

      bytes = 0;
      clearBytes = 0;
      count = 0;
      hasRows = false;

      String name = Manifests.pieceName(manifest, manifest.getPiecesCount() - 1);
      byte[] full = object;
      unstored.incrementAndGet();
      by.start(() -> upload(name, full, length));
      object = Objects.requireNonNullElse(unused.poll(), new byte[0]);
    }
  }
}
