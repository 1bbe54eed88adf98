package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.junit.jupiter.api.Test;

/** A node confirms its leaders without a message between their replicas. */
class SharedRoundTest {
  private final List<String> handled = new ArrayList<>();

  private void run(Consumer<StoreWorld> test) {
    new StoreWorld(
            3,
            "shard-0",
            "troupe.sharding.shards = 7",
            entity ->
                Behaviors.receiveMessage(
                    message -> {
                      handled.add(message);
                      return Behaviors.same();
                    }),
            world -> {
              tellAll(world);
              world.pass(Duration.ofSeconds(20));
              handled.clear();
              test.accept(world);
            })
        .run();
  }

  /** Sends each message on its leader's node: from another node it would need no round. */
  private static void tellAll(StoreWorld world) {
    Counters.IDS.forEach(
        id -> world.life(world.leaderOf(id)).part().tell(new ShardingEnvelope<>(id, id)));
    world.runAll();
  }

  /** Returns the list to which the parcels between replicas are added from now on. */
  private static List<Parcel> watchRaft(StoreWorld world) {
    List<Parcel> parcels = new ArrayList<>();
    world.lose(parcel -> parcel.kind().equals("RaftItem") && !parcels.add(parcel));
    return parcels;
  }

  @Test
  void messages_to_entities_leave_their_shards_at_rest() {
    run(
        world -> {
          List<Parcel> ofRaft = watchRaft(world);
          tellAll(world);
          world.pass(Duration.ofMillis(100));

          assertThat(handled).hasSameSizeAs(Counters.IDS);
          assertThat(ofRaft).isEmpty();
        });
  }

  @Test
  void a_lease_does_not_replace_a_lost_round_and_the_next_heartbeat_repeats_it() {
    run(
        world -> {
          world.lose(parcel -> !parcel.isOfRegions());
          tellAll(world);
          world.pass(Duration.ofMillis(100));
          assertThat(handled).isEmpty();

          List<Parcel> ofRaft = watchRaft(world);
          world.pass(Duration.ofMillis(200));

          assertThat(handled).hasSameSizeAs(Counters.IDS);
          assertThat(ofRaft).isEmpty();
        });
  }
}
