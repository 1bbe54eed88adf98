package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** Queries that read much take turns, and read each page once. */
class LongQueriesTest {
  private static final int SHARDS = 7;
  private static final String SETTINGS = "troupe.sharding.shards = " + SHARDS;
  private static final int BYTE_ARRAY_SERIALIZER = 4;

  @Test
  void a_replay_waits_for_its_turns_beside_callers_but_a_query_at_the_end_of_the_log_does_not() {
    StoreSteps.run(
        3,
        SETTINGS,
        world -> {
          for (int id = 0; id < 20; id++) {
            write(world, "old" + id, "old", 0, 200);
          }
          List<Long> news = read(world, journal(world).eventsByTag("new", Offset.noOffset()));
          world.pass(Duration.ofSeconds(1));
          takeAllTurns(world);

          List<Long> replay = read(world, journal(world).eventsByTag("old", Offset.noOffset()));
          write(world, "new", "new", 0, 1_000); // several pages
          callForOneSecond(world);

          assertThat(news.size()).isEqualTo(1_000);
          assertThat(replay.size()).isLessThan(200);
          world.await("the replay does not end", () -> replay.size() == 4_000);
          assertThat(replay).isSorted().doesNotHaveDuplicates();
        });
  }

  @Test
  void a_current_query_reads_no_more_pages_than_a_live_query_if_one_entity_has_most_events() {
    StoreSteps.run(
        3,
        SETTINGS,
        world -> {
          for (int round = 0; round < 20; round++) {
            write(world, "busy", "all", round * 1_000, 1_000);
            write(world, "quiet" + round, "all", 0, 100);
          }

          long current =
              pagesOf(world, journal(world).currentEventsByTag("all", Offset.noOffset()));
          long live = pagesOf(world, journal(world).eventsByTag("all", Offset.noOffset()));

          // A current query also asks each shard for its end, and reads on after the shard has
          // passed it.
          assertThat(current).isLessThanOrEqualTo(live + 3 * SHARDS);
        });
  }

  @Test
  void the_first_query_of_states_on_a_node_waits_for_no_turn() {
    StoreSteps.run(
        3,
        SETTINGS,
        world -> {
          writeStates(world, 1, 1);
          takeAllTurns(world);

          List<Object> found = new ArrayList<>();
          states(world)
              .changes("all", Offset.noOffset())
              .runForeach(found::add, world.life(0).system());
          callForOneSecond(world);

          assertThat(found).hasSize(1);
        });
  }

  @Test
  void a_current_query_gives_all_of_a_few_hundred_states_that_change_while_it_runs() {
    StoreSteps.run(
        3,
        SETTINGS,
        world -> {
          writeStates(world, 300, 1);
          CompletableFuture<Boolean> changed = new CompletableFuture<>();
          CompletionStage<Integer> count =
              states(world)
                  .currentChanges("all", Offset.noOffset())
                  .mapAsync(1, state -> changed)
                  .runFold(0, (sum, state) -> sum + 1, world.life(0).system());
          world.await("the query gives nothing", () -> changed.getNumberOfDependents() > 0);

          writeStates(world, 300, 2);
          changed.complete(true);

          assertThat(world.get(count)).isEqualTo(300);
        });
  }

  private static void takeAllTurns(StoreWorld world) {
    world.tell("a", "call");
    Pace pace = ReplicaHost.get(world.life(0).system()).pace();
    for (int turn = 0; turn < 20; turn++) {
      pace.turn(BackgroundWork.QUERIES); // each is used for as long as it may be
    }
  }

  private static void callForOneSecond(StoreWorld world) {
    for (int call = 0; call < 10; call++) {
      world.tell("a", "call");
      world.pass(Duration.ofMillis(100));
    }
  }

  private static ReplicatedStateStore states(StoreWorld world) {
    return DurableStateStoreRegistry.get(world.life(0).system())
        .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER);
  }

  private static void writeStates(StoreWorld world, int count, long revision) {
    world.get(
        Stages.all(
            IntStream.range(0, count)
                .mapToObj(
                    id -> states(world).upsertObject("state" + id, revision, "value", "all"))));
  }

  private static long pagesOf(StoreWorld world, Source<EventEnvelope, ?> query) {
    long before = world.shardsAt(0).stream().mapToLong(Shard::readCount).sum();
    List<Long> offsets = read(world, query);
    world.await("the query does not give all events", () -> offsets.size() == 22_000);
    assertThat(offsets).isSorted();
    return world.shardsAt(0).stream().mapToLong(Shard::readCount).sum() - before;
  }

  private static ReplicatedReadJournal journal(StoreWorld world) {
    return PersistenceQuery.get(world.life(0).system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  /** Returns the list that gets the offsets. */
  private static List<Long> read(StoreWorld world, Source<EventEnvelope, ?> query) {
    List<Long> offsets = new ArrayList<>();
    query.runForeach(
        event -> offsets.add(((Sequence) event.offset()).value()), world.life(0).system());
    world.runAll();
    return offsets;
  }

  private static void write(StoreWorld world, String id, String tag, int after, int events) {
    long clock = ReplicaHost.get(world.life(0).system()).surroundings().currentTimeMillis() * 1_000;
    Append.Builder append =
        Append.newBuilder().setPersistenceId(id).setAfter(after).setClock(clock);
    for (int number = after + 1; number <= after + events; number++) {
      append
          .addEventsBuilder()
          .setSequenceNr(number)
          .addTags(tag)
          .getEventBuilder()
          .setSerializerId(BYTE_ARRAY_SERIALIZER);
    }
    Command command = Command.newBuilder().setAppend(append).build();
    assertThat(world.get(Stores.shards(world, 0).of(id).write(command)).hasDone()).isTrue();
  }
}
