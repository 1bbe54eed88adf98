package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.passOffset;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a shard's state promises about events, their writers, and commands that come again. */
class ShardMachineTest {
  private static final String ID = "account|1";
  private static final Writer FIRST = new Writer("first", 1);
  private static final Writer SECOND = new Writer("second", 2);

  private OneShard shard;

  ShardMachineTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
  }

  @BeforeEach
  void claimFirst() {
    shard.apply(claim(ID, 1, FIRST.run()));
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private static void requireDone(Reply reply) {
    assertThat(reply.hasDone()).as(reply.toString()).isTrue();
  }

  private static void requireRefused(Reply reply, String why) {
    assertThat(reply.getRefused().getReason()).isEqualTo(Refused.Reason.NOT_NEXT);
    assertThat(reply.getRefused().getMessage()).contains(ID, why);
  }

  private static List<Long> numbers(long from, long to) {
    return LongStream.rangeClosed(from, to).boxed().toList();
  }

  @Test
  void nothing_is_left_of_a_shard_whose_deletion_was_interrupted() {
    requireDone(shard.apply(FIRST.append(ID, 1, 2)));

    shard.deleteHalf();

    assertThat(shard.content()).isEmpty();
    shard.apply(claim(ID, 1, SECOND.run()));
    requireDone(shard.apply(SECOND.append(ID, 1, 1)));
  }

  @Test
  void remembered_entities_are_read_by_type_in_the_order_of_their_ids_until_they_are_forgotten() {
    shard.apply(remember("Cart", false, "c", "a", "b", "d"));
    shard.apply(remember("Car", false, "t"));
    shard.apply(remember("Cart", true, "b", "x"));

    assertThat(remembered("Cart", "")).containsExactly("a", "c", "d");
    assertThat(remembered("Cart", "a")).containsExactly("c", "d");
    assertThat(remembered("Cart", "bb")).containsExactly("c", "d");
    assertThat(remembered("Car", "")).containsExactly("t");
    assertThat(remembered("Carts", "")).isEmpty();
  }

  private List<String> remembered(String type, String after) {
    ReadRemembered wanted = ReadRemembered.newBuilder().setType(type).setAfter(after).build();
    return shard.read(Query.newBuilder().setRemembered(wanted)).getItemsList().stream()
        .map(Item::getPersistenceId)
        .toList();
  }

  @Test
  void a_machine_that_starts_anew_does_not_take_for_durable_what_it_finds() {
    shard.restartMachine();

    assertThat(shard.machine().appliedIndex()).isPositive();
    assertThat(shard.machine().durableIndex()).isZero();
  }

  @Test
  void an_event_is_accepted_only_if_it_is_the_next_one() {
    requireDone(shard.apply(FIRST.append(ID, 1, 2)));

    requireRefused(shard.apply(FIRST.append(ID, 4, 4)), "from 3 on were not written");
    requireRefused(shard.apply(SECOND.append(ID, 2, 2)), "another actor");
    requireRefused(shard.apply(SECOND.append(ID, 2, 3)), "another actor");
    requireRefused(shard.apply(SECOND.append(ID, 4, 4)), "from 3 on were not written");
    requireDone(shard.apply(FIRST.append(ID, 3, 3)));

    assertThat(shard.events(ID)).isEqualTo(numbers(1, 3));
  }

  @Test
  void numbers_of_events_that_were_rejected_are_left_out() {
    requireDone(shard.apply(FIRST.append(ID, 1, 2)));
    requireDone(shard.apply(FIRST.appendAfter(2, ID, 4, 5)));

    assertThat(shard.events(ID)).containsExactly(1L, 2L, 4L, 5L);
  }

  @Test
  void whoever_claimed_last_writes_and_the_other_is_told() {
    shard.apply(FIRST.append(ID, 1, 2));

    assertThat(shard.apply(claim(ID, 2, SECOND.run())).getDone().getNewest()).isEqualTo(2);

    requireRefused(shard.apply(FIRST.append(ID, 3, 3)), "has taken over");
    requireDone(shard.apply(SECOND.append(ID, 3, 3)));
    requireRefused(shard.apply(FIRST.append(ID, 3, 3)), "stored already, by writer second");
    assertThat(shard.writers(ID)).containsExactly("first", "first", "second");
  }

  /** It may have read a snapshot, and needs the events that follow. */
  @Test
  void from_whoever_was_taken_over_the_successors_events_and_snapshots_are_safe() {
    requireDone(shard.apply(FIRST.append(ID, 1, 5)));
    shard.apply(claim(ID, 2, SECOND.run()));

    requireRefused(shard.apply(FIRST.delete(ID, 5)), "has taken over");
    requireRefused(
        shard.apply(
            Command.newBuilder()
                .setDeleteSnapshots(
                    DeleteSnapshots.newBuilder().setPersistenceId(ID).setRun(FIRST.run()))
                .build()),
        "has taken over");
    requireRefused(
        shard.apply(
            Command.newBuilder()
                .setSaveSnapshot(SaveSnapshot.newBuilder().setPersistenceId(ID).setRun(FIRST.run()))
                .build()),
        "has taken over");

    assertThat(shard.events(ID)).isEqualTo(numbers(1, 5));
    requireDone(shard.apply(SECOND.delete(ID, 2)));
    assertThat(shard.events(ID)).isEqualTo(numbers(3, 5));
  }

  /** It reads its snapshot, stands still, and goes on when the successor has deleted events. */
  @Test
  void who_was_taken_over_while_it_recovered_learns_it_before_it_reads_events() {
    requireDone(shard.newest(ID, 1));

    shard.apply(claim(ID, 2, SECOND.run()));

    requireRefused(shard.newest(ID, 1), "has taken over");
    requireDone(shard.newest(ID, 2));
  }

  /** Some may be deleted since it has read its snapshot. */
  @Test
  void whoever_was_taken_over_reads_no_events_back() {
    requireDone(shard.apply(FIRST.append(ID, 1, 5)));
    shard.apply(claim(ID, 2, SECOND.run()));
    ReadEvents.Builder all = ReadEvents.newBuilder().setPersistenceId(ID).setTo(Long.MAX_VALUE);

    Query.Builder query = Query.newBuilder();
    requireRefused(
        shard.machine().query(query.setEvents(all.setRun(FIRST.run())).build()), "has taken over");
    assertThat(shard.machine().query(query.setEvents(all.setRun(SECOND.run())).build()).hasPage())
        .isTrue();
  }

  @Test
  void who_has_not_written_yet_is_told_as_well_that_another_has_taken_over() {
    shard.apply(claim(ID, 2, SECOND.run()));

    requireRefused(shard.apply(FIRST.append(ID, 1, 1)), "has taken over");
    requireDone(shard.apply(SECOND.append(ID, 1, 1)));
  }

  @Test
  void of_two_writers_in_one_actor_system_one_writes() {
    Writer neighbour = new Writer("neighbour", FIRST.run());
    shard.apply(claim(ID, 2, neighbour.run()));

    requireDone(shard.apply(neighbour.append(ID, 1, 1)));

    requireRefused(shard.apply(FIRST.append(ID, 1, 1)), "another actor");
    requireRefused(shard.apply(FIRST.appendAfter(0, ID, 2, 2)), "another actor");
    requireDone(shard.apply(neighbour.append(ID, 2, 2)));
  }

  @Test
  void a_writer_whose_events_were_rejected_does_not_slip_past_the_one_that_took_over() {
    shard.apply(FIRST.append(ID, 1, 2));
    shard.apply(claim(ID, 2, SECOND.run()));
    shard.apply(SECOND.append(ID, 3, 3));

    requireRefused(shard.apply(FIRST.appendAfter(2, ID, 4, 4)), "another actor");

    assertThat(shard.writers(ID)).containsExactly("first", "first", "second");
  }

  @Test
  void a_command_that_is_repeated_counts_once() {
    List<Command> ofEachKind =
        List.of(
            claim(ID, 2, SECOND.run()),
            SECOND.append(ID, 1, 5, "red", "blue"),
            deleteEvents(ID, 3),
            saveSnapshot(ID, 4, 44, "four"),
            saveSnapshot(ID, 5, 55, "five"),
            deleteSnapshots(ID, 4),
            putState(ID, 1, 1, "state"),
            deleteState(ID, 2, 2),
            deleteState(ID, 0, 3),
            passOffset(1L << 50));

    for (Command command : ofEachKind) {
      Reply reply = shard.apply(command);
      var content = shard.content();

      assertThat(shard.apply(command)).isEqualTo(reply);

      assertThat(shard.content()).as(command.toString()).isEqualTo(content);
    }
  }

  @Test
  void a_claim_that_is_repeated_after_its_writer_has_written_does_not_stop_it() {
    shard.apply(FIRST.append(ID, 1, 1));

    shard.apply(claim(ID, 1, FIRST.run()));

    requireDone(shard.apply(FIRST.append(ID, 2, 2)));
  }

  @Test
  void a_write_that_is_repeated_after_its_events_were_deleted_has_succeeded() {
    Command write = FIRST.append(ID, 1, 3);
    shard.apply(write);
    shard.apply(deleteEvents(ID, 3));

    requireDone(shard.apply(write));

    assertThat(shard.events(ID)).isEmpty();
  }

  @Test
  void a_deletion_of_all_events_keeps_the_highest_number() throws IOException {
    shard.apply(FIRST.append(ID, 1, 10));

    shard.apply(deleteEvents(ID, Long.MAX_VALUE));
    shard.restart();

    assertThat(shard.events(ID)).isEmpty();
    assertThat(shard.newest(ID, 0).getDone().getNewest()).isEqualTo(10);
    assertThat(shard.apply(claim(ID, 2, SECOND.run())).getDone().getNewest()).isEqualTo(10);
    requireDone(shard.apply(SECOND.append(ID, 11, 11)));
    assertThat(shard.events(ID)).containsExactly(11L);
  }

  @Test
  void deleted_events_are_gone_from_disk_in_the_end_with_their_places_among_others() {
    shard.apply(FIRST.append(ID, 1, 1, "red"));
    int bytes = shard.bytes();
    shard.apply(FIRST.append(ID, 2, 3_000, "red"));
    shard.apply(FIRST.append(ID, 3_001, 3_001, "red"));

    shard.apply(deleteEvents(ID, 3_000));

    assertThat(shard.offsets("red", 0)).hasSize(1);
    shard.freeAllSpace();
    assertThat(shard.storedEvents()).isOne();
    assertThat(shard.bytes())
        .isLessThan(bytes + 200); // with the counts of the blocks, and of their index
    assertThat(shard.events(ID)).containsExactly(3_001L);
  }
}
