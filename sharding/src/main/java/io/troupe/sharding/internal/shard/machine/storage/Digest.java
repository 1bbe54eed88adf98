package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Checkpoint;
import io.troupe.sharding.internal.proto.store.DigestRecord;
import io.troupe.sharding.internal.proto.store.DigestReport;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running digest of what a replica has answered to each command and stored for it. Replicas that
 * have applied the same log have the same digest, unless one of them has read or computed something
 * wrong.
 *
 * <p>They compare through the log: at a {@link Checkpoint} each notes its digest, and later writes
 * it as a {@link DigestReport}. A replica that a majority contradicts throws. Not thread-safe.
 */
public final class Digest {
  private static final Logger LOG = LoggerFactory.getLogger(Digest.class);

  /** Odd, so that a difference stays in the digest whatever is added later. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final ShardKeys keys;
  private final Overlay overlay;
  private final CRC32C command = new CRC32C();

  /** The numbers that the current command has added, which have no part in {@link #command}. */
  private long numbers;

  private DigestRecord.Builder record = DigestRecord.newBuilder();
  private boolean isKept;
  private boolean ignoresChanges;

  public Digest(ShardKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
  }

  /** Takes the digest that is stored. */
  public void read() {
    Optional<DigestRecord> stored = overlay.get(keys.digest(), DigestRecord.parser());
    isKept = stored.isPresent();
    record = stored.orElse(DigestRecord.getDefaultInstance()).toBuilder();
    command.reset();
    numbers = 0;
  }

  /** Stores the digest. Call it before the overlay is written. */
  public void store() {
    if (isKept) {
      overlay.put(keys.digest(), record.build());
    }
  }

  /** Returns whether there is a digest, which is so from the shard's first request on. */
  public boolean isKept() {
    return isKept;
  }

  /** Begins the digest, with the command that is being applied. */
  public void begin() {
    isKept = true;
  }

  /** Runs changes that belong to no command, and that replicas compare in another way. */
  public void ignoring(Runnable changes) {
    ignoresChanges = true;
    try {
      changes.run();
    } finally {
      ignoresChanges = false;
    }
  }

  /** Adds a key or value to what the current command has changed. */
  public void add(byte[] bytes) {
    if (!ignoresChanges) {
      command.update(bytes);
    }
  }

  /** Adds a value to what the current command has changed, and uses the buffer up. */
  public void add(ByteBuffer bytes) {
    if (!ignoresChanges) {
      command.update(bytes);
    }
  }

  /** Adds a record without encoding it. Its writer is also in the record of its newest event. */
  public void add(StreamRecord stream) {
    add(stream.getNumber());
    add(stream.getNewest());
    add(stream.getDeletedTo());
    add(stream.getClaim());
    add(stream.getClaimedBy());
    add(stream.getIsClaimed() ? 1 : 0);
    add(stream.getTerm());
    add(stream.getTermShard());
    add(stream.getChangedIn());
    if (stream.hasKeptAfter()) {
      add(stream.getKeptAfter());
    }
    if (stream.getSkippedTo() > 0) {
      add(stream.getSkippedTo());
    }
  }

  private void add(long number) {
    if (!ignoresChanges) {
      numbers = (numbers + number) * MULTIPLIER;
    }
  }

  /** Ends the current command. The text of a refusal may differ between releases. */
  public void decided(Reply reply) {
    if (isKept) {
      long decision = reply.getDone().getNewest() * 16 + reply.getRefused().getReasonValue();
      long changes = command.getValue() + numbers;
      record.setDigest(((record.getDigest() + 1) * MULTIPLIER + changes) * MULTIPLIER + decision);
    }
    command.reset();
    numbers = 0;
  }

  /** Notes the digest at this place of the log. */
  public void checkpoint(Checkpoint checkpoint, long index) {
    record
        .setCheckpoint(checkpoint)
        .setCheckpointIndex(index)
        .setCheckpointDigest(record.getDigest())
        .clearReports();
  }

  /**
   * Compares a replica's report with the own digest.
   *
   * @throws JournalException.Damaged if a majority of the replicas agree on another digest
   */
  public void compare(DigestReport report) {
    List<String> nodes = record.getCheckpoint().getNodesList();
    if (report.getIndex() != record.getCheckpointIndex()
        || !nodes.contains(report.getNode())
        || record.getReportsList().stream().anyMatch(it -> it.getNode().equals(report.getNode()))) {
      return;
    }
    record.addReports(report);
    List<String> others = nodesWith(report.getDigest());
    if (report.getDigest() == record.getCheckpointDigest()) {
      return;
    }
    if (others.size() > nodes.size() / 2) {
      throw new JournalException.Damaged(
          String.format(
              "this replica of shard %d differs from those on %s at index %d of the log",
              keys.shard(), others, report.getIndex()));
    }
    LOG.warn(
        "shard {}: the replica on {} differs from the one on this node at index {} of the log. If a"
            + " majority of {} agrees, the other replicas are rebuilt from that majority",
        keys.shard(),
        report.getNode(),
        report.getIndex(),
        nodes);
  }

  private List<String> nodesWith(long digest) {
    return record.getReportsList().stream()
        .filter(report -> report.getDigest() == digest)
        .map(DigestReport::getNode)
        .toList();
  }

  /** Returns whether commands were applied after the last checkpoint. */
  public boolean hasChanged() {
    return record.getDigest() != record.getCheckpointDigest();
  }

  /** Returns the place in the log of the last checkpoint; 0 if there was none. */
  public long checkpointIndex() {
    return record.getCheckpointIndex();
  }

  public long checkpointDigest() {
    return record.getCheckpointDigest();
  }
}
