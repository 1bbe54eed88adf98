package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A live query does not write to idle shards for each event, and still skips none (I34). */
@Steps.Given(settings = "troupe.sharding.shards = " + IdleShardsTest.SHARDS)
@Tag("ci")
class IdleShardsTest extends StoreSteps {
  static final int SHARDS = 7;
  private static final int READER = 0;
  private static final int WRITER = 1;
  private static final String TAG = "red";

  /** A writer with this clock gets the lowest offset that its shard allows. */
  private static final long LATE_CLOCK = 1;

  private final List<String> written = new ArrayList<>();
  private final List<String> delivered = new ArrayList<>();
  private Offset offset = Offset.noOffset();
  private int ids;

  @Override
  void prepare() {
    world.pass(Duration.ofSeconds(10));
    follow();
  }

  @Test
  @Given(nodes = 4)
  void events_cost_no_writes_to_other_shards() {
    assertThat(writesOfReaderFor(20)).isLessThan(2 * SHARDS);
  }

  @Test
  void late_events_are_not_skipped_through_lost_promises_failovers_and_restarts() {
    lateEventsAfter(() -> {});
    lateEventsAfter(() -> world.node(2).pause());
    world.node(2).resume();
    lateEventsAfter(() -> {
      world.restartAll(Loss.NOTHING);
      world.pass(Duration.ofSeconds(3));
      follow();
    });
    lateEventsAfter(() -> world.lose(parcel -> parcel.kind().equals("byte[]")));
  }

  @Test
  @Given(nodes = 5)
  void the_writes_of_a_node_keep_their_order_when_some_shards_get_a_new_leader() {
    writesKeepTheirOrder(Duration.ZERO, WRITER);
  }

  /** A node's clock for offsets is late by the time that the node needs to hear of a write. */
  @Test
  void the_writes_of_several_nodes_keep_their_order_if_they_are_some_milliseconds_apart() {
    writesKeepTheirOrder(Duration.ofMillis(10), WRITER, READER);
  }

  private void writesKeepTheirOrder(Duration gap, int... writers) {
    writeAndDeliver(2);
    world.node(2).pause();
    for (int event = 0; event < 4 * SHARDS; event++) {
      int writer = event < SHARDS ? WRITER : writers[event % writers.length];
      world.pass(gap);
      write(writer, event * 3 % SHARDS, timeOf(writer));
    }
    awaitDelivery();
    assertThat(delivered).isEqualTo(written);
  }

  private long timeOf(int node) {
    return world.store(node).run().currentMicros();
  }

  /** Lets all shards promise, strikes, and has each shard store an event as early as it can. */
  private void lateEventsAfter(Runnable fault) {
    world.pass(Duration.ofSeconds(12));
    assertThat(writesOfReaderFor(4)).isLessThan(2 * SHARDS);
    fault.run();
    for (int shard = 0; shard < SHARDS; shard++) {
      write(WRITER, shard, LATE_CLOCK);
    }
    awaitDelivery();
  }

  /**
   * Has each shard reserve offsets, and counts the writes for the events after that. A few of these
   * writes compare digests.
   */
  private long writesOfReaderFor(int events) {
    writeAndDeliver(2);
    LongSupplier writes = () -> world.shardsAt(READER).stream().mapToLong(Shard::writeCount).sum();
    long before = writes.getAsLong();
    writeAndDeliver(events);
    return writes.getAsLong() - before;
  }

  private void writeAndDeliver(int events) {
    List<Shard> near = world.shardsAt(READER).stream().filter(Shard::isHere).toList();
    for (int event = 0; event < events; event++) {
      write(WRITER, near.get(event % near.size()).number(), timeOf(WRITER));
      awaitDelivery();
    }
  }

  private void awaitDelivery() {
    world.await("I34: an event is skipped", () -> delivered.size() >= written.size());
    assertThat(delivered).containsExactlyInAnyOrderElementsOf(written);
  }

  private void write(int node, int shard, long clock) {
    String id;
    do {
      id = "id" + ids++;
    } while (world.shards(WRITER).numberOf(id) != shard);
    world.writeEvents(node, id, TAG, clock, 0, 1);
    written.add(id);
  }

  private void follow() {
    ActorSystem<?> system = world.system(READER);
    world
        .journal(READER)
        .eventsByTag(TAG, offset)
        .runForeach(
            event -> {
              delivered.add(event.persistenceId());
              offset = event.offset();
            },
            system);
  }
}
