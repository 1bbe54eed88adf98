package io.troupe.sharding.internal.shard.machine.backup;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static io.troupe.sharding.internal.shard.machine.RowCommands.TIME;
import static io.troupe.sharding.internal.shard.machine.RowCommands.cancel;
import static io.troupe.sharding.internal.shard.machine.RowCommands.delivered;
import static io.troupe.sharding.internal.shard.machine.RowCommands.drop;
import static io.troupe.sharding.internal.shard.machine.RowCommands.failed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.given;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.received;
import static io.troupe.sharding.internal.shard.machine.RowCommands.rows;
import static io.troupe.sharding.internal.shard.machine.RowCommands.send;
import static io.troupe.sharding.internal.shard.machine.RowCommands.timer;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.ExpiringReceipts;
import io.troupe.sharding.internal.proto.rows.ImportRows;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.rows.ReadKeys;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.SendsOfShard;
import io.troupe.sharding.internal.proto.rows.WaitingSends;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.machine.CallCommands;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.RowCommands;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** Receipts, sends and timers are backed up and restored. {@code -Dseed=N} repeats a run. */
class RowsRoundTripTest {
  private static final List<String> IDS = List.of("a|0", "a|1", "a|2", "a|3", "b|4", "b|long");

  private final Path directory;
  private final BackupTarget target;
  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);

  /** All keys that were ever given a receipt. */
  private final Set<EntityKey> keys = new HashSet<>();

  private final List<MachineStore> stores = new ArrayList<>();

  RowsRoundTripTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.target = Targets.open(directory.resolve("backups").toUri());
    System.out.println("seed " + seed);
  }

  @AfterEach
  void close() {
    stores.forEach(MachineStore::close);
  }

  private MachineStore newStore(int shards) throws IOException {
    stores.add(new MachineStore(directory, shards, stores.size() + 1));
    return stores.get(stores.size() - 1);
  }

  private Manifest backUp(MachineStore store) throws IOException {
    return store.backUp(target, /* isFull= */ false, TIME, random);
  }

  private MachineStore restored(Manifest backup, int shards) throws IOException {
    MachineStore store = newStore(shards);

    BackupChoice choice = BackupChoice.withId(Manifests.describe(backup).id());
    assertThat(store.restore(target, choice, TIME, progress -> {}))
        .isInstanceOf(AdminResult.Done.class);
    MachineStore.saved(target, backup, directory, RowsRoundTripTest::deliveriesOf)
        .forEach(
            (id, saved) -> assertThat(saved).as("seed %d", seed).isEqualTo(waiting(store, id)));
    return store;
  }

  private static List<Delivery> deliveriesOf(SavedEntity entity) {
    List<Delivery> all = new ArrayList<>();
    entity.forEachDelivery(all::add);
    return all;
  }

  private void store(MachineStore store, String id, Rows.Builder rows) {
    store.write(id, claim(id, random.nextLong(), 1));
    assertThat(store.write(id, writeRows(id, rows)).hasDone()).isTrue();
  }

  private void storeReceipt(MachineStore store, String id, Rows.Builder rows) {
    EntityKey key = EntityKey.newBuilder().setPersistenceId(id).setKey(rows.getKey()).build();
    keys.add(key);
    if (!stateOf(store, key).getIsUsed()) {
      store(store, id, rows);
    }
  }

  private static KeyState stateOf(MachineStore store, EntityKey key) {
    Query.Builder query = Query.newBuilder().setKeys(ReadKeys.newBuilder().addKeys(key));
    return store.read(store.shardOf(key.getPersistenceId()), query).getKeys().getStates(0);
  }

  private static List<Delivery> waiting(MachineStore store, String id) {
    List<Delivery> all = new ArrayList<>();
    ReadDeliveries.Builder query = ReadDeliveries.newBuilder().setPersistenceId(id);
    while (true) {
      Deliveries page =
          store.read(store.shardOf(id), Query.newBuilder().setDeliveries(query)).getDeliveries();
      all.addAll(page.getDeliveriesList());
      if (page.getIsEnd()) {
        return all;
      }
      query.setAfter(all.get(all.size() - 1).getId());
    }
  }

  private static List<Delivery> due(MachineStore store) {
    return IntStream.range(0, store.shards())
        .boxed()
        .flatMap(shard ->
            Stream.of(DueOrder.UNTRIED, DueOrder.TIMED)
                .map(index ->
                    store.read(shard, RowCommands.readDue(index, Long.MAX_VALUE - 1)).getDue()))
        .flatMap(due -> due.getDeliveriesList().stream())
        .toList();
  }

  /** Returns all rows, without failed attempts and batches, and the names of those that are due. */
  private Set<Object> rowsOf(MachineStore store) {
    Set<Object> rows = new HashSet<>();
    IDS.forEach(id -> waiting(store, id).forEach(it -> rows.add(RowRecords.of(it).build())));
    due(store).forEach(delivery -> rows.add(delivery.getId()));
    for (EntityKey key : keys) {
      KeyState state = stateOf(store, key);
      if (state.getIsUsed()) {
        rows.add(List.of(key, state.getReceipt().toBuilder().clearBatch().build()));
      }
    }
    return rows;
  }

  private void change(MachineStore store) {
    String id = IDS.get(random.nextInt(IDS.size()));
    String name = "timer " + random.nextInt(4);
    List<Delivery> due = due(store);
    switch (random.nextInt(due.isEmpty() ? 7 : 12)) {
      case 0, 1, 2 ->
          store(store, id, rows().addSends(send(IDS.get(random.nextInt(IDS.size())), name)));
      case 3 -> store(store, id, rows().addTimers(timer(name, TIME + random.nextInt(99))));
      case 4 -> store(store, id, rows().addTimers(cancel(name)));
      case 5 -> storeReceipt(store, id, keyed(given("key " + random.nextInt(20)), TIME));
      case 6 ->
          store.write(id, random.nextBoolean() ? Commands.erase(id) : saveSnapshot(id, 0, 1, name));
      default -> attempt(store, due.get(random.nextInt(due.size())));
    }
  }

  private void attempt(MachineStore store, Delivery delivery) {
    DeliveryId id = delivery.getId();
    String owner = id.getPersistenceId();
    int outcome = random.nextInt(6);
    if (outcome == 0) {
      store.write(owner, failed(id, TIME + 5, "no luck"));
    } else if (outcome == 1) {
      store.write(owner, drop(id));
    } else if (id.hasTimer()) {
      store(store, owner, rows().setKey(keyOf(id)));
    } else {
      storeReceipt(store, id.getReceiver(), received(id, store.shards(), store.passed(), TIME));
      if (outcome > 3) {
        store.write(owner, delivered(List.of(delivery)));
      }
    }
  }

  @Test
  void each_backup_of_a_chain_gives_the_rows_of_its_moment_to_another_number_of_shards()
      throws IOException {
    MachineStore store = newStore(3);
    for (int shards : List.of(7, 2)) {
      MachineStore old = store;
      for (int backup = 0; backup < 4; backup++) {
        for (int changes = 0; changes < 60; changes++) {
          change(old);
        }
        store = restored(backUp(old), shards); // now, as later backups would bring their erasures
        assertThat(rowsOf(store)).as("seed %d", seed).isEqualTo(rowsOf(old));
        assertThat(due(store)).noneMatch(delivery -> delivery.getFailures() > 0);
      }
      long passed = old.passed();
      store(store, "a|0", rows().addSends(send("b|new", "later")));
      assertThat(waiting(store, "a|0"))
          .filteredOn(send -> send.getId().getReceiver().equals("b|new"))
          .last()
          .matches(send -> send.getId().getNumber() > passed);
    }
  }

  @Test
  void an_increment_has_the_calls_that_were_given_up_or_got_an_outcome_or_ended()
      throws IOException {
    MachineStore store = newStore(3);
    for (String id : IDS) {
      store(store, id, rows().addTimers(CallCommands.call("pay", !id.equals("a|2"))));
    }
    backUp(store);
    store(store, "a|0", rows().addTimers(CallCommands.giveUp("pay")));
    store.write("a|1", CallCommands.outcome(waiting(store, "a|1").get(0).getId(), "paid"));
    store.write("a|2", delivered(waiting(store, "a|2")));

    MachineStore restored = restored(backUp(store), 2);

    assertThat(rowsOf(restored)).isEqualTo(rowsOf(store));
    assertThat(waiting(restored, "a|3").get(0).getCall().getKey()).isEqualTo("key of pay");
  }

  @Test
  @Tag("ci")
  void an_increment_does_not_repeat_old_rows_also_if_they_fill_many_pages() throws IOException {
    MachineStore store = newStore(2);
    String padding = "x".repeat(900);
    for (int key = 0; key < 1_500; key++) {
      storeReceipt(store, "a|0", keyed(given(key + padding), TIME));
      store(store, "a|0", rows().addTimers(timer("t" + key, TIME)).addSends(send("a|1", padding)));
    }
    assertThat(Manifests.describe(backUp(store)).records()).isEqualTo(4_500);
    List<Delivery> all = waiting(store, "a|0");
    for (int at : List.of(0, 999, 1_000, 1_499, 1_500, 2_999)) {
      store.write("a|0", drop(all.get(at).getId()));
    }
    storeReceipt(store, "a|0", keyed(given("0"), TIME).addTimers(timer("t7", TIME + 1)));
    storeReceipt(store, "a|0", keyed(given("z"), TIME));

    Manifest increment = backUp(store);

    assertThat(Manifests.describe(increment).records()).isBetween(4L, 10L);
    assertThat(Manifests.describe(increment).bytes()).isLessThan(3_000 * 10);
    MachineStore restored = restored(increment, 3);
    assertThat(waiting(restored, "a|0")).isEqualTo(waiting(store, "a|0"));
    assertThat(keys).hasSize(1_502).allMatch(key -> stateOf(restored, key).getIsUsed());
  }

  @Test
  void restored_receipts_expire_and_that_of_a_send_asks_the_new_shard_of_its_sender()
      throws IOException {
    MachineStore old = newStore(2);
    store(old, "a|0", rows().addSends(send("a|1", "hello")));
    DeliveryId send = due(old).get(0).getId();
    storeReceipt(old, "a|1", received(send, old.shards(), old.passed(), TIME));
    storeReceipt(old, "a|1", keyed(given("key"), TIME));
    MachineStore store = restored(backUp(old), 13);

    ReadExpiring.Builder query =
        ReadExpiring.newBuilder().setNow(TIME + 1_000).setUpToOffset(store.passed());
    ExpiringReceipts expiring =
        store.read(store.shardOf("a|1"), Query.newBuilder().setExpiring(query)).getExpiring();
    int sendersShard = store.shardOf("a|0");
    assertThat(expiring.getSendsList())
        .containsExactly(
            SendsOfShard.newBuilder().setShard(sendersShard).addNumbers(send.getNumber()).build());
    ExpireReceipts.Builder expire =
        ExpireReceipts.newBuilder()
            .addAllBatches(expiring.getBatchesList())
            .setUpToOffset(store.passed())
            .addAnswers(WaitingSends.newBuilder().setShard(sendersShard).setPassed(store.passed()));
    store.write("a|1", Command.newBuilder().setExpireReceipts(expire).build());
    assertThat(store.keysOfKind('R') + store.keysOfKind('X')).isZero();
  }

  @Test
  void a_chain_has_rows_from_its_first_row_on_and_not_for_one_that_ended_between_backups()
      throws IOException {
    MachineStore store = newStore(2);
    backUp(store);
    store(store, "a|0", rows().addTimers(timer("t", TIME)));
    store(store, "a|0", rows().addTimers(cancel("t")));
    assertThat(backUp(store).getHasRows()).isFalse();
    store(store, "a|0", rows().addTimers(timer("t", TIME)));
    assertThat(backUp(store).getHasRows()).isTrue();
    assertThat(backUp(store).getHasRows()).isTrue();
  }

  private static Command importing(ImportRows.Builder step) {
    return Command.newBuilder().setImportRows(step.setPersistenceId("a|0").setTime(TIME)).build();
  }

  /** Two sends of one pair, and a timer. */
  private static ImportRows.Builder holding(int count) {
    ImportRows.Builder step = ImportRows.newBuilder();
    for (int place = 1; place <= count; place++) {
      DeliveryId.Builder id = DeliveryId.newBuilder();
      step.addToHoldBuilder()
          .setId(place < 3 ? id.setReceiver("a|1") : id.setTimer("t"))
          .setCommand(Commands.object("c" + place))
          .setDue(TIME)
          .setHeld(place);
    }
    return step;
  }

  @Test
  void imported_rows_are_stored_once_and_held_back_until_their_release_also_through_backups()
      throws IOException {
    MachineStore store = newStore(2);
    backUp(store);
    List.of(1, 3, 3).forEach(count -> store.write("a|0", importing(holding(count))));
    List<DeliveryId> held = waiting(store, "a|0").stream().map(Delivery::getId).toList();
    assertThat(held).hasSize(3);
    assertThat(due(store)).isEmpty();
    MachineStore interrupted = restored(backUp(store), 3);
    assertThat(waiting(interrupted, "a|0")).isEqualTo(waiting(store, "a|0"));
    assertThat(due(interrupted)).isEmpty();

    store.write("a|0", Commands.putState("a|0", 0, 1, "imported"));
    store.write("a|0", importing(ImportRows.newBuilder().addAllToConfirm(held)));
    assertThat(waiting(restored(backUp(store), 3), "a|0")).allMatch(it -> it.getConfirmed() > 0);
    assertThat(due(store)).isEmpty();
    store.write("a|0", importing(ImportRows.newBuilder().addAllToRelease(held)));
    for (MachineStore each : List.of(store, restored(backUp(store), 3))) {
      assertThat(due(each)).map(Delivery::getId).containsOnly(held.get(0), held.get(2));
    }

    held.forEach(id -> store.write("a|0", drop(id)));
    store.write("a|0", importing(holding(3)));
    assertThat(waiting(store, "a|0")).isEmpty();
  }

  /** {@code -Dtests.golden.write=true} writes the file if it is missing. */
  @Test
  void the_messages_and_rows_of_imports_and_cuts_have_the_same_bytes_as_ever() throws IOException {
    Path golden = Path.of("src/test/resources/golden/import-level-3-rows.txt");
    MachineStore store = newStore(2);
    ImportRows.Builder hold = holding(3);
    hold.addKeysBuilder().setKey("k").setReceipt(Receipt.newBuilder().setExpires(TIME));
    store.write("a|0", importing(hold));
    Delivery held = waiting(store, "a|0").get(0);
    Command release =
        importing(ImportRows.newBuilder().addToConfirm(held.getId()).addToRelease(held.getId()));
    store.write("a|0", release);
    ReadCut.Builder read = ReadCut.newBuilder();
    read.addReceiptsBuilder().setPersistenceId("a|1").setKey(keyOf(held.getId()));
    read.getFromBuilder()
        .setSection(CutCursor.Section.RECEIPTS)
        .setPart(CutCursor.Section.DELIVERIES)
        .setAfterRow(ByteString.copyFromUtf8("r"));

    HexFormat hex = HexFormat.of();
    List<String> lines =
        List.of(
            "hold " + hex.formatHex(importing(hold).toByteArray()),
            "held " + hex.formatHex(held.toByteArray()),
            "release " + hex.formatHex(release.toByteArray()),
            "released " + hex.formatHex(waiting(store, "a|0").get(0).toByteArray()),
            "read-cut " + hex.formatHex(read.build().toByteArray()));
    if (Boolean.getBoolean("tests.golden.write") && Files.notExists(golden)) {
      Files.write(golden, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(golden));
  }
}
