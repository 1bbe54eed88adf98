package io.troupe.sharding.internal.backup.format;

import static io.troupe.sharding.internal.backup.format.WrittenBackups.STORE;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.at;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.state;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.withPiece;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.Backups;
import io.troupe.sharding.internal.backup.restore.ChainReader;
import io.troupe.sharding.internal.backup.restore.LaterErasures;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.cut.Checkpoint;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** A full backup that several writers store, one after the other. */
class CheckpointsTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden");

  @TempDir private Path directory;
  private WrittenBackups backups;

  @BeforeEach
  void open() {
    backups = new WrittenBackups(directory.resolve("backups"));
  }

  @Test
  void the_changes_that_close_a_backup_replace_its_other_records() throws Exception {
    Checkpoint checkpoint = interrupted("a", "b");
    BackupTarget golden = backups.assertSameBackupsAs(GOLDEN.resolve("backup-7-checkpoint.txt"));
    BackupWriter.after(golden, Checkpoints.find(golden, STORE).orElseThrow(), new Random(2))
        .complete(at(1));
    assertThat(Verification.ofAll(golden, _ -> {})).isEmpty();
    assertThat(Checkpoints.find(backups.target, STORE)).contains(checkpoint);

    BackupWriter writer = BackupWriter.after(backups.target, checkpoint, backups.random);
    writer.add(state("c", 1));
    writer.beginClosing();
    writer.add(erased("a", 0));
    writer.add(erased("c", 0));
    writer.add(state("c", 2));
    writer.add(erased("b", 1)); // long ago, and only listed
    Manifest full = writer.complete(at(1));

    backups.assertSameBackupsAs(GOLDEN.resolve("backup-7-closed.txt"));
    assertThat(read(full)).containsExactly("b 1 in the base", "c 2");
    BackupWriter increment = BackupWriter.increment(backups.target, full, backups.random);
    increment.add(erased("c", 0));
    assertThat(read(increment.complete(at(2)))).containsExactly("b 1 in the base");
    assertThat(Checkpoints.find(backups.target, STORE)).isEmpty();
  }

  @Test
  void of_two_writers_after_one_checkpoint_the_loser_harms_nothing() throws IOException {
    Checkpoint checkpoint = interrupted("a");
    BackupWriter slow = withPiece(BackupWriter.after(backups.target, checkpoint, backups.random));
    BackupWriter fast = withPiece(BackupWriter.after(backups.target, checkpoint, backups.random));

    Manifest full = fast.complete(at(1));
    assertThatThrownBy(() -> slow.complete(at(2))).hasMessageContaining("at the same time");
    slow.abandon();

    assertThat(backups.problems()).isEmpty();
    assertThat(backups.objects()).hasSize(full.getPiecesCount() + 1);
  }

  @Test
  void a_failure_deletes_only_what_follows_the_checkpoint() throws IOException {
    Checkpoint checkpoint = interrupted("a");
    List<String> before = backups.objects();

    withPiece(BackupWriter.after(backups.target, checkpoint, backups.random)).abandon();

    assertThat(backups.objects()).isEqualTo(before);
  }

  @Test
  void a_checkpoint_that_is_damaged_or_lacks_a_piece_does_not_count() throws IOException {
    Checkpoint damaged = interrupted("a");
    Files.write(backups.directory.resolve(Checkpoints.nameOf(damaged)), new byte[30]);
    Files.delete(backups.piece(interrupted("b").getManifest()));

    assertThat(Checkpoints.find(backups.target, STORE)).isEmpty();
    backups.full(1);
    assertThat(backups.objects()).hasSize(2);
  }

  /** The command that retires a key asks only the manifests. */
  @Test
  void no_backup_goes_on_with_another_key() throws IOException {
    Path keys = directory.resolve("keys.json");
    Backups.createKeyFile(keys);
    URI target = backups.directory.toUri();
    backups = new WrittenBackups(backups.directory, Targets.open(target, Optional.of(keys)));
    Checkpoint checkpoint = interrupted("a");
    assertThat(Checkpoints.find(Targets.open(target, Optional.of(keys)), STORE))
        .contains(checkpoint);

    Backups.rotateKey(keys);

    assertThat(Checkpoints.find(Targets.open(target, Optional.of(keys)), STORE)).isEmpty();
  }

  @Test
  void a_backup_whose_upload_has_not_ended_does_not_complete() throws IOException {
    BackupWriter writer = BackupWriter.full(backups.target, STORE, backups.random);
    writer.uploadBy(upload -> {});
    withPiece(writer);

    assertThatThrownBy(() -> writer.complete(at(1))).hasMessageContaining("is not stored");
  }

  private Checkpoint interrupted(String... ids) throws IOException {
    BackupWriter writer = BackupWriter.full(backups.target, STORE, backups.random);
    for (String id : ids) {
      writer.add(state(id, 1));
    }
    Checkpoint.Builder progress = Checkpoint.newBuilder();
    progress.getCutBuilder().setCut(7).addGenerations(3);
    progress.addShardsBuilder().setPassedOffset(9).getBaseBuilder().setCut(7).setGeneration(3);
    progress
        .getShardsBuilder(0)
        .getNextBuilder()
        .setStream(2)
        .setLastStream(5)
        .setLastKey(ByteString.copyFromUtf8("k"));
    return writer.interrupt(progress);
  }

  private static BackupRecord erased(String id, long generation) {
    BackupRecord.Builder record = BackupRecord.newBuilder();
    record.getErasedBuilder().setHash(IdHashes.of(id)).setGeneration(generation);
    return record.build();
  }

  private List<String> read(Manifest backup) throws IOException, InterruptedException {
    List<String> states = new ArrayList<>();
    ChainReader.of(new Catalog(backups.target), backup, LaterErasures.NONE, step -> {})
        .readInto((record, replacesNothing) ->
            states.add(
                ChainReader.keyOf(record)
                    + " "
                    + record.getState().getState().getState().getPayload().size()
                    + (replacesNothing ? " in the base" : "")));
    return states;
  }
}
