package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With remembered entities, those that run are exactly those that the next leader starts. */
@Steps.Given(
    settings = "pekko.cluster.sharding { remember-entities = on, entity-restart-backoff = 100ms }")
@Tag("ci")
class RememberedTest extends StoreSteps {
  private static final Duration REST = Duration.ofSeconds(2);
  private static final List<String> MESSAGES = List.of("work", "passivate", "stop");

  private final List<String> running = new ArrayList<>();
  private int starts;

  @Test
  void a_message_that_comes_while_its_entity_passivates_keeps_it_remembered() {
    world.tell("a", "passivate");
    world.tell("a", "work");
    world.pass(REST);
    assertThat(running).containsExactly("a");
    assertThat(starts).isEqualTo(2);

    handOver();

    assertThat(running).containsExactly("a");
    assertThat(starts).isEqualTo(3);
  }

  @Test
  void an_entity_that_is_passivated_before_its_restart_is_due_does_not_start_again() {
    for (String message : List.of("stop", "passivate")) {
      world.tell("a", message);
      world.pass(Duration.ofMillis(40));
    }
    world.pass(REST);

    assertThat(starts).isEqualTo(2);
    assertThat(running).isEmpty();
  }

  @Test
  void whatever_entities_were_told_the_same_ones_run_after_a_hand_over() {
    tellAndHandOver(12);
  }

  @Tag("full")
  @Test
  void the_same_entities_run_after_each_of_many_hand_overs() {
    tellAndHandOver(50);
  }

  private void tellAndHandOver(int rounds) {
    Random random = new Random(1);
    for (int round = 0; round < rounds; round++) {
      if (random.nextBoolean()) {
        world.transferLeadership(random.nextInt(3), random.nextInt(3));
      }
      for (int i = 0; i < 20; i++) {
        world.tell("e" + random.nextInt(6), MESSAGES.get(random.nextInt(MESSAGES.size())));
        world.pass(Duration.ofNanos(1L << random.nextInt(16, 27)));
      }
      world.pass(REST);
      List<String> before = runningBetweenHandOvers();

      handOver();

      assertThat(runningBetweenHandOvers())
          .as("round " + round)
          .containsExactlyInAnyOrderElementsOf(before);
    }
  }

  /** At any time a shard may be on its way back to its preferred leader, which takes a moment. */
  private List<String> runningBetweenHandOvers() {
    List<String> first = List.copyOf(running);
    world.pass(Duration.ofMillis(200));
    return Set.copyOf(first).equals(Set.copyOf(running)) ? first : runningBetweenHandOvers();
  }

  private void handOver() {
    for (int node = 0; node < 3; node++) {
      world.transferLeadership(node, (node + 1) % 3);
    }
    world.pass(REST);
  }

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.setup(context -> {
      starts++;
      running.add(place.getEntityId());
      return Behaviors.receive(String.class)
          .onMessageEquals("stop", Behaviors::stopped)
          .onAnyMessage(message -> {
            if (message.equals("passivate")) {
              place.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
            }
            return Behaviors.same();
          })
          .onSignal(
              PostStop.class,
              stop -> {
                running.remove(place.getEntityId());
                return Behaviors.same();
              })
          .build();
    });
  }
}
