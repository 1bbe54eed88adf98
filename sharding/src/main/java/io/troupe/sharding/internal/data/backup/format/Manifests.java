package io.troupe.sharding.internal.data.backup.format;

import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.Piece;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.stream.LongStream;
import troupe.shaded.protobuf.ByteString;

/** Values that follow from a manifest. */
public final class Manifests {
  private Manifests() {}

  public static Backup describe(Manifest manifest) {
    return new Backup(
        BackupId.of(manifest).chainName(),
        manifest.getNumber(),
        Instant.ofEpochMilli(manifest.getStore()),
        Instant.ofEpochMilli(manifest.getMoment().getMillis()),
        manifest.getMoment().getShards(),
        manifest.getPiecesList().stream().mapToLong(Piece::getRecords).sum(),
        manifest.getPiecesList().stream().mapToLong(Piece::getBytes).sum());
  }

  /**
   * Returns the hash by which an increment names its parent. It covers the whole chain up to here.
   */
  public static ByteString hash(Manifest manifest) {
    try {
      return ByteString.copyFrom(
          MessageDigest.getInstance("SHA-256").digest(manifest.toByteArray()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }

  /** A right checksum shows that the bytes are as they were written, not that Troupe wrote them. */
  static boolean isWellFormed(Manifest manifest) {
    Moment moment = manifest.getMoment();
    return BackupId.ofPiece(attempt(manifest).piece(0)).isPresent()
        && moment.getShards() > 0
        && LongStream.of(moment.getMillis(), moment.getPassedOffset(), moment.getClockShift())
            .allMatch(it -> it >= 0)
        && manifest.getPiecesList().stream()
            .allMatch(piece -> piece.getBytes() > 0 && piece.getBytes() < Integer.MAX_VALUE);
  }

  static BackupId.Attempt attempt(Manifest manifest) {
    return new BackupId.Attempt(BackupId.of(manifest), manifest.getAttempt());
  }
}
