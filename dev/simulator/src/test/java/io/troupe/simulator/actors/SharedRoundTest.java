package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Test;

/** A node confirms its leaders without a message between their replicas. */
@Steps.Given(settings = "troupe.sharding.shards = 7")
class SharedRoundTest extends StoreSteps {
  private final List<String> handled = new ArrayList<>();

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.receiveMessage(message -> {
      handled.add(message);
      return Behaviors.same();
    });
  }

  @Override
  void prepare() {
    tellAll();
    world.pass(Duration.ofSeconds(20));
    handled.clear();
  }

  /** Sends each message on its leader's node: from another node it would need no round. */
  private void tellAll() {
    Counters.IDS.forEach(id -> world.tellFrom(world.leaderOf(id), id, id));
    world.runAll();
  }

  /** Returns the list to which the parcels between replicas are added from now on. */
  private List<Parcel> watchRaft() {
    List<Parcel> parcels = new ArrayList<>();
    world.lose(parcel -> parcel.kind().equals("RaftItem") && !parcels.add(parcel));
    return parcels;
  }

  @Test
  void messages_to_entities_leave_their_shards_at_rest() {
    List<Parcel> ofRaft = watchRaft();
    tellAll();
    world.pass(Duration.ofMillis(100));

    assertThat(handled).hasSameSizeAs(Counters.IDS);
    assertThat(ofRaft).isEmpty();
  }

  @Test
  void a_lease_does_not_replace_a_lost_round_and_the_next_heartbeat_repeats_it() {
    world.lose(parcel -> !parcel.isOfRegions());
    tellAll();
    world.pass(Duration.ofMillis(100));
    assertThat(handled).isEmpty();

    List<Parcel> ofRaft = watchRaft();
    world.pass(Duration.ofMillis(200));

    assertThat(handled).hasSameSizeAs(Counters.IDS);
    assertThat(ofRaft).isEmpty();
  }
}
