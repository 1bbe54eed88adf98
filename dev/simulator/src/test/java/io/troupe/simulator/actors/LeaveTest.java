package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Loss;
import io.troupe.simulator.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that end by their coordinated shutdown, without asking first (L12). */
@Steps.Given(settings = "troupe.sharding.shards = " + LeaveTest.SHARDS)
@Tag("ci")
class LeaveTest extends StoreSteps {

  static final int SHARDS = 7;
  private static final String PATIENT = "troupe.sharding.leave-waits-for-absent-nodes = on";

  /** More than a hand-over takes, and the wait for the entities of other nodes. */
  private static final Duration NO_WAIT = Duration.ofSeconds(8);

  @Override
  void prepare() {
    awaitHolders(world.nodes().size());
  }

  @Test
  @Given(nodes = 5)
  void five_nodes_become_three_but_a_plain_restart_moves_nothing() {
    Placement before = placement();
    for (int node : List.of(3, 4)) {
      world.shutDown(node);
      awaitEnd(node);
      world.node(node).restart();
    }
    world.pass(Duration.ofSeconds(10));
    assertThat(placement()).isEqualTo(before);

    world.shutDown(4);
    world.pass(NO_WAIT);
    world.shutDown(3);
    world.pass(Duration.ofMillis(1_900));
    assertThat(world.admin(3).health().orElseThrow().problems().toString())
        .contains("node n4 waits for shards to move before it stops; 0 of", "node n5 is away");
    awaitEnd(3);
    requireWrites();
    awaitHolders(3);

    world.all().forEach(ActorNode::restart);
    awaitHolders(5);
  }

  @Test
  @Given(nodes = 5, settings = PATIENT)
  void nodes_that_all_stop_neither_wait_nor_move_a_shard() {
    Placement before = placement();
    for (int node = 0; node < 5; node++) {
      world.shutDown(node);
      world.pass(Duration.ofMillis(300));
    }
    world.pass(NO_WAIT);
    assertThat(running()).isEmpty();

    world.all().forEach(ActorNode::restart);
    awaitHolders(5);
    assertThat(placement()).isEqualTo(before);
  }

  @Test
  void three_nodes_stop_one_after_the_other_without_a_wait() {
    for (int node = 2; node >= 0; node--) {
      world.shutDown(node);
      world.pass(NO_WAIT);
      assertThat(running()).hasSize(node);
    }
  }

  @Test
  void a_node_waits_while_the_other_two_voters_do_not_reach_each_other() {
    List<NodeId> others = world.nodes().subList(1, 3);
    SimulatedNetwork.Block link =
        new SimulatedNetwork.Block((from, to) -> others.contains(from) && others.contains(to));
    world.network().cut(link);
    world.pass(Duration.ofSeconds(5));

    world.shutDown(0);
    world.pass(Duration.ofSeconds(12));
    assertThat(running()).containsExactly(0, 1, 2);
    assertThat(world.admin(0).health().orElseThrow().problems().toString())
        .contains("node n2 does not reach node n3");
    requireWrites();

    world.network().mend(link);
    world.pass(NO_WAIT);
    assertThat(running()).containsExactly(1, 2);
    requireWrites();
  }

  @Test
  @Given(settings = PATIENT + ", troupe.sharding.leave-timeout = 40s")
  void nodes_that_wait_for_absent_ones_take_turns_and_stop_when_their_time_is_up() {
    world.shutDown(1);
    world.shutDown(2);
    world.pass(Duration.ofSeconds(20));
    assertThat(running()).containsExactly(0, 2);
    requireWrites();

    world.node(1).restart();
    world.pass(Duration.ofSeconds(12));
    assertThat(running()).containsExactly(0, 1);

    world.shutDown(1);
    world.pass(Duration.ofSeconds(38));
    assertThat(running()).containsExactly(0, 1);
    world.pass(NO_WAIT);
    assertThat(running()).containsExactly(0);
  }

  @Test
  @Given(nodes = 5)
  void a_node_that_has_not_met_its_peers_yet_does_not_take_them_for_stopped() {
    world.shutDown(4);
    awaitEnd(4);
    Runnable mend = world.cutOff(3);
    world.restart(3);
    world.pass(Duration.ofSeconds(1));
    world.shutDown(3);
    world.pass(Duration.ofSeconds(4));
    mend.run();
    awaitEnd(3);
    requireWrites();
  }

  @Test
  @Given(nodes = 5, settings = "troupe.sharding.moves-at-once = 1")
  void the_moves_go_on_if_one_of_the_last_three_members_dies() {
    world.shutDown(3);
    world.shutDown(4);
    world.await("no member is removed", () -> placement().members().size() == 3);
    world.node(2).crash(Loss.EVERYTHING);
    awaitEnd(3);
    awaitEnd(4);
    requireWrites();
  }

  @Test
  @Given(nodes = 8)
  void all_voters_of_the_ring_group_can_leave_together() {
    List<Integer> voters = placement().ringVoters().stream().map(world.nodes()::indexOf).toList();
    voters.forEach(node -> world.shutDown(node));
    voters.forEach(node -> awaitEnd(node));
    requireWrites();
    awaitHolders(3);
  }

  @Test
  @Given(nodes = 8)
  void a_voter_that_was_down_while_all_other_voters_left_finds_the_store() {
    returnAfterOtherVotersLeft(
        1,
        node -> {
          world.node(node).crash(Loss.EVERYTHING);
          return world.node(node)::restart;
        });
  }

  @Test
  @Given(nodes = 8, settings = "troupe.sharding.replicas = 5")
  void two_voters_that_were_cut_off_and_know_only_each_other_find_the_store() {
    returnAfterOtherVotersLeft(2, world::cutOff);
  }

  private void returnAfterOtherVotersLeft(int absent, Function<Integer, Runnable> fault) {
    List<Integer> voters = placement().ringVoters().stream().map(world.nodes()::indexOf).toList();
    List<Runnable> mends = voters.subList(0, absent).stream().map(fault).toList();
    List<Integer> leaving = voters.subList(absent, voters.size());
    leaving.forEach(node -> world.shutDown(node));
    leaving.forEach(node -> awaitEnd(node));

    mends.forEach(Runnable::run);

    for (int node : voters.subList(0, absent)) {
      world.await("a node is not ready", () -> world.admin(node).readiness().isYes());
    }
    requireWrites();
  }

  @Test
  @Given(settings = "troupe.sharding.replicas = 1")
  void a_shard_with_one_replica_moves_before_its_node_stops() {
    world.shutDown(2);
    awaitEnd(2);
    requireWrites();
  }

  @Test
  @OwnWorld
  void no_orderly_leave_takes_a_majority() {
    ActorSimulations.LEAVES.runSeeds(1, 3);
  }

  @Test
  @OwnWorld
  void a_plan_between_the_removals_of_four_nodes_takes_no_majority() {
    ActorSimulations.LEAVES.runSeeds(803546898, 1);
  }

  @Test
  @Given(nodes = 4, settings = "pekko.coordinated-shutdown.phases.service-stop.timeout = 1h")
  void no_shard_moves_to_a_node_whose_shutdown_no_longer_waits() {
    NodeId stopping = world.nodes().get(3);
    Placement before = placement();
    CoordinatedShutdown.get(world.system(3))
        .addTask(
            CoordinatedShutdown.PhaseServiceStop(), "slow", () -> new CompletableFuture<Done>());
    world.shutDown(3);
    world.pass(Duration.ofSeconds(2));

    world.admin(0).drain(world.nodes().get(2));
    world.pass(Duration.ofSeconds(10));

    assertThat(placement().moves()).isNotEmpty();
    for (int shard = 0; shard < SHARDS; shard++) {
      assertThat(placement().nodesOf(shard).contains(stopping))
          .as("shard %d is on %s", shard, stopping)
          .isEqualTo(before.nodesOf(shard).contains(stopping));
    }
  }

  /** Three nodes stay, of which one has a short fault. The others leave, and one may be dead. */
  StoreWorld leavingAtRandom(long seed, Optional<Appendable> trace) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    int size = random.nextInt(4, 8);
    List<Integer> nodes = new ArrayList<>(IntStream.range(0, size).boxed().toList());
    Collections.shuffle(nodes, random);
    List<Integer> leaving = nodes.subList(3, size);
    String settings =
        "troupe.sharding.moves-at-once = "
            + random.nextInt(1, 5)
            + "\n"
            + (random.nextBoolean() ? PATIENT : "");
    return newWorld(
        size,
        settings,
        trace,
        () -> {
          requireWrites();
          world.time().after(upTo(12_000, random).toNanos(), () -> strike(nodes.get(0), random));
          for (int node : leaving) {
            if (node == leaving.get(0) && random.nextInt(4) == 0) {
              world.node(node).crash(Loss.EVERYTHING);
            } else {
              world.shutDown(node);
            }
            world.pass(upTo(List.of(10, 3_000, 9_000).get(random.nextInt(3)), random));
          }
          world.pass(Duration.ofSeconds(20));
          leaving.forEach(node -> awaitEnd(node));
          requireWrites();
        });
  }

  private void strike(int node, Random random) {
    ActorNode<?> victim = world.all().get(node);
    long nanos = upTo(7_000, random).plusMillis(100).toNanos();
    switch (random.nextInt(3)) {
      case 0 -> victim.pause();
      case 1 -> victim.crash(Loss.EVERYTHING);
      default -> world.time().after(nanos, world.cutOff(node));
    }
    world.time().after(nanos, victim::heal);
  }

  private static Duration upTo(int millis, Random random) {
    return Duration.ofMillis(random.nextInt(millis));
  }
}
