package io.troupe.sharding.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.cut.BaseCut;
import io.troupe.sharding.internal.proto.cut.ChangedIds;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.LoadPiece;
import io.troupe.sharding.internal.proto.cut.PagePiece;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.cut.ShardLoad;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.ring.BackupRun;
import io.troupe.sharding.internal.proto.ring.BackupState;
import io.troupe.sharding.internal.proto.ring.BeginBackup;
import io.troupe.sharding.internal.proto.ring.EndBackup;
import io.troupe.sharding.internal.proto.ring.GoodBackup;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.MessageLite;

/** {@code -Dtests.golden.write=true} writes the golden file if it is missing. */
class BackupMessagesTest {
  @Test
  void what_nodes_send_and_store_to_take_a_backup_has_the_bytes_of_level_2() throws IOException {
    assertGolden("taking-backups-level-2.txt", Stream.concat(ofCuts(), ofTheRing()));
  }

  @Test
  void what_they_send_and_store_to_load_a_replica_has_the_bytes_of_level_7() throws IOException {
    ByteString backup = ByteString.copyFromUtf8("hash");
    ReplicaStatus.Builder all =
        ReplicaStatus.newBuilder().setRecords(1).setChecksum(2).setIsConfirmed(true);
    Batch.Builder batch = Batch.newBuilder().setAfter(3).addRecords(ByteString.copyFromUtf8("r"));
    LoadPiece.Builder piece = LoadPiece.newBuilder().setShard(4).setUpload(5).setTotalBytes(6);

    assertGolden(
        "restore-level-7.txt",
        Stream.of(
            Load.newBuilder().setBackup(backup).setBegin("1-1.0").setIsBesideLog(true),
            Load.newBuilder().setBackup(backup).setAdopt(all),
            LoadStatus.newBuilder().setStage(LoadStatus.Stage.LOADING).setIsBesideLog(true),
            ReplicaLoad.newBuilder().setBackup(backup).setBatch(batch),
            Query.newBuilder().setReplicaLoad(ReplicaLoad.newBuilder().setConfirm(all)),
            Reply.newBuilder().setReplicaStatus(all),
            CutMessage.newBuilder().setLoad(piece.setSkip(7).setBytes(backup)),
            CutMessage.newBuilder().setLoaded(all.clone().setIsPending(true).setPauseMillis(8))));
    assertThat(new ShardKeys(1).replicaStatus()).asHexString().isEqualTo("000000016C72");
  }

  @Test
  void what_they_send_to_look_for_a_marker_has_the_bytes_of_level_8() throws IOException {
    assertGolden(
        "backup-marker-level-8.txt",
        Stream.of(
            CutMessage.newBuilder().setMarker(1),
            CutMessage.newBuilder().setMarkerFault(""),
            CutMessage.newBuilder().setMarkerFault("why")));
  }

  @Test
  void what_they_send_to_stop_entities_has_the_bytes_of_level_8() throws IOException {
    assertGolden(
        "changed-ids-level-8.txt",
        Stream.of(
            CutMessage.newBuilder().setChanged(ChangedIds.newBuilder().addPersistenceIds("a-1"))));
  }

  @Test
  void a_step_of_a_restore_in_a_bulk_call_has_the_bytes_of_level_8() throws IOException {
    assertGolden(
        "shard-load-level-8.txt",
        Stream.of(ShardLoad.newBuilder().setShard(4).setStep(ReplicaLoad.getDefaultInstance())));
  }

  private static void assertGolden(String name, Stream<MessageLite.Builder> messages)
      throws IOException {
    List<String> lines =
        messages
            .map(MessageLite.Builder::build)
            .map(it ->
                it.getClass().getSimpleName() + " " + HexFormat.of().formatHex(it.toByteArray()))
            .toList();
    Path file = Path.of("src/test/resources/golden", name);
    if (Boolean.getBoolean("tests.golden.write") && !Files.exists(file)) {
      Files.write(file, lines);
    }

    assertThat(lines).isEqualTo(Files.readAllLines(file));
  }

  private static Stream<MessageLite.Builder> ofCuts() {
    CutCursor.Builder cursor =
        CutCursor.newBuilder()
            .setSection(CutCursor.Section.STATES)
            .setKey(ByteString.copyFromUtf8("key"))
            .setPart(CutCursor.Section.SNAPSHOTS)
            .setNumber(1);
    ReadCut.Builder read = ReadCut.newBuilder().setShard(2).setCut(3).setFrom(cursor).setSkip(4);
    read.setBase(BaseCut.newBuilder().setCut(5).setGeneration(6));
    ShardSummary.Builder summary = ShardSummary.newBuilder().setGeneration(7).setHasBase(true);
    CutPage.Builder page = CutPage.newBuilder().addRecords(BackupRecord.getDefaultInstance());
    page.setNext(cursor).setSummary(summary.setPassedOffset(8).setClockShift(9));
    PagePiece.Builder piece = PagePiece.newBuilder().setBytes(page.build().toByteString());
    return Stream.of(
        CutMessage.newBuilder().setSender("a").setRequest(10).setRead(read),
        CutMessage.newBuilder().setPiece(piece.setTotalBytes(11)),
        CutMessage.newBuilder().setMissing("why"),
        CutPosition.newBuilder().setCut(12).addGenerations(13));
  }

  private static Stream<MessageLite.Builder> ofTheRing() {
    BackupRun.Builder run = BackupRun.newBuilder().setNode("a").setId(1);
    GoodBackup.Builder good = GoodBackup.newBuilder().setMillis(2).setTookMillis(3);
    BackupState.Builder state = BackupState.newBuilder().setRunning(run).setLastGood(good);
    return Stream.of(
        RingCommand.newBuilder()
            .setBeginBackup(BeginBackup.newBuilder().setRun(run).setReplaces(run)),
        RingCommand.newBuilder().setEndBackup(EndBackup.newBuilder().setRun(run).setGood(good)),
        RingCommand.newBuilder().setEndBackup(EndBackup.newBuilder().setFailure("why")),
        RingState.newBuilder().setBackups(state.setFailure("why")));
  }
}
