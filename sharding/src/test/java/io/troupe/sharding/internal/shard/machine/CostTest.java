package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.views.ReadEntities;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import io.troupe.sharding.internal.shard.client.PageRead;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import troupe.shaded.protobuf.ByteString;

/** The work of a shard, counted in bytes to and from its database, follows what it is asked. */
@Tag("ci")
class CostTest {
  private static final Writer WRITER = new Writer("writer", 1);
  private static final int LARGE = 4 << 20;

  private final OneShard shard;
  private long requests;

  CostTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private void write(Command command) {
    requests++;
    assertThat(shard.apply(request(1, requests, requests, command)).hasDone()).isTrue();
  }

  /** This shard's heap lends 512 KiB. Pieces that are written are read again, too. */
  @ParameterizedTest
  @CsvSource({"400000, 1", "4000000, 3"})
  void the_pieces_of_a_large_write_reach_the_database_only_if_memory_is_short(
      int bytes, int times) {
    List<Command> pieces =
        Commands.inPieces("upload", putState("a", 1, 1, "x".repeat(bytes)), 10_000);

    long cost = shard.costOf(() -> pieces.forEach(shard::apply));

    assertThat(Math.round((double) cost / bytes)).isEqualTo(times);
  }

  private CompletionStage<Reply> answer(Query query) {
    return CompletableFuture.completedStage(shard.machine().query(query));
  }

  private static Page read(Query.Builder query, Function<Query, CompletionStage<Reply>> reader) {
    return new PageRead(query.build(), reader, new ConcurrencyLimit(1, Runnable::run))
        .whole()
        .toCompletableFuture()
        .join();
  }

  private static Query.Builder snapshot() {
    Criteria.Builder any = Criteria.newBuilder().setMaxSequenceNr(9).setMaxTimestamp(9);
    return Query.newBuilder()
        .setSnapshot(ReadSnapshot.newBuilder().setPersistenceId("a").setCriteria(any));
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "state", "event", "tagged event"})
  void a_large_object_is_not_read_from_the_disk_again_for_each_piece(String kind) {
    String large = "x".repeat(LARGE);
    Command.Builder event = WRITER.append("a", 1, 1, "red").toBuilder();
    event.getAppendBuilder().getEventsBuilder(0).setEvent(Commands.object(large));
    write(
        switch (kind) {
          case "snapshot" -> saveSnapshot("a", 1, 1, large);
          case "state" -> putState("a", 1, 1, large);
          default -> event.build();
        });
    Query.Builder query =
        switch (kind) {
          case "snapshot" -> snapshot();
          case "state" -> Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId("a"));
          case "event" ->
              Query.newBuilder().setEvents(ReadEvents.newBuilder().setPersistenceId("a").setTo(1));
          default ->
              Query.newBuilder()
                  .setByOffset(ReadByOffset.newBuilder().setTag("red").setTo(Long.MAX_VALUE));
        };

    long cost =
        shard.costOf(() ->
            assertThat(
                    read(query, this::answer).getItems(0).getBytes().toStringUtf8().contains(large))
                .isTrue());

    assertThat(cost).isLessThan(5L * LARGE);
  }

  @Test
  void a_large_snapshot_that_is_replaced_while_it_is_read_is_not_mixed_with_the_next() {
    write(saveSnapshot("a", 1, 1, "x".repeat(LARGE)));

    Page page =
        read(
            snapshot(),
            query -> {
              if (query.getSkip() > 0 && requests == 1) {
                write(saveSnapshot("a", 1, 1, "y".repeat(LARGE)));
              }
              return answer(query);
            });

    assertThat(page.getItems(0).getBytes().toStringUtf8().contains("y".repeat(LARGE))).isTrue();
  }

  @Test
  void a_read_of_small_records_does_not_read_the_large_value_behind_them() {
    write(WRITER.append("a", 1, 3));
    write(saveSnapshot("a", 1, 1, "small"));
    write(saveSnapshot("A", 1, 1, "x".repeat(LARGE)));
    Command.Builder event = WRITER.append("b", 1, 1).toBuilder();
    event.getAppendBuilder().getEventsBuilder(0).setEvent(Commands.object("x".repeat(LARGE)));
    write(event.build());

    assertThat(shard.costOf(() -> assertThat(shard.events("a")).hasSize(3))).isLessThan(2_000);
    assertThat(shard.costOf(() -> shard.read(snapshot()))).isLessThan(2_000);
  }

  @Test
  void a_list_of_entities_passes_deleted_states_once_and_sees_one_that_returns() {
    for (int id = 1_000; id < 3_020; id++) {
      write(putState("t|" + id, 1, 1, "open"));
      if (id < 3_000 && id != 1_500) {
        write(Commands.deleteState("t|" + id, 2, 2));
      }
    }
    shard.machine().durableIndex(); // writes what waits in memory
    long ofNewest = shard.costOf(() -> ids("3000"));
    assertThat(ids("")).hasSize(20).startsWith("1500", "3000");

    write(putState("t|2000", 3, 3, "again"));
    write(Commands.deleteState("t|1500", 2, 2));
    assertThat(ids("")).startsWith("2000", "3000");
    shard.machine().durableIndex();

    assertThat(shard.costOf(() -> assertThat(ids("")).hasSize(20).startsWith("2000", "3000")))
        .isLessThan(2 * ofNewest);
  }

  @Test
  void the_types_and_a_page_of_any_ids_cost_no_more_among_many_entities() {
    List<Query> search =
        Stream.of(
                ReadEntities.newBuilder().setOnlyTypes(true),
                ReadEntities.newBuilder().setOfAnyType(true).setLimit(20))
            .map(it -> Query.newBuilder().setEntities(it).build())
            .toList();
    List<Long> costs = new ArrayList<>();
    int id = 1_000;
    for (int end : List.of(1_050, 1_500)) {
      for (; id < end; id++) {
        write(putState("Account-" + id, 1, 1, "open"));
        write(putState((id % 2 == 0 ? "Cart|" : "Item|") + id, 1, 1, "open"));
      }
      shard.machine().durableIndex();
      costs.add(shard.costOf(() -> search.forEach(shard.machine()::query)));
    }

    assertThat(costs.get(1)).isLessThan(2 * costs.get(0));
    assertThat(shard.machine().query(search.get(0)).getListing().getRowsList())
        .map(it -> it.getKey().toStringUtf8())
        .containsExactly("Cart", "Item");
  }

  private List<String> ids(String from) {
    ReadEntities.Builder page =
        ReadEntities.newBuilder().setType("t").setFrom(ByteString.copyFromUtf8(from)).setLimit(20);
    Reply reply = shard.machine().query(Query.newBuilder().setEntities(page).build());
    return reply.getListing().getRowsList().stream().map(it -> it.getKey().toStringUtf8()).toList();
  }

  /** Their addresses tell all that a purge needs. */
  @Test
  void deleted_events_are_not_looked_up_one_by_one() {
    write(WRITER.append("a", 1, 2_000, "red"));
    write(deleteEvents("a", 1_999));
    long before = shard.reads();

    shard.freeSpace();

    assertThat(shard.reads() - before).isLessThan(200);
    assertThat(shard.events("a")).containsExactly(2_000L);
  }

  @Test
  void a_worker_looks_up_only_the_events_of_its_own_slices() {
    shard.applyAll(
        IntStream.range(0, 4_000).mapToObj(id -> WRITER.append("T|" + id, 1, 1)).toList());
    shard.restartMachine();
    int all = 0;

    for (int first = 0; first < 1_024; first += 64) {
      ReadByOffset.Builder query = ReadByOffset.newBuilder().setTo(Long.MAX_VALUE);
      query.getSlicesBuilder().setEntityType("T").setMin(first).setMax(first + 63);
      long before = shard.reads();
      int own = 0;
      Page page;
      do {
        page = shard.read(Query.newBuilder().setByOffset(query));
        own += page.getItemsCount();
        query.setAfter(page.getCompleteTo());
      } while (!page.getIsEnd());

      assertThat(shard.reads() - before).as("reads for %d events", own).isLessThan(3L * own + 100);
      all += own;
    }
    assertThat(all).isEqualTo(4_000);
  }

  @Test
  void a_page_with_a_limit_examines_few_blocks_also_if_all_events_are_deleted() throws IOException {
    Query.Builder query =
        Query.newBuilder()
            .setByOffset(ReadByOffset.newBuilder().setTag("t").setTo(100).setLimit(256));
    assertThat(HexFormat.of().formatHex(query.build().toByteArray()))
        .isEqualTo(
            Files.readString(Path.of("src/test/resources/golden/page-limit-level-6.txt")).strip());
    query.getByOffsetBuilder().setTo(Long.MAX_VALUE);
    write(WRITER.append("a", 1, 1_000, "t"));
    Page full = shard.read(query);

    write(deleteEvents("a", 999));
    write(WRITER.append("a", 1_001, 5_000, "t"));
    write(deleteEvents("a", 4_999));
    query.getByOffsetBuilder().setLimit(16);

    assertThat(full.getItemsCount()).isEqualTo(256);
    Page empty = shard.read(query);
    assertThat(empty.getItemsList()).isEmpty();
    assertThat(empty.getIsEnd()).isFalse();
    assertThat(empty.getCompleteTo()).isPositive();
  }

  /** A query asks all shards for such a page at once, and heartbeats wait behind the answers. */
  @Test
  void a_page_with_a_small_limit_has_few_bytes_but_its_first_item_whole() {
    for (int id = 0; id < 16; id++) {
      write(putState("t|" + id, 1, 1, "x".repeat(20_000)));
    }
    ReadByOffset.Builder states = ReadByOffset.newBuilder().setOfStates(true).setTo(Long.MAX_VALUE);
    states.getSlicesBuilder().setEntityType("t").setMax(1_023);

    Page page = shard.read(Query.newBuilder().setByOffset(states.setLimit(16)));

    assertThat(page.getItemsCount()).isOne();
    assertThat(page.getItems(0).getBytes().size()).isEqualTo(page.getItems(0).getTotalBytes());
    assertThat(page.getIsEnd()).isFalse();
  }

  @Test
  void writes_cost_as_before_after_a_clock_was_a_day_ahead() {
    Command.Builder ahead = WRITER.append("a", 1, 1, "red").toBuilder();
    ahead.getAppendBuilder().setClock(ahead.getAppend().getClock() + 86_400_000_000L);
    write(ahead.build());
    write(WRITER.append("a", 2, 10_000, "red"));

    long cost =
        shard.costOf(() ->
            LongStream.rangeClosed(10_001, 10_100)
                .forEach(number -> write(WRITER.append("a", number, number, "red"))));

    assertThat(cost / 100).isLessThan(10_000);
    List<Long> offsets = shard.offsets("red", 0);
    assertThat(offsets).hasSize(10_100).isSorted().doesNotHaveDuplicates();
    for (int seen : List.of(100, 255, 256, 5_000)) {
      assertThat(shard.offsets("red", offsets.get(seen)))
          .isEqualTo(offsets.subList(seen + 1, 10_100));
    }
    write(deleteEvents("a", 10_099));
    shard.freeAllSpace();

    assertThat(shard.offsets("red", 0)).containsExactly(offsets.get(10_099));
    assertThat(shard.bytes()).isLessThan(600);
  }

  @Test
  void a_write_costs_the_same_however_many_deletions_wait() {
    for (int entity = 0; entity < 2_000; entity++) {
      write(WRITER.append("id " + entity, 1, 2));
    }
    long before = shard.costOf(() -> write(WRITER.append("a", 1, 20)));
    shard.applyAll(
        IntStream.range(0, 2_000).mapToObj(entity -> deleteEvents("id " + entity, 2)).toList());

    // A write may close a block, and may end a run of blocks.
    assertThat(shard.costOf(() -> write(WRITER.append("b", 1, 20)))).isLessThan(before + 8_000);

    shard.freeAllSpace();
    assertThat(shard.storedEvents()).isEqualTo(40);
  }

  @Test
  void a_gap_in_the_sequence_numbers_of_deleted_events_costs_no_step_for_each_number() {
    write(claim("a", 1, WRITER.run()));
    write(WRITER.appendAfter(0, "a", 1_000_000_000, 1_000_000_009));
    write(deleteEvents("a", Long.MAX_VALUE));

    assertThat(shard.freeSpace()).isLessThan(5);
    shard.freeAllSpace();
    assertThat(shard.storedEvents()).isZero();
  }
}
