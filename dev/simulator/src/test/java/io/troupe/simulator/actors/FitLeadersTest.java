package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.Loss;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.NodeFault;
import io.troupe.simulator.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leaders of shards and of the ring group while links are cut, or nodes starve. */
@Steps.Given(settings = "troupe.sharding.shards = 7")
@Tag("ci")
class FitLeadersTest extends StoreSteps {
  private static final String FIVE = "troupe.sharding.founding-nodes = [n1, n2, n3, n4, n5]";

  private final Counters counters = new Counters();

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return counters.entity(place);
  }

  @Override
  void prepare() {
    assertThat(counters.countAll(world, world.nodes().size() - 1)).isTrue();
  }

  @Test
  void all_nodes_reach_all_entities_beside_a_cut_link_and_leaders_return_when_it_is_mended() {
    int ringLeader = world.leader().orElseThrow();
    int hub = (ringLeader + 2) % 3;
    world.cut(ringLeader, (ringLeader + 1) % 3, ofSeconds(40));

    assertAllReachAllSoon();
    assertThat(world.leader()).hasValue(hub);
    List<String> later = recordLeaders(hub);
    world.pass(ofSeconds(30));
    assertThat(later).isEmpty();

    world.awaitSpreadLeaders(hub);
  }

  @Test
  @Tag("full")
  void a_link_that_is_dead_in_one_direction_counts_as_cut() {
    new NetworkFault.CutLink(0, 1, ofSeconds(60).toNanos()).strike(world);

    assertAllReachAllSoon();
  }

  @Test
  @Tag("full")
  @Given(nodes = 5, settings = FIVE)
  void five_nodes_reach_all_entities_while_one_of_them_is_cut_from_another() {
    world.cut(0, 1, ofSeconds(60));

    assertAllReachAllSoon();
  }

  @Test
  @Tag("full")
  void leaders_stay_on_a_starved_node_that_is_the_only_one_that_all_reach() {
    starve(2, ofSeconds(90));
    world.pass(ofSeconds(10));
    world.cut(0, 1, ofSeconds(80));
    world.pass(ofSeconds(10));
    assertThat(leadersAt(0)).containsOnly("n3");

    List<String> later = recordLeaders(2);
    keepCounting(0, ofSeconds(5));
    keepCounting(1, ofSeconds(5));
    world.pass(ofSeconds(30));
    assertThat(later).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  @Tag("full")
  @Given(nodes = 5, settings = FIVE)
  void a_node_is_drained_beside_a_cut_link(int drained) {
    world.cut(0, 1, ofSeconds(600));
    ShardingAdmin admin = world.admin(1);
    NodeId node = world.nodes().get(drained);
    world.get(admin.drain(node));
    world.await(
        "the node keeps shards",
        () -> world.shardsAt(3).stream().noneMatch(it -> it.nodes().contains(node)));
    assertAllReachAllSoon();
  }

  @Test
  @Tag("full")
  void a_node_that_waits_with_its_stop_for_a_cut_link_serves_both_ends() {
    world.cut(0, 1, ofSeconds(30));
    world.pass(ofSeconds(6));
    world.shutDown(2);
    assertAllReachAllSoon();
    world.await("the node does not end", () -> world.all().get(2).life() == null);
    world.pass(ofSeconds(2));
    keepCounting(0, ofSeconds(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  @Tag("full")
  @Given(nodes = 5, settings = FIVE)
  void an_end_of_a_cut_link_restarts(int node) {
    world.cut(0, 1, ofSeconds(600));
    world.pass(ofSeconds(6));
    world.shutDown(node);
    world.await("the node does not end", () -> world.all().get(node).life() == null);
    world.node(node).restart();
    world.pass(ofSeconds(5));
    assertAllReachAllSoon();
    assertThat(world.problemsAt(0))
        .noneMatch(it -> it.matches(".*troupe (recover|nodes replace).*"));
  }

  @Test
  @Tag("full")
  @Given(nodes = 5)
  void two_nodes_without_replicas_that_are_cut_from_different_nodes_reach_all_entities() {
    ShardingAdmin admin = world.admin(0);
    world.get(admin.drain(world.nodes().get(3)));
    world.get(admin.drain(world.nodes().get(4)));
    world.awaitSpreadLeaders(0);
    world.cut(3, 0, ofSeconds(60));
    world.cut(4, 1, ofSeconds(60));

    assertAllReachAllSoon();
  }

  @Test
  @Tag("full")
  void a_node_that_returns_gets_no_shard_while_another_node_has_not_found_it() {
    Callers callers = startCallers();
    world.shutDown(1);
    world.pass(ofSeconds(3));
    callers.keepSendingFrom(0);
    world.cut(0, 1, ofSeconds(20));
    List<String> leaders = recordLeaders(2);

    world.node(1).restart();
    callers.startTypeOn(1);
    world.pass(ofSeconds(19));

    assertThat(callers.longestWait()).isLessThan(ofSeconds(1));
    assertThat(leaders).doesNotContain("n2");
    world.pass(ofSeconds(8));
    assertThat(world.areLeadersSpread(0)).isTrue();
  }

  @Test
  @Tag("full")
  void short_cuts_of_a_link_move_nothing() {
    List<String> leaders = recordLeaders(2);

    for (int flap = 0; flap < 10; flap++) {
      world.pass(ofSeconds(4));
      world.cut(0, 1, ofMillis(1_700));
    }

    assertThat(leaders).isEmpty();
  }

  @Test
  @Tag("full")
  void a_link_that_flaps_moves_each_shard_once() {
    List<String> leaders = recordLeaders(2);
    long elsewhere = world.shardsAt(2).stream().filter(it -> !prefers(it, 2)).count();

    for (int flap = 0; flap < 6; flap++) {
      world.cut(0, 1, ofSeconds(5));
      world.pass(ofSeconds(13));
    }

    assertThat(leaders).containsOnly("n3").hasSize((int) elsewhere);
  }

  @Test
  @Tag("full")
  void a_node_that_dies_or_is_cut_off_from_all_moves_only_its_own_shards() {
    assertMovesOnlyShardsOf(
        1,
        () -> {
          // Only one node sees its connection reset.
          new NodeFault.Crash(Target.node(1), Loss.NOTHING, ofSeconds(10).toNanos(), false)
              .strike(world);
          world.hintUnreachable(0, 1);
        });
    assertMovesOnlyShardsOf(
        2, () -> new NetworkFault.Isolate(Target.node(2), ofSeconds(10).toNanos()).strike(world));
    assertMovesOnlyShardsOf(
        1, () -> new NetworkFault.Mute(Target.node(1), ofSeconds(10).toNanos()).strike(world));
    assertMovesOnlyShardsOf(
        2, () -> new NodeFault.Pause(Target.node(2), ofSeconds(10).toNanos()).strike(world));
  }

  /** The fault lasts 10 s, and the node has its shards back 8 s later. */
  private void assertMovesOnlyShardsOf(int node, Runnable fault) {
    List<String> leaders = new ArrayList<>();
    world.shardsAt(0).stream().filter(it -> !prefers(it, node)).forEach(it -> record(it, leaders));

    fault.run();
    world.pass(ofSeconds(18));

    assertThat(leaders).isEmpty();
    assertThat(world.areLeadersSpread(0)).isTrue();
  }

  @Test
  void a_starved_node_gives_up_its_leaders_is_named_by_health_and_takes_them_back_slowly() {
    int starved = world.leader().orElseThrow();
    int other = (starved + 1) % 3;
    String name = world.nodes().get(starved).value();
    starve(starved, ofSeconds(30));

    keepCounting(other, ofSeconds(10));
    assertThat(leadersAt(other)).doesNotContain(name);
    assertThat(world.leader().orElseThrow()).isNotEqualTo(starved);
    assertThat(world.problemsAt(other))
        .anyMatch(it -> it.contains("node " + name + " ") && it.contains("CPU limit"));

    List<String> later = recordLeaders(other);
    world.pass(ofSeconds(30));
    assertThat(later).isEmpty();

    world.awaitSpreadLeaders(other);
    world.pass(ofSeconds(6));
    assertThat(world.problemsAt(other)).isEmpty();
  }

  @Test
  @Tag("full")
  void a_starved_node_keeps_no_shard_of_a_node_that_stops_or_dies() {
    starve(0, ofSeconds(90));
    world.pass(ofSeconds(10));
    List<String> leaders = recordLeaders(2);

    world.shutDown(1);
    world.pass(ofSeconds(5));
    assertThat(leaders).containsOnly("n3");

    world.node(1).restart();
    world.pass(ofSeconds(10));
    world.kill(2);
    world.pass(ofSeconds(8));
    assertThat(leadersAt(1)).containsOnly("n2");
  }

  @Test
  @Tag("full")
  void load_on_all_nodes_moves_nothing() {
    List<String> leaders = recordLeaders(0);
    for (int node = 0; node < 3; node++) {
      new NodeFault.Starve(
              Target.node(node),
              ofMillis(30).toNanos(),
              ofMillis(170 + 20 * node).toNanos(),
              ofSeconds(30).toNanos())
          .strike(world);
      world.pass(ofMillis(700));
    }

    for (int second = 0; second < 40; second++) {
      world.pass(ofSeconds(1));
      assertThat(world.problemsAt(0)).noneMatch(it -> it.contains("CPU"));
    }
    assertThat(leaders).isEmpty();
  }

  @Test
  @Tag("full")
  void idle_nodes_compare_their_fitness_twice_a_minute_also_while_a_node_is_dead() {
    // A question and an answer, from each node to each other.
    assertThat(countNotes(ofSeconds(60))).isBetween(1, 2 * 2 * 6);

    world.kill(1);
    world.pass(ofSeconds(5));
    assertThat(countNotes(ofSeconds(60))).isBetween(1, 2 * 2 * 2);
  }

  private int countNotes(Duration time) {
    int[] notes = {0};
    world.lose(parcel -> {
      notes[0] += parcel.kind().equals("Note") ? 1 : 0;
      return false;
    });
    world.pass(time);
    return notes[0];
  }

  /** A message that is sent 4.5 s after the fault arrives within 5 s of it, and is stored. */
  private void assertAllReachAllSoon() {
    Callers callers = startCallers();
    world.pass(ofMillis(4_500));
    IntStream.range(0, world.nodes().size()).forEach(callers::keepSendingFrom);
    world.pass(ofSeconds(1));
    callers.stopSending();
    assertThat(callers.longestWait()).isLessThan(ofMillis(500));
    for (int node = 0; node < world.nodes().size(); node++) {
      assertThat(counters.countAll(world, node)).as("node %d reaches all", node).isTrue();
    }
  }

  private Callers startCallers() {
    return new Callers(world, "Called")
        .startTypeOn(IntStream.range(0, world.nodes().size()).toArray());
  }

  private void keepCounting(int node, Duration time) {
    long endNanos = world.time().nowNanos() + time.toNanos();
    while (world.time().nowNanos() < endNanos) {
      assertThat(counters.countAll(world, node)).isTrue();
    }
  }

  private void starve(int node, Duration time) {
    new NodeFault.Starve(
            Target.node(node), ofMillis(30).toNanos(), ofMillis(300).toNanos(), time.toNanos())
        .strike(world);
  }

  private boolean prefers(Shard shard, int node) {
    return shard.preferredLeader().equals(world.nodes().get(node));
  }

  private List<String> leadersAt(int node) {
    return world.shardsAt(node).stream().map(it -> it.leader().orElseThrow().value()).toList();
  }

  /** Returns a list that gets each new leader of a shard from now on. */
  private List<String> recordLeaders(int node) {
    List<String> leaders = new ArrayList<>();
    world.shardsAt(node).forEach(shard -> record(shard, leaders));
    return leaders;
  }

  private static void record(Shard shard, List<String> leaders) {
    Set<Long> terms = new HashSet<>();
    shard
        .group()
        .watchLeader(now ->
            now.leader()
                .filter(any -> terms.add(now.term()))
                .map(NodeId::value)
                .ifPresent(leaders::add));
    leaders.clear();
  }
}
