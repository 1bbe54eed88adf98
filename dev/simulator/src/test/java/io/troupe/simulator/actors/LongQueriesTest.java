package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queries that read much take turns, and read each page once. */
@Steps.Given(settings = "troupe.sharding.shards = " + LongQueriesTest.SHARDS)
@Tag("ci")
class LongQueriesTest extends StoreSteps {
  static final int SHARDS = 7;

  @Override
  void prepare() {
    awaitHolders(world.nodes().size());
  }

  @Test
  void a_replay_waits_for_its_turns_beside_callers_but_a_query_at_the_end_of_the_log_does_not() {
    for (int id = 0; id < 20; id++) {
      write("old" + id, "old", 0, 200);
    }
    List<Long> news = read(world.journal(0).eventsByTag("new", Offset.noOffset()));
    world.pass(Duration.ofSeconds(1));
    takeAllTurns();

    List<Long> replay = read(world.journal(0).eventsByTag("old", Offset.noOffset()));
    write("new", "new", 0, 1_000); // several pages
    callForOneSecond();

    assertThat(news.size()).isEqualTo(1_000);
    assertThat(replay.size()).isLessThan(200);
    world.await("the replay does not end", () -> replay.size() == 4_000);
    assertThat(replay).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void a_current_query_reads_no_more_pages_than_a_live_query_if_one_entity_has_most_events() {
    for (int round = 0; round < 20; round++) {
      write("busy", "all", round * 1_000, 1_000);
      write("quiet" + round, "all", 0, 100);
    }

    long current = pagesOf(world.journal(0).currentEventsByTag("all", Offset.noOffset()));
    long live = pagesOf(world.journal(0).eventsByTag("all", Offset.noOffset()));

    // A current query also asks each shard for its end, and reads on after the shard has
    // passed it.
    assertThat(current).isLessThanOrEqualTo(live + 3 * SHARDS);
  }

  @Test
  void the_first_query_of_states_on_a_node_waits_for_no_turn() {
    writeStates(1, 1);
    takeAllTurns();

    List<Object> found = new ArrayList<>();
    states().changes("all", Offset.noOffset()).runForeach(found::add, world.system(0));
    callForOneSecond();

    assertThat(found).hasSize(1);
  }

  @Test
  void a_current_query_gives_all_of_a_few_hundred_states_that_change_while_it_runs() {
    writeStates(300, 1);
    CompletableFuture<Boolean> changed = new CompletableFuture<>();
    CompletionStage<Integer> count =
        states()
            .currentChanges("all", Offset.noOffset())
            .mapAsync(1, state -> changed)
            .runFold(0, (sum, state) -> sum + 1, world.system(0));
    world.await("the query gives nothing", () -> changed.getNumberOfDependents() > 0);

    writeStates(300, 2);
    changed.complete(true);

    assertThat(world.get(count)).isEqualTo(300);
  }

  private void takeAllTurns() {
    world.tell("a", "call");
    Pace pace = ReplicaHost.get(world.system(0)).pace();
    for (int turn = 0; turn < 1_000; turn++) {
      pace.turn(BackgroundWork.QUERIES); // each is used for as long as it may be
    }
  }

  private void callForOneSecond() {
    for (int call = 0; call < 10; call++) {
      world.tell("a", "call");
      world.pass(Duration.ofMillis(100));
    }
  }

  private ReplicatedStateStore states() {
    return DurableStateStoreRegistry.get(world.system(0))
        .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER);
  }

  private void writeStates(int count, long revision) {
    world.get(
        Stages.all(
            IntStream.range(0, count)
                .mapToObj(id -> states().upsertObject("state" + id, revision, "value", "all"))));
  }

  private long pagesOf(Source<EventEnvelope, ?> query) {
    long before = world.shardsAt(0).stream().mapToLong(Shard::readCount).sum();
    List<Long> offsets = read(query);
    world.await("the query does not give all events", () -> offsets.size() == 22_000);
    assertThat(offsets).isSorted();
    return world.shardsAt(0).stream().mapToLong(Shard::readCount).sum() - before;
  }

  /** Returns the list that gets the offsets. */
  private List<Long> read(Source<EventEnvelope, ?> query) {
    List<Long> offsets = new ArrayList<>();
    query.runForeach(event -> offsets.add(((Sequence) event.offset()).value()), world.system(0));
    world.runAll();
    return offsets;
  }

  private void write(String id, String tag, int after, int events) {
    long clock = ReplicaHost.get(world.system(0)).surroundings().currentTimeMillis() * 1_000;
    world.writeEvents(0, id, tag, clock, after, events);
  }
}
