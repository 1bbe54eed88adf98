package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.ManifestOrBuilder;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.Piece;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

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

  /** Describes the last backup of a chain, with the records and bytes of the whole chain. */
  public static Backup describeWhole(List<Manifest> chain) {
    List<Backup> all = chain.stream().map(Manifests::describe).toList();
    Backup last = all.getLast();
    return new Backup(
        last.chain(),
        last.number(),
        last.store(),
        last.time(),
        last.shards(),
        all.stream().mapToLong(Backup::records).sum(),
        all.stream().mapToLong(Backup::bytes).sum());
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

  /** Returns where a backup ended; empty if a later release has described that otherwise. */
  public static Optional<CutPosition> position(Moment moment) {
    try {
      return Optional.of(CutPosition.parseFrom(moment.getPosition()));
    } catch (InvalidProtocolBufferException ofLaterRelease) {
      return Optional.empty();
    }
  }

  /** Returns the highest generation that a shard had at a moment; 0 if that is unknown. */
  public static long generation(Moment moment) {
    return position(moment)
        .flatMap(it -> it.getGenerationsList().stream().max(Long::compare))
        .orElse(0L);
  }

  /** A right checksum shows that the bytes are as they were written, not that Troupe wrote them. */
  static boolean isWellFormed(Manifest manifest) {
    Moment moment = manifest.getMoment();
    return BackupId.ofPiece(attempt(manifest).piece(0)).isPresent()
        && moment.getShards() > 0
        && manifest.getOverlapFrom() >= 0
        && manifest.getClosingFrom() >= 0
        && manifest.getPiecesList().stream()
            .allMatch(piece -> piece.getNameOffset() >= 0 && piece.getNameOffset() < 1L << 62)
        && LongStream.of(moment.getMillis(), moment.getPassedOffset(), moment.getClockShift())
            .allMatch(it -> it >= 0)
        && manifest.getPiecesList().stream()
            .allMatch(piece -> piece.getBytes() > 0 && piece.getBytes() < Integer.MAX_VALUE);
  }

  /**
   * Returns the layer of a piece: 0 for the records of a full backup, 1 for the changes that close
   * it, and a larger one for each increment. Records replace those of lower layers.
   */
  public static int layerOf(Manifest manifest, int piece) {
    if (manifest.getNumber() > 0) {
      return manifest.getNumber() + 1;
    }
    return manifest.getClosingFrom() > 0 && piece >= manifest.getClosingFrom() ? 1 : 0;
  }

  static String pieceName(ManifestOrBuilder manifest, int index) {
    return attempt(manifest).piece(index + manifest.getPieces(index).getNameOffset());
  }

  static BackupId.Attempt attempt(ManifestOrBuilder manifest) {
    return new BackupId.Attempt(BackupId.of(manifest), manifest.getAttempt());
  }
}
