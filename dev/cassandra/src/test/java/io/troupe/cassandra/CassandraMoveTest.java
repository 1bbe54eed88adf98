package io.troupe.cassandra;

import static io.troupe.cassandra.Application.CASSANDRA;
import static io.troupe.cassandra.Application.TROUPE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test has a keyspace of its own. The plugin has its default delay for queries by tag. */
class CassandraMoveTest {
  private static final String JOURNAL = CASSANDRA + ".journal";
  private static final CopySource SOURCE =
      CopySource.empty().withJournal(JOURNAL).withSnapshotStore(CASSANDRA + ".snapshot");

  private static CassandraServer server;

  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    server = new CassandraServer(data);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Copied done(CompletionStage<AdminResult<Copied>> copy) {
    AdminResult<Copied> result = copy.toCompletableFuture().join();
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    Copied copied = ((AdminResult.Done<Copied>) result).value();
    assertThat(copied.refused()).isEmpty();
    return copied;
  }

  private static List<String> names(List<EventEnvelope> events) {
    return events.stream().map(it -> it.persistenceId() + ":" + it.sequenceNr()).toList();
  }

  private static Behavior<String> counter(String id) {
    return new EventSourcedBehavior<String, String, Integer>(PersistenceId.of("Cart", id)) {
      @Override
      public Integer emptyState() {
        return 0;
      }

      @Override
      public CommandHandler<String, String, Integer> commandHandler() {
        return (count, command) -> Effect().none();
      }

      @Override
      public EventHandler<Integer, String> eventHandler() {
        return (count, event) -> count + 1;
      }
    };
  }

  private static void copyBack(Application app) {
    done(app.admin().copyTo(SOURCE.journal(), SOURCE.snapshotStore(), Optional.empty(), it -> {}));
  }

  @Test
  void queries_of_cassandra_give_all_events_and_ids_that_were_copied_back() {
    try (Application app = new Application(server, "back", directory)) {
      List<String> written = new ArrayList<>();
      for (int at = 0; at < 200; at++) {
        written.add(app.write(TROUPE, "Cart|" + at % 50, "carts"));
      }
      // Across shards, Troupe's offsets are only roughly in the order of writing.
      List<EventEnvelope> byOffset =
          new ArrayList<>(app.tagged(TROUPE, "carts", Offset.noOffset()));
      copyBack(app);
      assertThat(names(app.tagged(CASSANDRA, "carts", Offset.noOffset())))
          .containsExactlyInAnyOrderElementsOf(written)
          .isEqualTo(names(byOffset));

      for (String id : List.of("Cart|0", "Cart|cut", "Cart|gone")) {
        app.write(TROUPE, id, "carts");
        app.write(TROUPE, id, "carts");
        app.deleteTo(TROUPE, id, id.equals("Cart|0") ? 6 : 2);
      }
      for (String id : List.of("Cart|0", "Cart|1", "Cart|cut", "Cart|0", "Cart|cut")) {
        written.add(app.write(TROUPE, id, "carts"));
      }
      byOffset.addAll(app.tagged(TROUPE, "carts", byOffset.get(199).offset()));
      copyBack(app);
      assertThat(app.ids(CASSANDRA)).hasSize(52);
      assertThat(names(app.tagged(CASSANDRA, "carts", Offset.noOffset())))
          .containsExactlyInAnyOrderElementsOf(written)
          .isEqualTo(names(byOffset));

      Offset end = Waiting.get(app.admin().offsetsOfCopy(JOURNAL)).get("carts");
      List.of("Cart|1", "Cart|cut", "Cart|gone").forEach(id -> app.write(CASSANDRA, id, "carts"));
      assertThat(names(app.tagged(CASSANDRA, "carts", end)))
          .containsExactly("Cart|1:6", "Cart|cut:5", "Cart|gone:3");
    }
  }

  @Test
  void events_move_in_with_their_order_and_times_and_the_last_round_finds_those_without_a_tag() {
    try (Application app = new Application(server, "moved", directory)) {
      CopySource changes = SOURCE.withTags(List.of("carts", "unused"));
      for (int at = 0; at < 60; at++) {
        app.write(CASSANDRA, "Cart|" + at % 20, "carts");
      }
      done(app.admin().copyFrom(changes, it -> {}));
      Rehearsal rehearsal = Rehearsal.of(SOURCE).withType("Cart", CassandraMoveTest::counter);
      assertThat(Waiting.get(app.admin().rehearse(rehearsal, it -> {})))
          .isInstanceOfSatisfying(
              AdminResult.Done.class,
              it -> assertThat(((Rehearsal.Result) it.value()).same()).isEqualTo(20));
      app.write(
          CASSANDRA, "Cart|1", "carts"); // its actor has lived on beside those who read its id
      app.write(CASSANDRA, "Cart|0");
      app.write(CASSANDRA, "Cart|new");

      assertThat(done(app.admin().copyFrom(changes, it -> {})).events()).isEqualTo(3);

      List<EventEnvelope> there = app.tagged(CASSANDRA, "carts", Offset.noOffset());
      List<EventEnvelope> here = app.tagged(TROUPE, "carts", Offset.noOffset());
      assertThat(names(here)).hasSize(61).isEqualTo(names(there));
      assertThat(here)
          .map(EventEnvelope::timestamp)
          .isEqualTo(there.stream().map(EventEnvelope::timestamp).toList());
      app.write(TROUPE, "Cart|0", "carts");
      assertThat(names(app.tagged(TROUPE, "carts", there.get(60).offset())))
          .containsExactly("Cart|0:5");
    }
  }

  @Test
  void a_service_migrates_there_and_back_under_the_ids_of_the_plugin() {
    String switched =
        """
        include required(classpath("troupe-switch.conf"))
        troupe.sharding.switch.replaces = cassandra
        """;
    List<String> written = new ArrayList<>();
    Offset end;
    try (Application next = new Application(server, "both", directory.resolve("new"), switched)) {
      ShardingAdmin admin = next.admin();
      Offset stored;
      try (Application old = new Application(server, "both", directory.resolve("old"))) {
        written.add(old.write(CASSANDRA, "Cart|0", "carts"));
        step(admin.startMigration(List.of("carts"), Set.of(), it -> {}));
        written.add(old.write(CASSANDRA, "Cart|1", "carts"));
        Rehearsal.Result found = step(admin.verifyMigration(it -> {})).verification().orElseThrow();
        assertThat(found.findings()).containsOnlyKeys("Cart|");
        assertThat(found.findings().get("Cart|")).contains("stored alike", "no entity type");
        written.add(old.write(CASSANDRA, "Cart|0", "carts"));
        stored = old.tagged(CASSANDRA, "carts", Offset.noOffset()).get(2).offset();
      }
      step(admin.cutOver(Set.of(Migration.Option.UNVERIFIED), it -> {}));
      written.add(next.write(CASSANDRA, "Cart|0", "carts"));
      written.add(next.write(CASSANDRA, "Cart|2", "carts"));
      assertThat(names(next.tagged(CASSANDRA, "carts", stored)))
          .containsExactly("Cart|0:3", "Cart|2:1");

      String printed = step(admin.rollBack(Set.of(), it -> {})).offsets().get("carts");
      end = Offset.timeBasedUUID(UUID.fromString(printed));
    }
    try (Application old = new Application(server, "both", directory.resolve("old"))) {
      written.add(old.write(CASSANDRA, "Cart|0", "carts"));
      assertThat(names(old.tagged(CASSANDRA, "carts", Offset.noOffset()))).isEqualTo(written);
      assertThat(names(old.tagged(CASSANDRA, "carts", end))).containsExactly("Cart|0:4");
    }
  }

  private static Migration step(CompletionStage<AdminResult<Migration>> step) {
    AdminResult<Migration> result = step.toCompletableFuture().join();
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    Migration now = ((AdminResult.Done<Migration>) result).value();
    assertThat(now.refused()).isEmpty();
    return now;
  }

  /** Prints the times that the manual has. */
  @ParameterizedTest
  @ValueSource(ints = {2, 50})
  void the_last_round_brings_the_new_events_of_all_tags(int count) {
    try (Application app = new Application(server, "tags" + count, directory)) {
      List<String> tags = IntStream.range(0, count).mapToObj(at -> "carts-" + at).toList();
      for (int round = 0; round <= 3; round++) {
        for (int at = 0; at < 50; at++) {
          app.write(CASSANDRA, "Cart|" + at, tags.get(at % count));
        }
        long startNanos = System.nanoTime();
        Copied copied = done(app.admin().copyFrom(SOURCE.withTags(tags), it -> {}));
        System.out.printf(
            Locale.ROOT,
            "%d tags, %s: %.1f s%n",
            count,
            round == 0 ? "first copy" : "changes",
            (System.nanoTime() - startNanos) / 1e9);
        assertThat(copied.events()).isEqualTo(50);
      }
      assertThat(tags)
          .allSatisfy(
              tag -> assertThat(app.tagged(TROUPE, tag, Offset.noOffset())).hasSize(200 / count));
    }
  }
}
