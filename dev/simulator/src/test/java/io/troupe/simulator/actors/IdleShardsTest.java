package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Stores.shards;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Test;

/** A live query does not write to idle shards for each event, and still skips none (I34). */
class IdleShardsTest {
  private static final int SHARDS = 7;
  private static final int READER = 0;
  private static final int WRITER = 1;
  private static final String TAG = "red";

  /** A writer with this clock gets the lowest offset that its shard allows. */
  private static final long LATE_CLOCK = 1;

  private final List<String> written = new ArrayList<>();
  private final List<String> delivered = new ArrayList<>();
  private Offset offset = Offset.noOffset();
  private int ids;

  @Test
  void events_cost_no_writes_to_other_shards() {
    run(4, "", world -> assertThat(writesOfReaderFor(20, world)).isLessThan(2 * SHARDS));
  }

  @Test
  void a_cluster_at_level_2_passes_offsets_by_writes() {
    run(
        3,
        "troupe.compatibility.max-level = 2",
        world -> {
          world.lose(
              parcel -> {
                assertThat(parcel.kind()).isNotEqualTo("byte[]");
                return false;
              });
          assertThat(writesOfReaderFor(3, world)).isGreaterThanOrEqualTo(3 * (SHARDS - 1));
        });
  }

  @Test
  void late_events_are_not_skipped_through_lost_promises_failovers_and_restarts() {
    run(
        3,
        "",
        world -> {
          lateEventsAfter(world, () -> {});
          lateEventsAfter(world, () -> world.all().get(2).pause());
          world.all().get(2).resume();
          lateEventsAfter(
              world,
              () -> {
                world.all().forEach(node -> node.crash(Loss.NOTHING));
                world.all().forEach(ActorNode::restart);
                world.pass(Duration.ofSeconds(3));
                follow(world);
              });
          lateEventsAfter(world, () -> world.lose(parcel -> parcel.kind().equals("byte[]")));
        });
  }

  @Test
  void the_writes_of_a_node_keep_their_order_when_some_shards_get_a_new_leader() {
    run(5, "", world -> writesKeepTheirOrder(world, Duration.ZERO, WRITER));
  }

  /** A node's clock for offsets is late by the time that the node needs to hear of a write. */
  @Test
  void the_writes_of_several_nodes_keep_their_order_if_they_are_some_milliseconds_apart() {
    run(3, "", world -> writesKeepTheirOrder(world, Duration.ofMillis(10), WRITER, READER));
  }

  private void writesKeepTheirOrder(StoreWorld world, Duration gap, int... writers) {
    writeAndDeliver(world, 2);
    world.all().get(2).pause();
    for (int event = 0; event < 4 * SHARDS; event++) {
      int writer = event < SHARDS ? WRITER : writers[event % writers.length];
      world.pass(gap);
      write(world, writer, event * 3 % SHARDS, timeOf(world, writer));
    }
    awaitDelivery(world);
    assertThat(delivered).isEqualTo(written);
  }

  private static long timeOf(StoreWorld world, int node) {
    return StoreNode.get(world.life(node).system()).run().currentMicros();
  }

  private void run(int nodes, String settings, Consumer<StoreWorld> test) {
    new StoreWorld(
            nodes,
            "ring",
            "troupe.sharding.shards = " + SHARDS + "\n" + settings,
            new Counters()::entity,
            world -> {
              world.pass(Duration.ofSeconds(10));
              follow(world);
              test.accept(world);
            })
        .run();
  }

  /** Lets all shards promise, strikes, and has each shard store an event as early as it can. */
  private void lateEventsAfter(StoreWorld world, Runnable fault) {
    world.pass(Duration.ofSeconds(12));
    assertThat(writesOfReaderFor(4, world)).isLessThan(2 * SHARDS);
    fault.run();
    for (int shard = 0; shard < SHARDS; shard++) {
      write(world, WRITER, shard, LATE_CLOCK);
    }
    awaitDelivery(world);
  }

  /**
   * Has each shard reserve offsets, and counts the writes for the events after that. A few of these
   * writes compare digests.
   */
  private long writesOfReaderFor(int events, StoreWorld world) {
    writeAndDeliver(world, 2);
    LongSupplier writes =
        () -> shards(world, READER).all().stream().mapToLong(Shard::writeCount).sum();
    long before = writes.getAsLong();
    writeAndDeliver(world, events);
    return writes.getAsLong() - before;
  }

  private void writeAndDeliver(StoreWorld world, int events) {
    List<Shard> near = shards(world, READER).all().stream().filter(Shard::isHere).toList();
    for (int event = 0; event < events; event++) {
      write(world, WRITER, near.get(event % near.size()).number(), timeOf(world, WRITER));
      awaitDelivery(world);
    }
  }

  private void awaitDelivery(StoreWorld world) {
    world.await("I34: an event is skipped", () -> delivered.size() >= written.size());
    assertThat(delivered).containsExactlyInAnyOrderElementsOf(written);
  }

  private void write(StoreWorld world, int node, int shard, long clock) {
    String id;
    do {
      id = "id" + ids++;
    } while (shards(world, WRITER).numberOf(id) != shard);
    Stores.writeFirstEvent(world, node, id, TAG, clock);
    written.add(id);
  }

  private void follow(StoreWorld world) {
    ActorSystem<?> system = world.life(READER).system();
    PersistenceQuery.get(system)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .eventsByTag(TAG, offset)
        .runForeach(
            event -> {
              delivered.add(event.persistenceId());
              offset = event.offset();
            },
            system);
  }
}
