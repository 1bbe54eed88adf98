package io.troupe.sharding.internal.shard.machine.rows;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.claimType;
import static io.troupe.sharding.internal.shard.machine.Commands.cutStep;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.erase;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.RowCommands.TIME;
import static io.troupe.sharding.internal.shard.machine.RowCommands.cancel;
import static io.troupe.sharding.internal.shard.machine.RowCommands.delivered;
import static io.troupe.sharding.internal.shard.machine.RowCommands.deliveriesOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.drop;
import static io.troupe.sharding.internal.shard.machine.RowCommands.due;
import static io.troupe.sharding.internal.shard.machine.RowCommands.failed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.given;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.received;
import static io.troupe.sharding.internal.shard.machine.RowCommands.rows;
import static io.troupe.sharding.internal.shard.machine.RowCommands.send;
import static io.troupe.sharding.internal.shard.machine.RowCommands.stateOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.timer;
import static io.troupe.sharding.internal.shard.machine.RowCommands.with;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.TokenHash;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.cut.ChangeRecord;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.ReadKeys;
import io.troupe.sharding.internal.proto.rows.ReadStuck;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shard stores receipts, sends and timers with the writes of its entities. */
class RowsTest {
  private static final Writer WRITER = new Writer("writer", 1);
  private static final String ANNA = "Account|anna";

  private final OneShard shard;
  private long requests;

  RowsTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private Command numbered(Command command) {
    requests++;
    return request(1, requests, requests, command);
  }

  private Reply apply(Command command) {
    return shard.apply(numbered(command));
  }

  private void write(Command command) {
    assertThat(apply(command).getRefused().getMessage()).isEmpty();
  }

  private void assertRefused(Command command, String why) {
    Refused refused = apply(command).getRefused();
    assertThat(refused.getReason()).isEqualTo(Refused.Reason.NOT_NEXT);
    assertThat(refused.getMessage()).contains(why);
  }

  private static List<String> commands(List<Delivery> deliveries) {
    return deliveries.stream().map(it -> it.getCommand().getPayload().toStringUtf8()).toList();
  }

  private List<Delivery> dueAt(long now) {
    return due(shard, now);
  }

  @Test
  void a_write_whose_key_has_a_receipt_stores_nothing() {
    write(with(WRITER.append(ANNA, 1, 1), keyed(given("k"), TIME)));
    Rows.Builder again = keyed(given("k"), TIME).addSends(send("b", "x")).addTimers(timer("t", 1));

    assertRefused(with(WRITER.append(ANNA, 2, 2), again), "same key");
    assertRefused(with(putState(ANNA, 1, 1, "state"), again), "same key");
    assertRefused(writeRows(ANNA, again), "same key");

    assertThat(shard.events(ANNA)).containsExactly(1L);
    assertThat(deliveriesOf(shard, ANNA)).isEmpty();
    assertThat(stateOf(shard, ANNA, given("k")).getReceipt().getReply())
        .isEqualTo(Commands.object("reply"));
    write(with(putState(ANNA, 1, 2, "state"), keyed(given("other"), TIME)));
    write(writeRows("Account|bob", again));
  }

  @Test
  void a_write_that_is_refused_stores_no_rows() {
    Rows.Builder rows = keyed(given("k"), TIME).addSends(send("b", "x"));

    assertRefused(with(WRITER.append(ANNA, 2, 2), rows), "were not written");
    assertRefused(with(putState(ANNA, 2, 1, "state"), rows), "revision 2");

    assertThat(stateOf(shard, ANNA, given("k")).getIsUsed()).isFalse();
    assertThat(shard.link().deliveries()).isEqualTo(WaitingDeliveries.NONE);
  }

  @Test
  void a_repeated_write_is_done_and_stores_its_rows_once() {
    for (Command command :
        List.of(
            with(WRITER.append(ANNA, 1, 1), keyed(given("1"), TIME).addSends(send("b", "event"))),
            with(putState(ANNA, 1, 1, "x"), keyed(given("2"), TIME).addSends(send("b", "state"))),
            with(deleteState(ANNA, 0, 2), rows().addSends(send("b", "deletion"))))) {
      write(command);
      write(command);
    }
    Command alone = numbered(writeRows(ANNA, keyed(given("3"), TIME).addSends(send("b", "none"))));
    assertThat(shard.applyAll(List.of(alone, alone))).allMatch(Reply::hasDone);

    assertThat(commands(deliveriesOf(shard, ANNA)))
        .containsExactly("event", "state", "deletion", "none");
  }

  @Test
  void rows_alone_are_refused_once_their_entity_has_a_successor() {
    write(claimType("Account", 1, 3));
    write(writeRows(ANNA, 1, 3, keyed(given("1"), TIME)));
    write(claimType("Account", 1, 4));
    assertRefused(writeRows(ANNA, 1, 3, keyed(given("2"), TIME)), "runs on another node");
    assertRefused(writeRows(ANNA, 2, 4, keyed(given("2"), TIME)), "taken over");
    write(claim(ANNA, 1, 2));
    assertRefused(writeRows(ANNA, 1, 4, keyed(given("2"), TIME)), "taken over");
    write(writeRows(ANNA, 2, 4, keyed(given("2"), TIME)));
  }

  @Test
  void a_pair_gives_its_sends_in_order_and_a_stuck_one_hides_no_other() {
    write(
        writeRows(
            ANNA,
            rows().addSends(send("b", "b1")).addSends(send("b", "b2")).addSends(send("c", "c1"))));
    write(writeRows(ANNA, rows().addSends(send("c", "c2")).addSends(send("b", "b3"))));
    List<Delivery> firsts = dueAt(0);
    assertThat(commands(firsts)).containsExactly("b1", "c1");

    write(failed(firsts.get(0).getId(), TIME + 60, "x".repeat(9_999)));
    write(delivered(firsts.subList(1, 2)));

    assertThat(commands(dueAt(TIME))).containsExactly("c2");
    assertThat(due(shard, DueOrder.TIMED, TIME).getNextDue()).isEqualTo(TIME + 60);
    assertThat(dueAt(TIME + 60).get(1).getLastFailure()).hasSize(RowLimits.MAX_REASON_CHARS);
    assertThat(shard.link().deliveries()).isEqualTo(new WaitingDeliveries(4, 0, 1, TIME, 0));
    write(drop(deliveriesOf(shard, ANNA).get(1).getId()));
    write(delivered(firsts));
    assertThat(commands(dueAt(TIME))).containsExactly("c2", "b3");
  }

  @Test
  void a_timer_fires_once_and_not_after_it_is_cancelled_or_replaced() {
    write(
        writeRows(
            ANNA,
            rows().addTimers(timer("a", 10)).addTimers(timer("b", 20)).addTimers(timer("c", 30))));
    assertThat(dueAt(9)).isEmpty();
    List<Rows.Builder> firings =
        dueAt(30).stream().map(timer -> rows().setKey(keyOf(timer.getId()))).toList();
    write(writeRows(ANNA, rows().addTimers(cancel("b")).addTimers(timer("c", 40))));

    write(writeRows(ANNA, firings.get(0).addTimers(timer("a", 50))));

    for (Rows.Builder firing : firings) {
      assertThat(stateOf(shard, ANNA, firing.getKey()).getIsUsed()).isTrue();
      assertRefused(with(WRITER.append(ANNA, 1, 1), firing), "timer");
    }
    assertThat(commands(dueAt(50))).containsExactly("c", "a");
    assertThat(shard.link().deliveries()).isEqualTo(new WaitingDeliveries(0, 2, 0, 40, 40));
    assertThat(shard.link().receipts().count()).isZero();
  }

  @Test
  void health_counts_a_timer_whose_time_had_passed_from_its_write_and_still_sees_older_ones() {
    write(writeRows(ANNA, rows().setTime(TIME - 90).addTimers(timer("overdue", TIME - 70))));
    write(writeRows(ANNA, rows().addTimers(timer("past", 5))));
    assertThat(shard.link().reportedDeliveries().oldestDue()).isEqualTo(TIME - 70);

    write(writeRows(ANNA, rows().addTimers(cancel("overdue"))));
    write(failed(deliveriesOf(shard, ANNA).get(0).getId(), 0, "why"));
    assertThat(shard.link().reportedDeliveries().oldestDue()).isEqualTo(TIME);
  }

  private Deliveries stuck(long dueBy, int limit) {
    ReadStuck.Builder query = ReadStuck.newBuilder().setDueBy(dueBy).setLimit(limit);
    return shard.machine().query(Query.newBuilder().setStuck(query).build()).getDeliveries();
  }

  @Test
  void the_stuck_ones_have_failed_or_are_overdue_and_come_once_each_with_the_oldest_first() {
    write(
        writeRows(
            ANNA,
            rows()
                .addSends(send("b", "failing"))
                .addSends(send("b", "behind"))
                .addSends(send("c", "untried"))
                .addTimers(timer("old", TIME - 5))
                .addTimers(timer("later", TIME + 50))));
    write(failed(deliveriesOf(shard, ANNA).get(0).getId(), TIME + 20, "why"));

    assertThat(commands(stuck(0, 9).getDeliveriesList())).containsExactly("failing");
    assertThat(commands(stuck(TIME + 30, 9).getDeliveriesList()))
        .containsExactly("old", "failing", "untried");
    assertThat(stuck(TIME + 30, 3).getIsEnd()).isTrue();
    assertThat(stuck(TIME + 50, 3).getIsEnd()).isFalse();
    assertThat(commands(stuck(TIME + 50, 1).getDeliveriesList())).containsExactly("old");
  }

  @Test
  void the_stuck_ones_fit_into_a_message() {
    String large = "x".repeat(RowLimits.MAX_OBJECT_BYTES);
    for (String receiver : List.of("b", "c", "d")) {
      write(writeRows(ANNA, rows().addSends(send(receiver, large))));
    }

    assertThat(stuck(TIME, 9).getDeliveriesCount()).isOne();
    assertThat(stuck(TIME, 9).getIsEnd()).isFalse();
  }

  @Test
  void a_repeated_drop_is_answered_as_the_first() {
    write(writeRows(ANNA, rows().addTimers(timer("t", 10))));
    Command drop = drop(dueAt(10).get(0).getId());
    Command first = numbered(drop);
    Command second = numbered(drop);

    assertThat(shard.applyAll(List.of(first, first, second, second)))
        .containsExactly(Replies.done(1), Replies.done(1), Replies.DONE, Replies.DONE);
  }

  @Test
  void answers_fit_into_a_message_and_a_row_that_would_not_is_refused() {
    String large = "x".repeat(RowLimits.MAX_OBJECT_BYTES);
    ReadKeys.Builder keys = ReadKeys.newBuilder();
    for (int i = 0; i < 3; i++) {
      Rows.Builder rows = keyed(given("k" + i), TIME).addSends(send("to " + i, large));
      rows.getReceiptBuilder().setReply(Commands.object(large));
      write(writeRows(ANNA, rows));
      keys.addKeysBuilder().setPersistenceId(ANNA).setKey(rows.getKey());
    }

    assertThat(due(shard, DueOrder.UNTRIED, TIME).getDeliveriesCount()).isOne();
    assertThat(due(shard, DueOrder.UNTRIED, TIME).getNextDue()).isEqualTo(TIME);
    Query query = Query.newBuilder().setKeys(keys).build();
    assertThat(shard.machine().query(query).getKeys().getStatesCount()).isOne();
    assertThat(deliveriesOf(shard, ANNA)).hasSize(3);
    assertRefused(writeRows(ANNA, rows().addSends(send("b", large + large))), "65536 bytes");
    assertRefused(writeRows(ANNA, keyed(given(large), TIME)), "1024 bytes");
    assertRefused(writeRows(ANNA, rows().setKey(CommandKey.getDefaultInstance())), "empty");
    assertRefused(
        writeRows(ANNA, rows().addAllSends(Collections.nCopies(1_001, send("b", "x")))), "1000");
  }

  @Test
  void the_watcher_is_told_of_what_becomes_due_and_of_nothing_else() {
    AtomicInteger told = new AtomicInteger();
    shard.restartMachine();
    shard.link().dueFeed().watch(told::incrementAndGet);
    write(WRITER.append(ANNA, 1, 1));
    assertThat(told).hasValue(0);

    write(writeRows(ANNA, rows().addSends(send("b", "1"))));
    write(writeRows(ANNA, keyed(given("k"), TIME)));
    assertThat(told).hasValue(1);
    write(writeRows(ANNA, rows().addSends(send("b", "2"))));
    assertThat(shard.link().dueFeed().hasFollowers()).isTrue();
    write(delivered(dueAt(0)));
    assertThat(told).hasValue(3);
    shard.restartMachine();
    assertThat(told.get()).isGreaterThan(3);
    assertThat(shard.link().deliveries().sends()).isOne();
    shard.machine().destroy();
    assertThat(shard.link().deliveries()).isEqualTo(WaitingDeliveries.NONE);
  }

  @Test
  void a_cut_holds_rows_and_a_restore_defers_them() {
    Command rows = writeRows(ANNA, keyed(given("k"), TIME));
    Load.Builder load = Load.newBuilder().setBegin("backup");
    Command begin = Command.newBuilder().setLoad(load).build();
    write(begin);
    assertThat(apply(rows).getRefused().getReason()).isEqualTo(Refused.Reason.RESTORING);
    Query due = Query.newBuilder().setDue(ReadDue.getDefaultInstance()).build();
    assertThat(shard.machine().query(due).getRefused().getReason())
        .isEqualTo(Refused.Reason.RESTORING);
    write(Command.newBuilder().setLoad(load.setCancel(true)).build());

    write(rows);
    assertThat(apply(begin).getLoadStatus().getStage()).isEqualTo(LoadStatus.Stage.IN_USE);
    write(cutStep(CutStep.Kind.HOLD, 1));
    for (Command held :
        List.of(rows, delivered(List.of()), drop(DeliveryId.getDefaultInstance()))) {
      assertThat(apply(held).getRefused().getReason()).isEqualTo(Refused.Reason.HELD);
    }
  }

  private long generationOfRows(String id) {
    byte[] key = new ShardKeys(7).lastChange(IdHashes.of(id).toByteArray());
    ByteBuffer value = shard.content().get(ByteBuffer.wrap(key, 4, key.length - 4));
    return Overlay.parse(value, ChangeRecord.parser()).getRowsIn();
  }

  private void beginGeneration(long cut) {
    write(cutStep(CutStep.Kind.HOLD, cut));
    write(cutStep(CutStep.Kind.END, cut));
  }

  @Test
  void the_index_of_changes_has_the_ids_whose_rows_have_changed() {
    beginGeneration(1);
    write(writeRows(ANNA, rows().addSends(send("b", "x"))));
    assertThat(generationOfRows(ANNA)).isEqualTo(1);
    beginGeneration(2);
    write(delivered(dueAt(0)));
    assertThat(generationOfRows(ANNA)).isEqualTo(2);

    write(erase(ANNA));
    assertThat(generationOfRows(ANNA)).isZero();
    write(claim(ANNA, 1, 1));
    write(writeRows(ANNA, keyed(given("k"), TIME)));
    assertThat(generationOfRows(ANNA)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"5, 3", "6, 4"})
  void an_erasure_removes_many_rows_in_steps_and_leaves_the_id_nowhere(int level, int steps) {
    beginGeneration(1);
    for (int i = 0; i < 1_100; i++) {
      Rows.Builder rows = keyed(given("k" + i), TIME + i).addSends(send("Account|bob", "x"));
      write(writeRows(ANNA, rows.addTimers(timer("t" + i, i))));
    }
    DeliveryId send = deliveriesOf(shard, ANNA).get(0).getId();
    write(writeRows("Account|bob", received(send, OneShard.SHARDS, 1, TIME)));

    Command erase = level == 6 ? erase(ANNA) : Commands.eraseBelowLevel6(ANNA);
    Command first = numbered(erase);
    assertThat(shard.applyAll(List.of(first, first)))
        .allMatch(reply -> reply.getDone().getHasMoreRows())
        .allMatch(reply -> reply.getDone().getNewest() == (level == 6 ? 0 : 1));
    for (int step = 2; step < steps; step++) {
      assertThat(apply(erase).getDone().getHasMoreRows()).isTrue();
    }
    assertThat(apply(erase)).isEqualTo(Replies.done(1));

    assertThat(shard.link().deliveries()).isEqualTo(WaitingDeliveries.NONE);
    assertThat(stateOf(shard, "Account|bob", keyOf(send)).getIsUsed()).isTrue();
    shard
        .content()
        .forEach((key, value) ->
            assertThat(ISO_8859_1.decode(key.duplicate()) + " " + ISO_8859_1.decode(value))
                .doesNotContain("anna"));
  }

  @Test
  void an_erasure_leaves_no_timer_without_the_events_that_have_set_it() {
    writeEventAndTimers(1_001);
    beginGeneration(1);

    assertThat(apply(erase(ANNA)).getDone().getHasMoreRows()).isTrue();
    assertThat(deliveriesOf(shard, ANNA)).hasSize(1);
    assertThat(shard.events(ANNA)).containsExactly(1L);
    assertThat(generationOfRows(ANNA)).isEqualTo(1);

    assertThat(apply(erase(ANNA))).isEqualTo(Replies.done(1));
    assertThat(deliveriesOf(shard, ANNA)).isEmpty();
    assertThat(shard.events(ANNA)).isEmpty();
  }

  @Test
  void a_repeated_step_does_not_end_an_erasure_whose_last_timer_has_gone_meanwhile() {
    writeEventAndTimers(1_001);
    Command step = request(2, 1, 1, erase(ANNA));
    shard.apply(step);
    String last = deliveriesOf(shard, ANNA).get(0).getId().getTimer();
    write(with(WRITER.append(ANNA, 2, 2), rows().addTimers(cancel(last))));

    assertThat(shard.apply(step).getDone().getHasMoreRows()).isTrue();
    assertThat(apply(erase(ANNA))).isEqualTo(Replies.done(1));
    assertThat(shard.events(ANNA)).isEmpty();
  }

  private void writeEventAndTimers(int timers) {
    write(WRITER.append(ANNA, 1, 1));
    for (int i = 0; i < timers; i++) {
      write(writeRows(ANNA, rows().addTimers(timer("t" + i, i))));
    }
  }

  @Test
  void an_erased_actor_brings_no_rows_back() {
    write(with(WRITER.append(ANNA, 1, 1), keyed(given("1"), TIME)));
    write(erase(ANNA));

    assertRefused(with(WRITER.append(ANNA, 2, 2), keyed(given("2"), TIME)), "not written");
    assertRefused(writeRows(ANNA, keyed(given("2"), TIME)), "erased");
    assertThat(shard.link().receipts().count()).isZero();

    write(claim(ANNA, 1, 1));
    write(writeRows(ANNA, keyed(given("1"), TIME)));
  }

  @Test
  void a_new_key_or_timer_seldom_costs_a_read_however_many_there_are() {
    long[] reads = new long[2];
    for (int half = 0; half < 2; half++) {
      long before = shard.reads();
      for (int hundred = 0; hundred < 100; hundred++) {
        List<Command> writes = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
          String name = "name " + requests;
          writes.add(numbered(writeRows(ANNA, keyed(given(name), TIME).addTimers(timer(name, i)))));
        }
        assertThat(shard.applyAll(writes)).allMatch(Reply::hasDone);
      }
      reads[half] = shard.reads() - before;
    }

    assertThat(reads[1]).isLessThan(2_000);
    assertThat(stateOf(shard, ANNA, given("name 5000")).getIsUsed()).isTrue();
  }

  @Test
  void timers_that_are_due_together_are_read_in_runs_and_fire_without_further_reads() {
    for (int i = 0; i < 3_000; i += 1_000) {
      write(
          writeRows(
              ANNA,
              rows()
                  .addAllTimers(
                      IntStream.range(i, i + 1_000)
                          .mapToObj(n -> timer("t" + n, n % 7))
                          .toList())));
    }
    shard.restartMachine();
    long before = shard.reads();

    for (int hundred = 0; hundred < 30; hundred++) {
      List<Command> firings =
          dueAt(7).stream()
              .limit(100)
              .map(timer -> numbered(writeRows(ANNA, rows().setKey(keyOf(timer.getId())))))
              .toList();
      assertThat(shard.applyAll(firings)).hasSize(100).allMatch(Reply::hasDone);
    }

    assertThat(shard.link().deliveries()).isEqualTo(WaitingDeliveries.NONE);
    assertThat(shard.reads() - before).isLessThan(100);
  }

  @Test
  void a_receipt_names_the_shard_of_its_sender_as_the_ring_does() {
    assertThat(TokenHash.values()).as("a receipt must say which hash it has").hasSize(1);
    assertThat(Long.remainderUnsigned(Receipts.tokenOf(ANNA), 31))
        .isEqualTo(KeySpace.of(31).shardOf(ANNA.getBytes(UTF_8)));
  }
}
