package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Timers that wait in a stash while their shard gets another leader; in virtual time. */
@Steps.Given(nodes = 3, settings = "troupe.sharding.shards = 3")
@Tag("ci")
class StashedTimersTest extends StoreSteps {
  private final Tallies tallies = new Tallies("Tally");
  private List<String> timers = List.of();
  private int leader;

  @Override
  void prepare() {
    IntStream.range(0, 3).forEach(node -> tallies.init(world.system(node)));
    world.pass(ofSeconds(3));
    world.awaitSpreadLeaders(0);
    leader = world.leaderOfPersistenceId("Tally|a");
  }

  private int follower() {
    return (leader + 1) % 3;
  }

  private void tell(String command) {
    tallies.tell(world.system(follower()), "a", command);
    world.runAll();
  }

  private void stash(int count, Duration time) {
    timers = IntStream.range(0, count).mapToObj(i -> "gated " + i).toList();
    timers.forEach(timer -> tell("timer " + (1_000 + 10 * timers.indexOf(timer)) + " " + timer));
    world.pass(time);
  }

  private void assertThatAllFireInOrder() {
    world.await("not all have fired", () -> tallies.eventsOf("a").containsAll(timers));
    assertThat(tallies.eventsOf("a")).filteredOn(timers::contains).isEqualTo(timers);
  }

  private void handOver() {
    var shard = world.shards(leader).of("Tally|a");
    var next = Optional.of(world.nodes().get(follower()));
    shard.group().transferLeadership(next);
    world.await("the leader stays", () -> shard.leader().equals(next));
  }

  @Test
  void stashed_timers_keep_their_order_through_a_hand_over() {
    stash(40, ofSeconds(14));

    handOver();
    world.pass(ofSeconds(2));
    tell("open");

    assertThatAllFireInOrder();
  }

  /** The entity opens before the next leader has stashed any timer, some of them, or all. */
  @ParameterizedTest
  @CsvSource({"40, 14, 0", "40, 23, 30", "100, 9, 8", "100, 31, 0", "300, 60, 90"})
  @Tag("full")
  void stashed_timers_keep_their_order_through_a_crash(int count, int before, int after) {
    stash(count, ofSeconds(before));

    world.kill(leader);
    var shard = world.shards(follower()).of("Tally|a");
    world.await(
        "no other node leads",
        () -> shard.leader().filter(it -> !it.equals(world.nodes().get(leader))).isPresent());
    world.pass(ofSeconds(after));
    tell("open");

    assertThatAllFireInOrder();
  }

  @Test
  @Tag("full")
  void the_timer_that_ends_the_wait_passes_the_stashed_timers_also_under_the_next_leader() {
    tell("timer 30000 open");
    stash(100, ofSeconds(25));

    handOver();

    assertThatAllFireInOrder();
  }
}
