package io.troupe.sharding.internal.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.FileAccess;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.Piece;
import io.troupe.sharding.internal.proto.cut.Checkpoint;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assertions;
import troupe.shaded.protobuf.ByteString;

/** Backups in a directory, written without a cluster. */
final class WrittenBackups {
  static final long STORE = 1_800_000_000_000L;

  final Path directory;
  final BackupTarget target;
  final Random random = new Random(1);

  WrittenBackups(Path directory) {
    this(directory, new DirectoryTarget(directory, FileAccess.OWNER));
  }

  WrittenBackups(Path directory, BackupTarget target) {
    this.directory = directory;
    this.target = target;
  }

  /** Returns the backup on which the next increment of {@link #STORE} builds. */
  static Optional<Manifest> newestIn(BackupTarget target) throws IOException {
    return NewestChain.once(STORE).look(target, damage -> {}).map(NewestChain.Ends::last);
  }

  static BackupRecord state(String id, int bytes) {
    StateRecord.Builder state =
        StateRecord.newBuilder()
            .setRevision(1)
            .setState(Serialized.newBuilder().setPayload(ByteString.copyFrom(new byte[bytes])));
    return BackupRecord.newBuilder()
        .setState(DurableState.newBuilder().setPersistenceId(id).setState(state))
        .build();
  }

  /** A moment so many hours after the store was founded. */
  static Moment at(int hours) {
    return Moment.newBuilder()
        .setMillis(STORE + TimeUnit.HOURS.toMillis(hours))
        .setShards(7)
        .build();
  }

  Manifest full(int hours) throws IOException {
    return full(STORE, hours);
  }

  Manifest full(long store, int hours) throws IOException {
    return complete(BackupWriter.full(target, store, random), hours);
  }

  Manifest increment(Manifest parent, int hours) throws IOException {
    return complete(BackupWriter.increment(target, parent, random), hours);
  }

  private Manifest complete(BackupWriter writer, int hours) throws IOException {
    writer.add(state("id " + (100 + random.nextInt(900)), 10));
    return writer.complete(at(hours));
  }

  /** Has a writer store a piece. */
  static BackupWriter withPiece(BackupWriter writer) throws IOException {
    writer.add(state("large", 4 << 20));
    writer.add(state("small", 1));
    return writer;
  }

  static String id(Manifest backup) {
    return Manifests.describe(backup).id();
  }

  Path manifest(Manifest backup) {
    return directory.resolve(BackupId.of(backup).manifest());
  }

  Path piece(Manifest backup) {
    return directory.resolve(Manifests.attempt(backup).piece(0));
  }

  List<String> ids() throws IOException {
    return Backups.list(directory.toUri(), Assertions::fail).stream().map(Backup::id).toList();
  }

  List<String> problems() throws IOException {
    return Backups.verify(directory.toUri(), progress -> {});
  }

  /** {@code -Dtests.golden.write=true} writes the file if it is missing. */
  void assertObjectsAre(Path golden) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String name : objects()) {
      byte[] object = Files.readAllBytes(directory.resolve(name));
      lines.add(name + " " + HexFormat.of().formatHex(object));
    }
    if (Boolean.getBoolean("tests.golden.write") && Files.notExists(golden)) {
      Files.write(golden, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(golden));
  }

  /**
   * Checks that the backups of a golden file are whole, and that this directory has the same ones
   * in the newest version. Returns the golden file's objects.
   */
  BackupTarget assertSameBackupsAs(Path golden) throws IOException {
    MemoryTarget stored = new MemoryTarget();
    List<String> names = new ArrayList<>();
    for (String line : Files.readAllLines(golden)) {
      String name = line.split(" ")[0];
      byte[] old = HexFormat.of().parseHex(line.split(" ")[1]);
      byte[] written = Files.readAllBytes(directory.resolve(name));
      names.add(name);
      stored.create(name, old);
      assertThat(ObjectFraming.versionIn(written))
          .as(name)
          .isEqualTo(Math.max(7, ObjectFraming.versionIn(old)));
      assertThat(contentOf(name, written)).as(name).isEqualTo(contentOf(name, old));
    }
    assertThat(objects()).isEqualTo(names);
    if (names.stream().anyMatch(it -> it.endsWith(".manifest"))) {
      assertThat(Verification.ofAll(stored, _ -> {})).isEmpty();
    }
    return stored;
  }

  private static Object contentOf(String name, byte[] object) throws IOException {
    if (name.endsWith(".manifest")) {
      return withoutVersion(ObjectFraming.open(name, object, Manifest.parser()));
    } else if (name.endsWith(BackupId.CHECKPOINT_ENDING)) {
      Checkpoint checkpoint = ObjectFraming.open(name, object, Checkpoint.parser());
      return checkpoint.toBuilder().setManifest(withoutVersion(checkpoint.getManifest())).build();
    }
    return HexFormat.of()
        .formatHex(object, ObjectFraming.HEADER_BYTES, object.length - Integer.BYTES);
  }

  /** Clears all that depends on the versions of a backup's objects. */
  static Manifest withoutVersion(Manifest manifest) {
    Manifest.Builder rest =
        manifest.toBuilder()
            .clearParent()
            .clearHasDigests()
            .clearHasCalls()
            .clearNeedsLevel6()
            .clearNeedsLevel7();
    rest.getPiecesBuilderList().forEach(Piece.Builder::clearChecksum);
    return rest.build();
  }

  List<String> objects() throws IOException {
    return target.list("").stream().map(BackupTarget.Entry::name).sorted().toList();
  }
}
