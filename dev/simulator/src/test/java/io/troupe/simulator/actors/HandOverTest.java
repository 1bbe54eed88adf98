package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.NetworkProfile;
import io.troupe.simulator.NodeFault;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.Target;
import io.troupe.simulator.group.SimulationResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leadership goes round among the nodes while clients at all of them write and read. */
@Tag("ci")
class HandOverTest extends GroupSteps {
  private static final long MILLI = Duration.ofMillis(1).toNanos();
  private static final long FIRST = 2_000 * MILLI;
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int HAND_OVERS = 50;

  /** The next leader's first message often arrives before the last one's refusals. */
  private static final NetworkProfile NEAR =
      new NetworkProfile(0, 0, 0, 0, MILLI / 2, 5 * MILLI / 2, 0, 0, 0);

  /** A hand-over takes about 10 ms here; the ticks on which requests are tried again, 50 ms. */
  @Test
  @OwnWorld
  void whoever_was_refused_by_the_last_leader_is_served_by_the_next_at_once() {
    FaultPlan calm = FaultPlan.calm();
    List<FaultPlan.Timed> handOvers =
        IntStream.range(0, HAND_OVERS)
            .mapToObj(
                i -> new FaultPlan.Timed(FIRST + 100 * i * MILLI, new NodeFault.Transfer(i % 3)))
            .toList();
    StringBuilder trace = new StringBuilder();

    SimulationResult result =
        ActorSimulation.run(
            new ActorScenario(
                Recipe.of(1),
                3,
                false,
                FIRST + 100 * HAND_OVERS * MILLI,
                MILLI / 2,
                ConfigFactory.parseString("troupe.client.request-timeout = 40ms"),
                new FaultPlan(NEAR, calm.schedule(), calm.disk(), handOvers)),
            trace);

    assertThat(result.coverage().of(Sometimes.LEADER_ELECTED)).isGreaterThan(HAND_OVERS / 2);
    assertThat(trace.toString().lines().filter(HandOverTest::isLateOutcome))
        .isNotEmpty()
        .allMatch(outcome -> outcome.contains("Committed"));
  }

  @Test
  void a_user_that_begins_while_others_finish_is_waited_for_too() {
    int leader = world.leader().orElseThrow();
    CompletableFuture<Done> first = beginHandOver(leader);
    CompletableFuture<Done> late = new CompletableFuture<>();
    world.groupAt(leader).beforeHandOver(mayRefuse -> late);

    first.complete(Done.getInstance());
    world.pass(SECOND);
    assertThat(world.leader()).hasValue(leader);

    late.complete(Done.getInstance());
    world.pass(SECOND);
    assertThat(world.leader()).hasValue((leader + 1) % 3);
  }

  @Test
  void users_that_were_asked_in_an_earlier_term_do_not_let_go_of_this_one() {
    int leader = world.leader().orElseThrow();
    CompletableFuture<Done> finished = beginHandOver(leader);
    new NetworkFault.Isolate(Target.node(leader), 2 * SECOND.toNanos()).strike(world);
    world.pass(SECOND.multipliedBy(4));
    assertThat(world.leader().orElseThrow()).isNotEqualTo(leader);
    world.transferLeadership(world.leader().orElseThrow(), leader);
    world.pass(SECOND);

    finished.complete(Done.getInstance());
    world.pass(SECOND);

    assertThat(world.leader()).hasValue(leader);
  }

  /** Returns what the hand-over to the next node waits for. */
  private CompletableFuture<Done> beginHandOver(int leader) {
    CompletableFuture<Done> finished = new CompletableFuture<>();
    world.groupAt(leader).beforeHandOver(mayRefuse -> finished);
    world.transferLeadership(leader, (leader + 1) % 3);
    world.pass(SECOND);
    return finished;
  }

  /** Returns whether a client had an outcome after the first hand-over had begun. */
  private static boolean isLateOutcome(String line) {
    return line.contains("\"node\":\"client\"")
        && Long.parseLong(line.substring(5, line.indexOf(','))) > FIRST;
  }
}
