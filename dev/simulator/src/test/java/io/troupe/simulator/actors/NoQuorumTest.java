package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.GroupWorld.Further.GUEST;
import static io.troupe.simulator.actors.GroupWorld.voterBut;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.Outcome.Committed;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.actors.Outcome.Unknown;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers that callers get while two of three voters are down. */
class NoQuorumTest extends GroupSteps {
  private static final String TIMEOUT = "client.request-timeout = 2s";

  /** The timeout, and the time until the next look for late requests. */
  private static final Duration IN_TIME = Duration.ofSeconds(3);

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  @OwnWorld
  void nothing_is_promised_and_all_is_answered_in_time(String firstLeader) {
    run(
        3,
        TIMEOUT + ", preferred-leader = " + firstLeader,
        () -> {
          world.write(firstLeader);
          world.awaitApplied(world.group("n2"), 1);
          world.kill("n1");
          world.kill("n3");

          assertThat(world.committed(world.group("n2").readLocal("all"))).isEqualTo("1");
          assertAnsweredInTimeWithoutPromise("n2");

          world.restart("n3");
          world.write("n2");
          // The write whose outcome was unknown may have taken effect.
          assertThat(world.count("n3")).isIn(2, 3);
        });
  }

  @Test
  @OwnWorld
  void a_guest_is_answered_in_time_also_when_no_voter_is_left() {
    run(
        List.of(GUEST),
        TIMEOUT,
        () -> {
          world.write("n4");
          world.kill("n1");
          world.kill("n3");

          assertAnsweredInTimeWithoutPromise("n4");
          world.kill("n2");
          assertAnsweredInTimeWithoutPromise("n4");
        });
  }

  private void assertAnsweredInTimeWithoutPromise(String node) {
    long askedNanos = world.time().nowNanos();
    CompletionStage<Outcome<String>> write = world.group(node).write(world.nextCommand());
    CompletionStage<Outcome<String>> read = world.group(node).read("all");

    assertThat(world.get(write)).isInstanceOfAny(Rejected.class, Unknown.class);
    assertThat(world.get(read)).isInstanceOfAny(Rejected.class, Unknown.class);
    assertThat(Duration.ofNanos(world.time().nowNanos() - askedNanos)).isLessThanOrEqualTo(IN_TIME);
  }

  @Test
  @Given(settings = TIMEOUT)
  void a_read_that_may_be_old_needs_no_leader_and_no_other_does() {
    String leader = world.awaitLeader();
    String asked = voterBut(leader);
    Group<String, String, String> alone = world.group(asked);
    world.write(asked);
    // A replica that is behind would leave the read to the leader, and learn nothing from it.
    world.awaitApplied(alone, 1);
    assertThat(world.count(asked)).isOne();
    world.kill(leader);
    world.kill(voterBut(leader, asked));
    world.pass(Duration.ofSeconds(1));

    assertThat(world.committed(alone.read("all", Duration.ofHours(1)))).isEqualTo("1");
    assertThat(world.get(alone.read("all", Duration.ofMillis(1)))).isNotInstanceOf(Committed.class);
  }
}
