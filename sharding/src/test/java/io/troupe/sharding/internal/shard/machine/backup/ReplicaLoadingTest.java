package io.troupe.sharding.internal.shard.machine.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.spi.CopyNeededException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.PauseCalls;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** Two replicas of one shard, which apply the same log, and are loaded beside it. */
class ReplicaLoadingTest {
  private static final ByteString BACKUP = ByteString.copyFromUtf8("hash");
  private static final List<ByteString> RECORDS =
      Stream.of(
              BackupRecord.newBuilder()
                  .setHistory(
                      History.newBuilder().setPersistenceId("a|0").setHighest(2).setDeletedTo(2)),
              BackupRecord.newBuilder()
                  .setDelivery(
                      Delivery.newBuilder()
                          .setId(
                              DeliveryId.newBuilder()
                                  .setPersistenceId("a|0")
                                  .setReceiver("b|0")
                                  .setNumber(7))),
              BackupRecord.newBuilder()
                  .setEndedDeliveries(EndedDeliveries.newBuilder().setPersistenceId("a|0")))
          .map(record -> record.build().toByteString())
          .toList();

  private final MachineStore one;
  private final MachineStore other;

  ReplicaLoadingTest(@TempDir Path directory) throws IOException {
    one = new MachineStore(directory, 2, 1);
    other = new MachineStore(directory, 2, 2);
    List.of(one, other).forEach(it -> log(it, step().setBegin("1-1.0").setIsBesideLog(true)));
  }

  @AfterEach
  void close() throws IOException {
    one.close();
    other.close();
  }

  @Test
  void they_end_with_the_same_bytes_although_they_load_between_other_commands() throws IOException {
    Request.Builder pause = Request.newBuilder().setRun(2).setNumber(1).setOldest(1);
    pause
        .setClock(1_800_000_000_000_000L)
        .getCommandBuilder()
        .setPauseCalls(PauseCalls.newBuilder());
    Command command = Command.newBuilder().setRequest(pause).build();

    load(one, 0, 3);
    one.apply(0, command);
    other.apply(0, command);
    load(other, 0, 2);
    other.reload();
    load(other, 1, 3);
    for (MachineStore replica : List.of(one, other)) {
      assertThat(confirm(replica).getIsConfirmed()).isTrue();
      log(replica, step().setAdopt(all()));
      log(replica, step().setOpen(Opening.getDefaultInstance()));
    }

    assertThat(one.stages()).startsWith(LoadStatus.Stage.RESTORED);
    assertThat(new String(one.stateOf(0), ISO_8859_1)).contains("a|0");
    assertThat(one.stateOf(0)).isEqualTo(other.stateOf(0));
  }

  @Test
  void a_replica_needs_a_copy_if_it_lacks_a_record_or_has_not_confirmed() {
    load(one, 0, 1);
    assertThat(load(one, 2, 3).getRecords()).isEqualTo(1);
    assertThat(confirm(one).getIsConfirmed()).isFalse();
    load(other, 0, 3);

    for (MachineStore replica : List.of(one, other)) {
      assertThatThrownBy(() -> log(replica, step().setAdopt(all())))
          .isInstanceOf(CopyNeededException.class);
    }
  }

  @Test
  void the_log_neither_loads_nor_opens_the_shard_before_it_has_adopted_the_records() {
    log(one, step().setBatch(Batch.newBuilder().addAllRecords(RECORDS)));
    LoadStatus status = log(one, step().setOpen(Opening.getDefaultInstance()));

    assertThat(status.getStage()).isEqualTo(LoadStatus.Stage.LOADING);
    assertThat(status.getRecords()).isZero();
  }

  private static Load.Builder step() {
    return Load.newBuilder().setBackup(BACKUP);
  }

  private static ReplicaStatus all() {
    long checksum = 0;
    for (ByteString record : RECORDS) {
      checksum = LoadChecksum.add(checksum, record);
    }
    return ReplicaStatus.newBuilder()
        .setRecords(RECORDS.size())
        .setChecksum(checksum)
        .setIsConfirmed(true)
        .build();
  }

  private static LoadStatus log(MachineStore replica, Load.Builder step) {
    return replica.write(0, Command.newBuilder().setLoad(step).build()).getLoadStatus();
  }

  private static ReplicaStatus load(MachineStore replica, int from, int to) {
    Batch.Builder batch =
        Batch.newBuilder().setAfter(from).addAllRecords(RECORDS.subList(from, to));
    return take(replica, ReplicaLoad.newBuilder().setBatch(batch));
  }

  private static ReplicaStatus confirm(MachineStore replica) {
    return take(replica, ReplicaLoad.newBuilder().setConfirm(all()));
  }

  private static ReplicaStatus take(MachineStore replica, ReplicaLoad.Builder step) {
    return replica
        .load(new NodeId("only"), 0, step.setBackup(BACKUP).build())
        .toCompletableFuture()
        .join();
  }
}
