package io.troupe.sharding.internal.backup.format;

import static io.troupe.sharding.internal.backup.format.WrittenBackups.at;
import static io.troupe.sharding.internal.shard.machine.Commands.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.SendKey;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** The objects of backups that have receipts, sends or timers. */
class RowsFormatTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/backup-2.txt");
  private static final DeliveryId SEND =
      DeliveryId.newBuilder().setPersistenceId("a|1").setReceiver("b|1").setNumber(70).build();
  private static final DeliveryId TIMER = SEND.toBuilder().setTimer("t").setNumber(71).build();

  private final WrittenBackups backups;

  RowsFormatTest(@TempDir Path directory) {
    this.backups = new WrittenBackups(directory);
  }

  private static BackupRecord receipt(CommandKey.Builder key, Receipt.Builder receipt) {
    return BackupRecord.newBuilder()
        .setReceipt(
            SavedReceipt.newBuilder()
                .setPersistenceId("b|1")
                .setKey(key)
                .setReceipt(receipt.setHasPersisted(true).setExpires(55).setOffset(72)))
        .build();
  }

  private static BackupRecord waiting(DeliveryId id) {
    return BackupRecord.newBuilder()
        .setDelivery(Delivery.newBuilder().setId(id).setCommand(object("c")).setDue(44))
        .build();
  }

  private Manifest increment(Manifest parent, List<BackupRecord> records) throws IOException {
    BackupWriter writer = BackupWriter.increment(backups.target, parent, backups.random);
    for (BackupRecord record : records) {
      writer.add(record);
    }
    return writer.complete(at(2));
  }

  @Test
  void rows_are_the_same_as_in_format_2() throws IOException {
    List<BackupRecord> rows =
        List.of(
            receipt(
                CommandKey.newBuilder().setGiven("k"),
                Receipt.newBuilder().setFingerprint(5).setReply(object("r"))),
            receipt(
                CommandKey.newBuilder().setAutomatic(ByteString.copyFrom(new byte[16])),
                Receipt.newBuilder()),
            receipt(
                CommandKey.newBuilder().setSend(SendKey.newBuilder().setNumber(70)),
                Receipt.newBuilder().setSenderToken(6)),
            waiting(SEND),
            waiting(TIMER));
    EndedDeliveries.Builder range =
        EndedDeliveries.newBuilder().setPersistenceId("a|1").setAfter(SEND).setTo(TIMER);
    BackupRecord ended = BackupRecord.newBuilder().setEndedDeliveries(range.addKept(71)).build();
    Manifest full = backups.full(1);
    Manifest first = increment(full, rows);
    Manifest second = increment(first, List.of(ended));
    backups.increment(second, 3);

    backups.assertSameBackupsAs(GOLDEN);

    assertThat(new Catalog(backups.target).records(first, 0)).isEqualTo(rows);
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void digests_are_the_same_as_in_format_3() throws IOException {
    Receipt.Builder byFields = Receipt.newBuilder();
    byFields.getDigestBuilder().getFieldsBuilder().setValues(1).setCode(2).addClasses("a.B");
    Receipt.Builder byFingerprint = Receipt.newBuilder();
    byFingerprint.getDigestBuilder().setGiven(3);
    List<BackupRecord> rows =
        List.of(
            receipt(CommandKey.newBuilder().setGiven("k"), byFields),
            receipt(CommandKey.newBuilder().setGiven("l"), byFingerprint));

    Manifest first = increment(backups.full(1), rows);
    backups.increment(first, 3);

    backups.assertSameBackupsAs(GOLDEN.resolveSibling("backup-3.txt"));

    assertThat(new Catalog(backups.target).records(first, 0)).isEqualTo(rows);
  }

  @Test
  void lists_of_mends_are_the_same_as_in_format_6() throws IOException {
    BackupRecord.Builder mended = BackupRecord.newBuilder();
    mended
        .getSnapshotBuilder()
        .setPersistenceId("a|1")
        .getSnapshotBuilder()
        .setSequenceNr(3)
        .setMendedAt(3)
        .addMendsBuilder()
        .setTo(2)
        .setAt(3);

    Manifest first = increment(backups.full(1), List.of(mended.build()));
    backups.increment(first, 3);

    backups.assertSameBackupsAs(GOLDEN.resolveSibling("backup-6-mends.txt"));

    assertThat(new Catalog(backups.target).records(first, 0)).containsExactly(mended.build());
  }

  @Test
  void calls_are_the_same_as_in_format_5() throws IOException {
    BackupRecord.Builder call = waiting(TIMER).toBuilder();
    call.getDeliveryBuilder().getCallBuilder().setKind("charge").setKey("k").setAwaitsOutcome(true);

    Manifest first = increment(backups.full(1), List.of(call.build()));
    backups.increment(first, 3);

    backups.assertSameBackupsAs(GOLDEN.resolveSibling("backup-5.txt"));

    assertThat(new Catalog(backups.target).records(first, 0)).containsExactly(call.build());
  }

  @Test
  void a_row_that_no_shard_could_store_is_damage() throws IOException {
    increment(backups.full(1), List.of(receipt(CommandKey.newBuilder(), Receipt.newBuilder())));
    increment(backups.full(2), List.of(waiting(SEND.toBuilder().clearNumber().build())));

    assertThat(backups.problems())
        .hasSize(2)
        .allMatch(problem -> problem.endsWith("an impossible receipt, outbox message or timer"));
  }

  @Test
  void seeds_and_groups_are_the_same_as_in_format_6() throws IOException {
    BackupRecord.Builder send = waiting(SEND).toBuilder();
    send.getDeliveryBuilder().setSeed(ByteString.copyFromUtf8("0123456789abcdef"));
    BackupRecord.Builder call = waiting(TIMER).toBuilder();
    call.getDeliveryBuilder().getCallBuilder().setKind("hook").setKey("k").setGroup("acme");
    increment(backups.full(1), List.of(send.build()));
    increment(backups.full(2), List.of(call.build()));

    backups.assertSameBackupsAs(GOLDEN.resolveSibling("backup-6-seeds.txt"));
  }

  @Test
  void entities_that_are_left_out_and_listed_erasures_are_the_same_as_ever() throws IOException {
    BackupRecord.Builder leftOut = BackupRecord.newBuilder();
    leftOut.getLeftOutBuilder().setPersistenceId("a|1").addViews("texts@2");
    BackupRecord.Builder erased = BackupRecord.newBuilder();
    erased.getErasedBuilder().setHash(IdHashes.of("a|2")).setShard(3).setGeneration(4);
    increment(backups.full(1), List.of(leftOut.build()));
    increment(backups.full(2), List.of(erased.build()));

    backups.assertSameBackupsAs(GOLDEN.resolveSibling("backup-7-decisions.txt"));
  }

  @Test
  void seeds_of_sorted_effects_are_the_same_as_ever() throws IOException {
    BackupRecord.Builder send = waiting(SEND).toBuilder();
    send.getDeliveryBuilder().setSeed(ByteString.copyFromUtf8("0123456789abcdef\1"));
    Manifest first = increment(backups.full(1), List.of(send.build()));
    backups.increment(first, 3);

    backups.assertSameBackupsAs(GOLDEN.resolveSibling("backup-7-seeds.txt"));
  }

  @Test
  void a_chain_has_format_8_from_its_first_seed_of_named_effects_on() throws IOException {
    BackupRecord.Builder send = waiting(SEND).toBuilder();
    send.getDeliveryBuilder().setSeed(ByteString.copyFromUtf8("0123456789abcdef\2"));
    Manifest full = backups.full(1);
    Manifest first = increment(full, List.of(send.build()));
    Manifest second = backups.increment(first, 3);

    assertThat(List.of(full, first, second))
        .map(Manifest::getNeedsLevel8)
        .containsExactly(false, true, true);
    backups.assertSameBackupsAs(GOLDEN.resolveSibling("backup-8-seeds.txt"));
  }
}
