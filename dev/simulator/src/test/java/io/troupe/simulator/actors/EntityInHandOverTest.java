package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.raft.RaftMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An entity that starts during a hand-over would be stopped before it has recovered. */
@Tag("ci")
class EntityInHandOverTest extends StoreSteps {
  private final List<String> seen = new ArrayList<>();

  @Test
  void the_first_message_to_a_shard_on_a_node_waits_for_the_end_of_the_hand_over() {
    tellDuringHandOverThatFails();
  }

  @Test
  @Given(settings = "troupe.sharding.raft.leases = off")
  void so_it_does_without_leases() {
    tellDuringHandOverThatFails();
  }

  private void tellDuringHandOverThatFails() {
    int leader = world.leaderOf("a");
    world.lose(EntityInHandOverTest::tellsToStand);
    world.transferLeadership(leader, (leader + 1) % 3);
    world.pass(Duration.ofMillis(20));

    world.tellFrom(leader, "a", "work");
    world.pass(Duration.ofMillis(100));
    assertThat(seen).isEmpty();

    world.pass(Duration.ofSeconds(3));
    assertThat(seen).containsExactly("starts", "work");
  }

  private static boolean tellsToStand(Parcel parcel) {
    List<RaftMessage> messages = new ArrayList<>();
    parcel.forEachRaftMessage((group, message) -> messages.add(message));
    return messages.stream().anyMatch(RaftMessage.TimeoutNow.class::isInstance);
  }

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.setup(context -> {
      seen.add("starts");
      return Behaviors.receiveMessage(message -> {
        seen.add(message);
        return Behaviors.same();
      });
    });
  }
}
