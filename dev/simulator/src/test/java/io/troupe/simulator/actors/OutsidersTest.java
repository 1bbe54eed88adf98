package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ViewNotReadyException;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.views.KeepViews;
import io.troupe.sharding.internal.proto.views.RebuildRows;
import io.troupe.sharding.internal.proto.views.RowsOfView;
import io.troupe.sharding.spi.StoredViews;
import io.troupe.simulator.Loss;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entities and their view, beside unusual ids and other actors with the same persistence ids. */
@Tag("ci")
class OutsidersTest extends StoreSteps {
  private static final List<String> PIECES =
      List.of("a", "|", "%7C", " ", "+", "/", "\0", "é", "😀", "$");

  private Diaries diaries;

  @Override
  void prepare() {
    diaries = new Diaries(world);
  }

  @Test
  void a_read_on_any_node_costs_the_entity_no_write() {
    diaries.start(false).write("anna", "a");
    for (int node = 0; node < 3; node++) {
      assertThat(diaries.read(node, "anna")).isEqualTo("a" + "b".repeat(node));
      assertThat(diaries.write("anna", "b")).as("stored after a read on node %d", node).isTrue();
    }
  }

  @Test
  void the_rows_go_when_another_actor_deletes_all_snapshots_and_events() {
    diaries.start(true);
    for (int node = 0; node < 3; node++) {
      Stream.of("a", "n", "n", "a", "s", "stop").forEach(text -> diaries.write("anna", text));
      assertThat(diaries.rows()).isEqualTo(Map.of("anna", "annas"));

      diaries.fromOutside(node, "anna", Diaries.Outsider::deleteAll);

      assertThat(diaries.rows()).isEmpty();
    }
  }

  @Test
  void an_entity_whose_child_has_deleted_its_history_writes_and_brings_no_old_row_back() {
    diaries.start(true);
    Stream.of("a", "n", "child deletes", "child reads")
        .forEach(text -> diaries.write("anna", text));
    assertThat(diaries.rows()).isEmpty();

    assertThat(diaries.write("anna", "x")).isTrue();
    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "x"));
    assertThat(diaries.stateOf("anna")).isEqualTo("x");

    assertThat(diaries.write("anna", "y")).isTrue();
    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "xy"));
    assertThat(diaries.read(1, "anna")).isEqualTo("xy");
  }

  @Test
  void a_running_entity_and_its_row_follow_the_snapshot_of_its_child() {
    diaries.start(true);
    Stream.of("a", "n", "child saves").forEach(text -> diaries.write("anna", text));
    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "child"));
    assertThat(diaries.stateOf("anna")).isEqualTo("child");

    assertThat(diaries.write("anna", "x")).isTrue();
    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "childx"));
    assertThat(diaries.read(1, "anna")).isEqualTo("childx");
  }

  @Test
  void a_running_entity_and_its_row_follow_the_snapshot_of_another_actor() {
    diaries.start(true);
    for (int node = 0; node < 3; node++) {
      String id = "anna" + node;
      Stream.of("a", "n").forEach(text -> diaries.write(id, text));

      diaries.fromOutside(node, id, it -> it.saveSnapshot("other"));

      assertThat(diaries.rows()).containsEntry(id, "other");
      assertThat(diaries.write(id, "s")).isTrue();
      assertThat(diaries.rows()).containsEntry(id, "others");
      assertThat(diaries.write(id, "!")).isTrue();
      assertThat(diaries.read(node, id)).isEqualTo("others!");
    }
  }

  @Test
  @Tag("full")
  void a_view_opens_after_the_restore_of_an_id_that_was_cleaned_up_and_used_again(
      @TempDir Path backups) {
    cleanUpAndRestore(backups.toUri());

    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "x"));
  }

  @Test
  @Tag("full")
  @Given(settings = "pekko.persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store")
  void a_restore_names_such_an_entity_if_its_snapshots_are_in_another_plugin(
      @TempDir Path backups) {
    cleanUpAndRestore(backups.toUri());

    assertThatThrownBy(diaries::rows).hasMessageContainingAll("Diary|anna", "no snapshot");
    assertThat(problems()).contains("the view texts cannot be read");
  }

  private void cleanUpAndRestore(URI backups) {
    diaries.start(true);
    Stream.of("a", "n", "stop").forEach(text -> diaries.write("anna", text));
    diaries.fromOutside(1, "anna", Diaries.Outsider::deleteAll);
    assertThat(diaries.rows()).isEmpty();
    diaries.write("anna", "x");
    requireDone(world.admin(0).backup(backups, true, progress -> {}));
    restore(backups);
  }

  private void restore(URI backups) {

    world.all().forEach(node -> node.crash(Loss.EVERYTHING));
    world.pass(Duration.ofSeconds(10));
    world.forgetTerms();
    for (ActorNode<?> node : world.all()) {
      node.wipe();
      node.configure(ConfigFactory.parseString("troupe.sharding.bootstrap = command"));
      node.restart();
    }
    world.pass(Duration.ofSeconds(10));
    SteppedRestore.run(world, NodeProcess.of(world.all().get(0)), backups, Integer.MAX_VALUE);
    diaries.start(true);
  }

  @Test
  void a_reader_cannot_write_on_the_state_that_the_entity_has_changed_since() {
    diaries.start(false).write("anna", "a");
    for (int node = 0; node < 3; node++) {
      Runnable lateWrite = diaries.readAndWriteLater(node, "anna", "late");
      assertThat(diaries.write("anna", "b")).isTrue();

      lateWrite.run();

      assertThat(diaries.write("anna", "c")).isTrue();
      assertThat(diaries.read(node, "anna")).isEqualTo("a" + "bc".repeat(node + 1));
    }
  }

  @Test
  void an_id_with_a_bar_gets_its_row_and_goes_on_writing() {
    diaries.start(false).write("sso|4711", "a");
    diaries.upgrade();

    assertThat(diaries.rows()).isEqualTo(Map.of("sso|4711", "a"));
    assertThat(diaries.write("sso|4711", "b")).isTrue();
    assertThat(diaries.rows()).isEqualTo(Map.of("sso|4711", "ab"));
  }

  @Test
  @Tag("full")
  void an_entity_whose_id_is_too_long_for_rows_is_left_out_and_goes_on_working() {
    String id = "long" + "x".repeat(1_116);
    diaries.start(false).write(id, "a");
    diaries.write("anna", "a");
    diaries.upgrade();

    for (String text : List.of("b", "c", "d")) {
      assertThat(diaries.write(id, text)).isTrue();
      assertThat(diaries.rows()).isEqualTo(Map.of("anna", "a"));
    }
    assertThat(diaries.read(0, id)).isEqualTo("abcd");
    assertThat(summary().leftOutIds()).singleElement().asString().startsWith("Diary|longxxx");
    String shown = summary().leftOutIds().get(0).substring("Diary|".length());
    assertThat(leaveOut(id)).isInstanceOf(AdminResult.Done.class);
    assertThat(leaveOut(shown)).isInstanceOf(AdminResult.Done.class);
    assertThat(leaveOut("long...")).isInstanceOf(AdminResult.Refused.class);
    assertThat(problems()).contains("the view texts is read without");
  }

  @Test
  @Tag("full")
  void a_stored_view_that_lacks_a_long_id_stays_open_and_names_it() {
    String id = "long" + "x".repeat(2_000);
    diaries.start(false).write(id, "a");
    diaries.write("sso|4711", "b");
    // Below level 5, a view was built without checks of its ids, and a long id got no rows.
    KeepViews keep = KeepViews.newBuilder().setType("Diary").addViews("texts").build();
    world
        .shardsAt(0)
        .forEach(it -> world.get(it.write(Command.newBuilder().setKeepViews(keep).build())));
    rebuildRows("Diary|" + id, RowsOfView.newBuilder().setView("texts"));

    diaries.upgrade();
    world.pass(Duration.ofSeconds(10));

    assertThat(diaries.rows()).isEqualTo(Map.of("sso|4711", "b"));
    assertThat(summary().leftOutIds()).singleElement().asString().startsWith("Diary|longxxx");
    assertThat(problems()).contains("the view texts is read without");
  }

  @Test
  void an_operator_opens_a_view_without_an_entity_until_that_entity_can_recover() {
    diaries.start(false).write("anna", "a");
    diaries.write("ben", Diaries.BAD);
    diaries.isBroken = true;
    diaries.upgrade();
    assertThatThrownBy(diaries::rows)
        .hasCauseInstanceOf(ViewNotReadyException.class)
        .hasMessageContainingAll("Diary|ben", "troupe views leave-out");

    assertThat(leaveOut("anna")).isInstanceOf(AdminResult.Refused.class);
    assertThat(leaveOut("ben")).isInstanceOf(AdminResult.Done.class);
    world.pass(Duration.ofSeconds(2));

    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "a"));
    assertThat(summary().leftOutIds()).containsExactly("Diary|ben");
    assertThat(summary().failure()).isEmpty();
    assertThat(problems())
        .contains("the view texts is read without some entities of type Diary")
        .doesNotContain("Diary|ben", "cannot be read");

    diaries.isBroken = false;
    world.pass(Duration.ofSeconds(62));
    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "a", "ben", Diaries.BAD));
    assertThat(summary().leftOut()).isZero();
    assertThat(problems()).doesNotContain("the view texts");
  }

  /** Leaves the view with the row of anna, and with a function that throws for ben. */
  private void breakViewForBen() {
    diaries.start(false).write("anna", "a");
    diaries.write("ben", Diaries.BAD);
    diaries.isViewBroken = true;
    diaries.upgrade();
  }

  @Test
  void health_names_a_view_that_an_entity_keeps_closed_until_its_rows_are_made() {
    breakViewForBen();
    world.pass(Duration.ofSeconds(30));

    assertThat(problems())
        .contains("the view texts cannot be read, as the rows of an entity of type Diary")
        .doesNotContain("ben");

    diaries.isViewBroken = false;
    assertThat(diaries.write("ben", "b")).isTrue();
    world.pass(Duration.ofSeconds(2));
    assertThat(problems()).doesNotContain("the view texts");
  }

  @Test
  void an_entity_that_is_left_out_goes_on_writing_until_its_rows_can_be_made_again() {
    breakViewForBen();
    assertThat(leaveOut("ben")).isInstanceOf(AdminResult.Done.class);
    diaries.upgrade();

    for (String text : List.of("b", "c")) {
      assertThat(diaries.write("ben", text)).isTrue();
      assertThat(diaries.rows()).isEqualTo(Map.of("anna", "a"));
    }
    assertThat(diaries.write("anna", Diaries.BAD)).as("nobody has left anna out").isFalse();

    diaries.isViewBroken = false;
    assertThat(diaries.write("ben", "d")).isTrue();
    assertThat(diaries.rows()).containsEntry("ben", "!bcd");
    diaries.isViewBroken = true;
    assertThat(diaries.write("ben", "e")).as("its rows have ended the decision").isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void an_entity_stays_left_out_after_a_restore(boolean isFull, @TempDir Path directory) {
    URI backups = directory.toUri();
    breakViewForBen();
    requireDone(world.admin(0).backup(backups, true, progress -> {}));
    assertThat(leaveOut("ben")).isInstanceOf(AdminResult.Done.class);
    requireDone(world.admin(0).backup(backups, isFull, progress -> {}));

    restore(backups);

    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "a"));
    assertThat(summary().leftOutIds()).containsExactly("Diary|ben");
    assertThat(diaries.write("ben", "b")).isTrue();
  }

  @Test
  @Tag("full")
  void an_entity_that_was_left_out_at_level_6_stays_so_and_its_erasure_ends_that() {
    breakViewForBen();
    rebuildRows("Diary|ben", RowsOfView.newBuilder().setView("texts").setIsLeftOut(true));
    diaries.upgrade();
    world.pass(Duration.ofSeconds(70));

    assertThat(diaries.write("ben", "b")).isTrue();
    assertThat(diaries.rows()).isEqualTo(Map.of("anna", "a"));

    requireDone(world.admin(0).erase("Diary", "ben", progress -> {}));
    assertThat(diaries.write("ben", Diaries.BAD)).isFalse();
  }

  /** Writes the command without the fields of levels 5 and 7, as old logs have it. */
  private void rebuildRows(String persistenceId, RowsOfView.Builder rows) {
    RebuildRows.Builder rebuild = RebuildRows.newBuilder().setLastMark(Long.MAX_VALUE);
    rebuild.addEntitiesBuilder().setPersistenceId(persistenceId).addViews(rows);
    world.get(
        world
            .shards(0)
            .of(persistenceId)
            .write(Command.newBuilder().setRebuildRows(rebuild).build()));
  }

  private String problems() {
    return Stream.of(0, 1, 2).map(world::problemsAt).toList().toString();
  }

  private AdminResult<?> leaveOut(String id) {
    return world.get(world.admin(1).leaveOutOfView("texts", "Diary", id));
  }

  private StoredViews.Summary summary() {
    return world.get(StoredViews.ofOpenStore(world.system(2)).orElseThrow().list()).get(0);
  }

  @Test
  @Tag("full")
  void for_any_ids_and_histories_the_view_equals_the_function_of_the_recovered_states() {
    long seed = Long.getLong("seed", 1);
    System.out.println("OutsidersTest: -Dseed=" + seed);
    Random random = new Random(seed);
    List<String> ids = Stream.generate(() -> anyId(random)).distinct().limit(4).toList();

    diaries.start(false);
    ids.forEach(id -> assertThat(diaries.write(id, "0")).as("seed %d", seed).isTrue());
    diaries.upgrade();
    for (int step = 0; step < 120; step++) {
      String id = ids.get(random.nextInt(ids.size()));
      change(id, random);
      assertThat(diaries.rows().getOrDefault(id, ""))
          .as("the row of %s in step %d of seed %d", id, step, seed)
          .isEqualTo(diaries.read(random.nextInt(3), id));
    }
  }

  private static String anyId(Random random) {
    return String.join(
        "", random.ints(1 + random.nextInt(4), 0, PIECES.size()).mapToObj(PIECES::get).toList());
  }

  private void change(String id, Random random) {
    String text = Character.toString('a' + random.nextInt(26));
    int node = random.nextInt(3);
    int kept = random.nextInt(3);
    switch (random.nextInt(14)) {
      case 0 -> diaries.write(id, "stop");
      case 1 -> diaries.fromOutside(node, id, Diaries.Outsider::deleteAll);
      case 2 -> diaries.fromOutside(node, id, it -> it.deleteMessages(it.lastSequenceNr() - kept));
      case 3 ->
          diaries.fromOutside(
              node, id, it -> it.deleteSnapshots(SnapshotSelectionCriteria.latest()));
      case 4 -> diaries.fromOutside(node, id, it -> it.persist(text, stored -> {}));
      case 5 -> diaries.write(id, "child deletes");
      case 6 -> diaries.fromOutside(node, id, it -> it.saveSnapshot(text));
      case 7 -> diaries.write(id, "child saves");
      default -> diaries.write(id, text);
    }
  }
}
