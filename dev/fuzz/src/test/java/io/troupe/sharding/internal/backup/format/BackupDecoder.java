package io.troupe.sharding.internal.backup.format;

import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import io.troupe.persistence.FileAccess;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.BackupRecords;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/**
 * Lists, verifies and reads a full backup and its increment in a directory. The first byte says
 * what the rest replaces in the increment: the manifest's file, its content, or the content of its
 * piece.
 */
public final class BackupDecoder implements Decoder {
  private static final int FILE = 0;
  private static final int MANIFEST = 1;
  private static final int PIECE = 2;

  private static final BackupRecord RECORD =
      BackupRecord.newBuilder()
          .setHistory(
              History.newBuilder()
                  .setPersistenceId("a|1")
                  .setHighest(2)
                  .setDeletedTo(1)
                  .addEvents(EventRecord.newBuilder().setOffset(7)))
          .build();

  private final Path directory = Inputs.newDirectory();
  private final BackupTarget target = new DirectoryTarget(directory, FileAccess.OWNER);
  private final Manifest increment;

  public BackupDecoder() {
    try {
      Manifest full = complete(BackupWriter.full(target, 1, new Random(1)));
      this.increment = complete(BackupWriter.increment(target, full, new Random(2)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Manifest complete(BackupWriter writer) throws IOException {
    writer.add(RECORD);
    return writer.complete(
        Moment.newBuilder().setMillis(5).setShards(3).setPassedOffset(9).build());
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    return List.of(
        Inputs.of(FILE, ObjectFraming.wrap(increment, ObjectFraming.VERSION_OF_LEVEL_7)),
        Inputs.of(MANIFEST, increment.toByteArray()),
        Inputs.of(PIECE, BackupRecords.newBuilder().addRecords(RECORD).build().toByteArray()));
  }

  @Override
  public void decode(byte[] input) throws IOException {
    int choice = Inputs.choice(input, 3);
    byte[] rest = Inputs.rest(input);
    BackupRecords records =
        choice == PIECE
            ? BackupRecords.parseFrom(rest)
            : BackupRecords.newBuilder().addRecords(RECORD).build();
    byte[] piece = ObjectFraming.wrap(records, ObjectFraming.VERSION_OF_LEVEL_7);
    Manifest.Builder manifest = increment.toBuilder();
    manifest
        .getPiecesBuilder(0)
        .setBytes(piece.length)
        .setChecksum(ObjectFraming.checksum(piece))
        .setRecords(records.getRecordsCount());
    Files.write(directory.resolve(Manifests.attempt(increment).piece(0)), piece);
    Files.write(
        directory.resolve(BackupId.of(increment).manifest()),
        choice == FILE
            ? rest
            : ObjectFraming.wrap(
                choice == MANIFEST ? Manifest.parseFrom(rest) : manifest.build(),
                ObjectFraming.VERSION_OF_LEVEL_7));
    read();
  }

  private void read() throws IOException {
    Catalog catalog = new Catalog(target);
    catalog.list(unreadable -> {});
    Verification.ofAll(target, progress -> {});
    for (Manifest manifest : catalog.chainTo(catalog.lastBefore(Instant.MAX))) {
      for (int index = 0; index < manifest.getPiecesCount(); index++) {
        catalog.records(manifest, index);
      }
    }
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(IOException.class);
  }
}
