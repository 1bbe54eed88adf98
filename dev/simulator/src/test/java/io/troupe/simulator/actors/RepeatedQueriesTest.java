package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.Test;

/** L5 for what projections see: neither the real clock nor identity hashes take part. */
class RepeatedQueriesTest extends StoreSteps {
  private static final int QUERIES = 10;

  private record Seen(int query, long timestamp) {}

  @Test
  @OwnWorld
  void live_queries_get_an_event_in_the_same_order_and_with_the_same_timestamp() {
    assertThat(seenInOneRun()).hasSize(QUERIES).isEqualTo(seenInOneRun());
  }

  private List<Seen> seenInOneRun() {
    List<Seen> seen = new ArrayList<>();
    run(
        3,
        "pekko.persistence.state.plugin = troupe.sharding.durable-state",
        () -> {
          awaitHolders(3);
          world.all().forEach(node -> Trail.init(NodeProcess.of(node).system(), () -> 1));
          ActorSystem<?> system = world.system(0);
          ReplicatedReadJournal journal = world.journal(0);
          IntStream.range(0, QUERIES)
              .forEach(query ->
                  journal
                      .eventsBySlices(Trail.EVENTS, 0, 1023, Offset.noOffset())
                      .runForeach(event -> seen.add(new Seen(query, event.timestamp())), system));
          world.pass(Duration.ofSeconds(3));
          Trail.extend(system, Trail.EVENTS + "|1");
          world.await("a query does not get the event", () -> seen.size() == QUERIES);
        });
    return seen;
  }
}
