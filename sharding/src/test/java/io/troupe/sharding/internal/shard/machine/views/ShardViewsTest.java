package io.troupe.sharding.internal.shard.machine.views;

import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.erase;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static io.troupe.sharding.internal.shard.machine.ViewCommands.drop;
import static io.troupe.sharding.internal.shard.machine.ViewCommands.keep;
import static io.troupe.sharding.internal.shard.machine.ViewCommands.rebuild;
import static io.troupe.sharding.internal.shard.machine.ViewCommands.rows;
import static io.troupe.sharding.internal.shard.machine.ViewCommands.withdraw;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadKeptViews;
import io.troupe.sharding.internal.proto.views.ReadView;
import io.troupe.sharding.internal.proto.views.RowsOfView;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.RowCommands;
import io.troupe.sharding.internal.shard.machine.ViewCommands;
import io.troupe.sharding.internal.shard.machine.storage.KeysOfView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** One replica keeps the view "v" of the type "t". */
class ShardViewsTest {

  private static final Writer WRITER = new Writer("writer", 1);
  private static final ViewKeys.Range ALL = ViewKeys.prefix(List.of());

  /** In the order of keys. */
  private static final List<Object> PARTS =
      List.of(
          Long.MIN_VALUE,
          -1L,
          0L,
          255L,
          256L,
          Long.MAX_VALUE,
          Instant.MIN,
          Instant.ofEpochSecond(-1, 5),
          Instant.EPOCH,
          Instant.ofEpochSecond(0, 1),
          Instant.MAX,
          "",
          "\0",
          "\0\0",
          "\1",
          "Z",
          "a",
          "a\0",
          "a\0b",
          "ab",
          "é",
          "\uffff",
          "😀");

  private record Row(List<Object> key, String id, String value) {}

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final Map<String, Long> newest = new HashMap<>();
  private OneShard shard;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 0);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private Command event(String id) {
    int number = newest.merge(id, 1L, Long::sum).intValue();
    return WRITER.append(id, number, number);
  }

  private void write(String id, Map<ViewKey, String> rows) {
    assertThat(
            shard
                .apply(RowCommands.with(event(id), RowCommands.rows().addViews(rows("v", rows))))
                .hasDone())
        .isTrue();
  }

  private static Map<ViewKey, String> one(String value) {
    return Map.of(ViewKey.of("key"), value);
  }

  private KeptViews kept() {
    Query.Builder query = Query.newBuilder().setKeptViews(ReadKeptViews.getDefaultInstance());
    return shard.machine().query(query.build()).getKeptViews();
  }

  private Listing page(ByteString from, ByteString until, boolean isDescending, int limit) {
    ReadView.Builder which =
        ReadView.newBuilder()
            .setType("t")
            .setView("v")
            .setFrom(from)
            .setUntil(until)
            .setIsDescending(isDescending)
            .setWantsOtherTypes(true)
            .setLimit(limit);
    return shard.machine().query(Query.newBuilder().setView(which).build()).getListing();
  }

  private boolean isReady() {
    return !page(ALL.from(), ALL.until(), false, 1).getIsNotReady();
  }

  private List<Row> read(ViewKeys.Range range, boolean isDescending, int limit) {
    List<Row> found = new ArrayList<>();
    ByteString from = range.from();
    ByteString until = range.until();
    while (true) {
      Listing page = page(from, until, isDescending, limit);
      assertThat(page.getIsNotReady()).isFalse();
      for (KeyedValue row : page.getRowsList()) {
        ViewKeys.Position position = ViewKeys.decode(row.getKey());
        found.add(
            new Row(
                position.key(),
                position.persistenceId(),
                row.getValue().getPayload().toStringUtf8()));
      }
      if (!page.hasCompleteTo()) {
        return found;
      } else if (isDescending) {
        until = page.getCompleteTo();
      } else {
        from = ViewKeys.after(page.getCompleteTo());
      }
    }
  }

  private List<String> values() {
    return read(ALL, false, 100).stream().map(Row::value).toList();
  }

  private boolean isOnDisk(String text) {
    while (shard.status().hasErasedEvents()) {
      shard.machine().freeSpace();
    }
    String inverted = new String(KeysOfView.inverted(text.getBytes(ISO_8859_1)), ISO_8859_1);
    return shard.content().entrySet().stream()
        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
        .map(bytes -> ISO_8859_1.decode(bytes.duplicate()).toString())
        .anyMatch(bytes -> bytes.contains(text) || bytes.contains(inverted));
  }

  private List<Object> anyKey() {
    return random.ints(random.nextInt(3), 0, PARTS.size()).mapToObj(PARTS::get).toList();
  }

  /** Compares without the encoding. */
  private static int compare(List<Object> one, List<Object> other) {
    return Arrays.compare(
        one.stream().mapToInt(PARTS::indexOf).toArray(),
        other.stream().mapToInt(PARTS::indexOf).toArray());
  }

  @Test
  void each_query_gives_the_last_rows_of_each_entity_in_order_and_in_both_directions()
      throws IOException {
    System.out.println("ShardViewsTest: -Dseed=" + seed);
    Map<String, Map<ViewKey, String>> model = new TreeMap<>();
    shard.apply(keep("t", "v"));
    for (int step = 0; step < 400; step++) {
      String id = "t|" + "a".repeat(1 + random.nextInt(3)) + random.nextInt(8);
      Map<ViewKey, String> rows = new LinkedHashMap<>();
      if (random.nextInt(20) == 0) {
        shard.apply(erase(id));
        newest.remove(id);
      } else {
        model.getOrDefault(id, Map.of()).keySet().stream()
            .filter(key -> random.nextBoolean())
            .forEach(key -> rows.put(key, "kept"));
        for (int more = random.nextInt(5); more > 0; more--) {
          rows.put(new ViewKey(anyKey()), "step " + step);
        }
        write(id, rows);
      }
      model.put(id, rows);
      if (step % 100 == 50) {
        shard.restart();
      }
      List<Row> all = new ArrayList<>();
      model.forEach(
          (owner, its) -> its.forEach((key, value) -> all.add(new Row(key.parts(), owner, value))));
      all.sort(Comparator.comparing(Row::key, ShardViewsTest::compare).thenComparing(Row::id));
      assertThat(kept().getViews(0).getRows()).isEqualTo(all.size());
      List<Object> key = anyKey();
      List<Object> other = anyKey();
      require(ViewKeys.exactly(key), all, row -> row.equals(key));
      require(
          ViewKeys.prefix(key),
          all,
          row -> row.size() >= key.size() && row.subList(0, key.size()).equals(key));
      require(
          new ViewKeys.Range(ViewKeys.encode(key), ViewKeys.encode(other)),
          all,
          row -> compare(row, key) >= 0 && compare(row, other) < 0);
      String text = List.of("", "\0", "a", "a\0").get(random.nextInt(4));
      require(
          ViewKeys.textPrefix(List.of(text)),
          all,
          row -> !row.isEmpty() && row.get(0) instanceof String first && first.startsWith(text));
    }
  }

  private void require(ViewKeys.Range range, List<Row> all, Predicate<List<Object>> keys) {
    List<Row> expected = new ArrayList<>(all.stream().filter(row -> keys.test(row.key())).toList());
    assertThat(read(range, false, 1 + random.nextInt(30))).as("seed %d", seed).isEqualTo(expected);
    Collections.reverse(expected);
    assertThat(read(range, true, 1 + random.nextInt(30))).as("seed %d", seed).isEqualTo(expected);
  }

  @Test
  void a_write_without_rows_closes_the_view_until_the_entity_has_rows_again() {
    shard.apply(keep("t", "v"));
    shard.apply(event("other|a"));
    shard.apply(event("tt|a"));
    assertThat(isReady()).isTrue();

    shard.apply(event("t|a"));
    assertThat(isReady()).isFalse();
    write("t|a", one("written"));
    assertThat(values()).containsExactly("written");

    for (Command change : List.of(saveSnapshot("t|a", 2, 2, "imported"), deleteEvents("t|a", 1))) {
      shard.apply(change);
      assertThat(isReady()).isFalse();
      shard.apply(rebuild(kept().getLastMark(), "t|a", rows("v", one("rebuilt"))));
      assertThat(values()).containsExactly("rebuilt");
    }
  }

  @Test
  void rebuilt_rows_do_not_count_if_the_entity_has_changed_after_its_recovery_began() {
    shard.applyAll(List.of(event("t|a"), event("t|b"), event("t|c"), keep("t", "v")));
    long seen = kept().getLastMark();
    write("t|a", one("newer"));
    shard.apply(event("t|b"));
    shard.apply(erase("t|c"));
    Stream.of("t|a", "t|b", "t|c")
        .forEach(id -> shard.apply(rebuild(seen, id, rows("v", one("late")))));

    assertThat(isReady()).isFalse();
    shard.apply(rebuild(kept().getLastMark(), "t|b", rows("v", one("again"))));
    assertThat(values()).containsExactly("newer", "again");
  }

  @Test
  void a_type_that_the_shard_does_not_keep_is_ready_only_while_it_has_no_entity() {
    assertThat(isReady()).isFalse();
    shard.apply(keep("other", "v"));
    assertThat(values()).isEmpty();

    write("t|a", one("not kept"));
    assertThat(isReady()).isFalse();
  }

  @Test
  void a_page_names_the_other_types_of_its_view_unless_they_are_withdrawn() throws IOException {
    shard.applyAll(List.of(keep("t", "v"), keep("a", "v"), keep("b", "v"), keep("c", "v@2")));
    shard.apply(withdraw("a", "v"));
    shard.restart();
    assertThat(page(ALL.from(), ALL.until(), false, 1).getOtherTypesList()).containsExactly("b");

    shard.apply(keep("a", "v"));
    assertThat(page(ALL.from(), ALL.until(), false, 1).getOtherTypesList())
        .containsExactly("a", "b");
  }

  @Test
  void ids_to_which_an_earlier_release_gave_no_rows_are_left_out_once_and_the_view_stays_open() {
    List<String> ids =
        List.of("t|a", "t|sso|1", "t|" + "x".repeat(1_022), "t|" + "x".repeat(1_023));
    ids.forEach(id -> shard.apply(event(id)));
    shard.apply(keep("t", "v"));
    ids.forEach(id -> shard.apply(rebuild(kept().getLastMark(), id, rows("v", Map.of()))));
    write("t|sso|2", one("kept"));
    assertThat(isReady()).isTrue();

    shard.apply(ViewCommands.check("t", "v"));

    assertThat(kept().getViews(0).getOutdated()).isEqualTo(2);
    assertThat(kept().getViews(0).getLeftOut()).isEqualTo(2);
    assertThat(values()).containsExactly("kept");
    Stream.of(ids.get(1), ids.get(3)).forEach(id -> write(id, one("value")));
    shard.apply(ViewCommands.check("t", "v"));
    assertThat(values()).hasSize(3);
    assertThat(kept().getViews(0).getOutdated()).isZero();
  }

  @Test
  void an_entity_is_left_out_until_it_changes_gets_rows_or_is_erased() {
    RowsOfView failure = rows("v", Map.of()).toBuilder().setFailure("why").build();
    shard.apply(keep("t", "v"));
    write("t|a", one("old"));
    for (Runnable end :
        List.<Runnable>of(() -> write("t|a", one("new")), () -> shard.apply(erase("t|a")))) {
      shard.applyAll(List.of(event("t|a"), ViewCommands.leaveOut("t|a", "v")));
      shard.apply(rebuild(kept().getLastMark(), "t|a", failure));
      assertThat(values()).isEmpty();
      assertThat(kept().getViews(0).getFailure()).isEmpty();
      shard.apply(event("t|a"));
      assertThat(isReady()).isFalse();
      shard.applyAll(List.of(ViewCommands.leaveOut("t|a", "v"), ViewCommands.leaveOut("t|a", "v")));
      assertThat(kept().getViews(0).getLeftOut()).isEqualTo(1);

      end.run();

      assertThat(isReady()).isTrue();
      assertThat(kept().getViews(0).getLeftOut()).isZero();
    }
  }

  @Test
  void a_stale_entity_keeps_the_view_open_until_it_changes_without_rows() throws IOException {
    shard.apply(keep("t", "v")); // as below level 8
    Stream.of("t|a", "t|b", "t|c").forEach(id -> write(id, one("old")));
    shard.apply(ViewCommands.markStale(7, "t", "v"));
    shard.restart();
    assertThat(values()).containsExactly("old", "old", "old");
    assertThat(kept().getViews(0).getStale()).isEqualTo(3);

    RowsOfView made = rows("v", one("new")).toBuilder().setFunction(7).build();
    shard.applyAll(List.of(rebuild(kept().getLastMark(), "t|a", made), erase("t|b")));
    assertThat(values()).containsExactly("new", "old");
    shard.apply(event("t|c"));
    assertThat(isReady()).isFalse();
    shard.apply(rebuild(kept().getLastMark(), "t|c", made));

    assertThat(values()).containsExactly("new", "new");
    assertThat(ViewRecords.hasStaleRows(kept().getViews(0))).isFalse();
  }

  @Test
  void rows_of_another_function_are_noted_also_if_their_leader_has_not_named_its_function() {
    shard.apply(ViewCommands.keepWith(7, "t", "v"));
    shard.apply(ViewCommands.keepWith(9, "t", "v"));
    assertThat(ViewRecords.hasStaleRows(kept().getViews(0))).isTrue();
    shard.apply(ViewCommands.keepWith(7, "t", "v"));
    assertThat(ViewRecords.hasStaleRows(kept().getViews(0))).isFalse();

    write("t|a", one("without a digest"));

    assertThat(ViewRecords.hasStaleRows(kept().getViews(0))).isTrue();
  }

  @Test
  @Tag("ci")
  void entities_are_marked_as_stale_in_steps_and_leave_no_key_when_erased_or_dropped() {
    shard.apply(keep("t", "v"));
    IntStream.range(0, 999).forEach(i -> write("t|" + i, Map.of()));
    Stream.of("t|secret", "t|y", "t|z").forEach(id -> write(id, one("value")));
    shard.apply(ViewCommands.markStale(7, "t", "v"));
    assertThat(kept().getViews(0).getStaleFrom().toStringUtf8()).startsWith("secret");

    shard.apply(erase("t|secret"));
    assertThat(isOnDisk("secret")).isFalse();
    IntStream.range(0, 3).forEach(_ -> shard.apply(ViewCommands.markStale(7, "t", "v")));
    assertThat(kept().getViews(0).getStale()).isEqualTo(1_001);

    IntStream.range(0, 9).forEach(_ -> shard.apply(drop(1)));
    assertThat(shard.content().keySet()).map(key -> (char) key.get(0)).doesNotContain('M');
  }

  @Test
  void a_repeated_write_does_not_bring_its_rows_back() {
    shard.apply(keep("t", "v"));
    Command first =
        RowCommands.with(event("t|a"), RowCommands.rows().addViews(rows("v", one("first"))));
    shard.apply(first);
    write("t|a", one("second"));

    assertThat(shard.apply(first).hasDone()).isTrue();
    assertThat(values()).containsExactly("second");
  }

  @Test
  void a_deleted_state_has_no_rows_whatever_its_empty_state_gives() {
    shard.applyAll(
        List.of(putState("t|a", 1, 1, "state"), keep("t", "v"), deleteState("t|a", 2, 2)));
    shard.apply(rebuild(kept().getLastMark(), "t|a", rows("v", one("of the empty state"))));

    assertThat(values()).isEmpty();
  }

  @Test
  @Tag("ci")
  void an_erased_id_is_nowhere_in_a_view_that_is_built_or_dropped() {
    shard.applyAll(IntStream.range(0, 999).mapToObj(i -> event("t|" + i)).toList());
    shard.applyAll(List.of(event("t|secret"), event("t|z"), keep("t", "v")));
    assertThat(kept().getViews(0).getNextId().toStringUtf8()).startsWith("secret");
    shard.apply(
        rebuild(1_000, "t|secret", rows("v", Map.of()).toBuilder().setFailure("secret").build()));
    shard.apply(erase("t|secret"));
    assertThat(isOnDisk("secret")).isFalse();

    newest.remove("t|secret");
    IntStream.range(0, 999).forEach(i -> write("t|" + i, one("value")));
    write("t|secret", one("value"));
    shard.apply(drop(1));
    assertThat(isOnDisk("secret")).isTrue();
    shard.apply(erase("t|secret"));
    assertThat(isOnDisk("secret")).isFalse();
  }

  @Test
  @Tag("ci")
  void a_view_is_listed_and_dropped_in_steps_and_leaves_no_key() throws IOException {
    shard.applyAll(IntStream.range(0, 1_500).mapToObj(i -> event("t|" + i)).toList());
    shard.applyAll(
        IntStream.range(1_400, 2_500).mapToObj(i -> putState("t|" + i, 1, i, "")).toList());
    int steps = 0;
    do {
      shard.apply(keep("t", "v"));
      shard.restart();
      steps++;
    } while (kept().getViews(0).hasNextId());
    assertThat(steps).isEqualTo(3);
    assertThat(kept().getViews(0).getOutdated()).isEqualTo(2_500);
    IntStream.range(0, 600).forEach(i -> write("t|" + 2 * i, one("value")));

    for (steps = 0; kept().getViewsCount() > 0 && steps < 20; steps++) {
      shard.apply(drop(1));
    }
    assertThat(steps).isBetween(2, 19);
    assertThat(shard.content().keySet())
        .map(key -> (char) key.get(0))
        .doesNotContain('A', 'B', 'E', 'M');
  }
}
