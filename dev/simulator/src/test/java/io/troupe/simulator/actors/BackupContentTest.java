package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.simulator.InvariantViolation;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BackupContentTest {
  private static final BackupRecord RECEIPT =
      BackupRecord.newBuilder()
          .setReceipt(
              SavedReceipt.newBuilder()
                  .setPersistenceId("a")
                  .setKey(CommandKey.newBuilder().setGiven("key")))
          .build();

  @ParameterizedTest
  @EnumSource(
      names = {"BODY_NOT_SET", "BLOCK"},
      mode = EnumSource.Mode.EXCLUDE)
  void every_kind_of_record_is_known(BackupRecord.BodyCase kind) throws IOException {
    BackupRecord record = emptyRecordOfField(kind.getNumber());

    assertThat(record.getBodyCase()).isEqualTo(kind);
    assertThatCode(() -> BackupContent.of(List.of(record))).doesNotThrowAnyException();
  }

  @Test
  void an_event_in_a_block_needs_its_address() {
    EventRecord.Builder stored = EventRecord.newBuilder().setOffset(7);
    stored.getEventBuilder().setSequenceNr(1);
    PackedEvent event = PackedEvent.of("a", stored.build());
    BackupRecord.Builder history = BackupRecord.newBuilder();
    history
        .getHistoryBuilder()
        .setPersistenceId("a")
        .setHighest(1)
        .setAddresses(EventAddress.encode(List.of(event.address())));
    BackupRecord.Builder block = BackupRecord.newBuilder();
    block.getBlockBuilder().setBlock(Packing.pack(List.of(event)));

    assertThat(BackupContent.of(List.of(history.build(), block.build())).events("a")).hasSize(1);
    assertThatThrownBy(() -> BackupContent.of(List.of(block.build())))
        .hasMessageContaining("without its address");
  }

  @Test
  void an_unknown_kind_of_record_fails_the_run() throws IOException {
    List<BackupRecord> records = List.of(emptyRecordOfField(1_000));

    assertThatThrownBy(() -> BackupContent.of(records))
        .isInstanceOf(InvariantViolation.class)
        .hasMessageContaining("does not know a record");
  }

  @Test
  void deliveries_end_only_within_their_range_and_unless_they_are_kept() {
    DeliveryId before = id(1).setReceiver("z").build();
    DeliveryId kept = id(2).setReceiver("aa").build();
    DeliveryId ended = id(3).setReceiver("aa").build();
    DeliveryId last = id(4).setTimer("b").build();
    DeliveryId behind = id(5).setTimer("c").build();
    BackupRows backup = rowsOf(before, kept, ended, last, behind);

    backup.remove(
        EndedDeliveries.newBuilder()
            .setPersistenceId("a")
            .setAfter(before)
            .setTo(last)
            .addKept(2)
            .build());

    assertThat(backup.differences(rowsOf(before, kept, behind), any -> false)).isEmpty();
    assertThat(backup.differences(rowsOf(before, kept), any -> false))
        .containsExactly("a timer of a");
  }

  @Test
  void a_backup_may_keep_an_expired_receipt_but_lack_none() {
    BackupRows with = BackupContent.of(List.of(RECEIPT)).rows();
    BackupRows without = new BackupRows();

    assertThat(with.differences(without, any -> true)).isEmpty();
    assertThat(with.differences(without, any -> false)).isEqualTo(Set.of("a receipt of a"));
    assertThat(without.differences(with, any -> true)).isEqualTo(Set.of("a receipt of a"));
  }

  /** The tag of a field with a length is a varint, here of two bytes. */
  private static BackupRecord emptyRecordOfField(int number) throws IOException {
    int tag = number << 3 | 2;
    return BackupRecord.parseFrom(new byte[] {(byte) (tag | 0x80), (byte) (tag >> 7), 0});
  }

  private static DeliveryId.Builder id(long number) {
    return DeliveryId.newBuilder().setPersistenceId("a").setNumber(number);
  }

  private static BackupRows rowsOf(DeliveryId... ids) {
    BackupRows rows = new BackupRows();
    List.of(ids).forEach(it -> rows.add(Delivery.newBuilder().setId(it).build()));
    return rows;
  }
}
