package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** I111: a query that begins after a deletion lacks the deleted events. */
class DeletedEventsTest extends StoreSteps {

  private static final String ID = "Cart|anna";

  /** More than the first page of a query. */
  private static final int DELETED = 40;

  @Test
  void a_live_query_lacks_the_deleted_events_on_a_node_whose_replica_still_has_them() {
    world.awaitSpreadLeaders(0);
    int leader = world.leaderOfPersistenceId(ID);
    int late = (leader + 1) % 3;
    world.writeEvents(leader, ID, "carts", 1, 0, DELETED + 1);
    world.pass(ofSeconds(1));
    Runnable mend = world.cutOff(late);
    DeleteEvents.Builder deletion = DeleteEvents.newBuilder().setPersistenceId(ID).setTo(DELETED);
    world.get(
        world.shards(leader).of(ID).write(Command.newBuilder().setDeleteEvents(deletion).build()));

    List<Long> byId = seen(late, world.journal(late).eventsByPersistenceId(ID, 0, Long.MAX_VALUE));
    List<Long> byTag = seen(late, world.journal(late).eventsByTag("carts", Offset.noOffset()));
    world.pass(Duration.ofMillis(100));
    mend.run();
    world.await(
        "a query lacks the last event",
        () -> byId.contains(DELETED + 1L) && byTag.contains(DELETED + 1L));

    assertThat(byId).containsExactly(DELETED + 1L);
    assertThat(byTag).containsExactly(DELETED + 1L);
  }

  @Test
  void the_later_pages_of_a_current_query_lack_them_too() {
    world.awaitSpreadLeaders(0);
    int leader = world.leaderOfPersistenceId(ID);
    int late = (leader + 1) % 3;
    Shards shards = world.shards(leader);
    String neighbour =
        IntStream.range(0, 1_000)
            .mapToObj(number -> "Cart|" + number)
            .filter(id -> shards.numberOf(id) == shards.numberOf(ID))
            .findFirst()
            .orElseThrow();
    world.writeEvents(leader, neighbour, "carts", 1, 0, DELETED);
    world.writeEvents(leader, ID, "carts", 1, 0, DELETED + 1);
    world.pass(ofSeconds(1));
    Runnable mend = world.cutOff(late);
    DeleteEvents.Builder deletion = DeleteEvents.newBuilder().setPersistenceId(ID).setTo(DELETED);
    world.get(shards.of(ID).write(Command.newBuilder().setDeleteEvents(deletion).build()));

    List<Long> numbers =
        seen(late, world.journal(late).currentEventsByTag("carts", Offset.noOffset()));
    world.pass(Duration.ofMillis(100));
    mend.run();
    world.await("the query lacks the last event", () -> numbers.contains(DELETED + 1L));

    assertThat(numbers).hasSize(DELETED + 1).isSorted();
  }

  private List<Long> seen(int node, Source<EventEnvelope, ?> query) {
    List<Long> numbers = new ArrayList<>();
    query.runForeach(event -> numbers.add(event.sequenceNr()), world.system(node));
    return numbers;
  }
}
