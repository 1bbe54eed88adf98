package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Loss;
import io.troupe.simulator.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes of the number of replicas, and faults in the middle of them (L15). */
@Steps.Given(
    settings = "troupe.sharding { moves-at-once = 2, shards = " + ReplicaCountTest.SHARDS + " }")
@Tag("ci")
class ReplicaCountTest extends StoreSteps {
  static final int SHARDS = 5;

  private enum Fault {
    TWO_DIE,
    TWO_ARE_CUT_OFF,
    TWO_LOSE_THEIR_DISKS,
    RING_LEADER_DIES,
    TWO_SHUT_DOWN,
    REVERSED
  }

  @Override
  void prepare() {
    awaitHolders(world.nodes().size());
  }

  @Test
  @Given(nodes = 5)
  void five_replicas_survive_two_failures_and_are_not_lowered_meanwhile() {
    assertRefused(8, "from 1 to 7");
    assertRefused(6, "start or admit 1 more");
    change(5);
    world.all().subList(0, 2).forEach(node -> node.crash(Loss.EVERYTHING));

    assertRefused(3, "node n1 is away");
    requireWrites();

    world.all().forEach(ActorNode::restart);
    awaitHolders(5);
    change(3);
    requireWrites();
  }

  @Test
  @Given(nodes = 5)
  void two_survivors_recover_a_store_that_was_being_lowered() {
    change(5);
    CompletionStage<AdminResult<Placement>> job = begin(3);
    world.all().subList(2, 5).forEach(node -> node.crash(Loss.EVERYTHING));
    assertThat(result(job))
        .isInstanceOf(AdminResult.Unknown.class)
        .asString()
        .contains("[n3, n4, n5] are away");

    List<NodeId> survivors = world.nodes().subList(0, 2);
    running().stream()
        .map(node -> world.admin(node).recover(survivors))
        .toList()
        .forEach(it -> assertThat(result(it)).isInstanceOf(AdminResult.Done.class));
    requireWrites();

    for (ActorNode<?> lost : world.all().subList(2, 5)) {
      lost.wipe();
      lost.restart();
    }
    awaitHolders(5);
    change(3);
  }

  @Test
  @Given(settings = "troupe.sharding.replicas = 1")
  void one_replica_becomes_three_and_three_become_one() {
    for (int replicas : List.of(3, 1)) {
      change(replicas);
      requireWrites();
    }
  }

  @Test
  @OwnWorld
  void no_step_costs_a_shard_its_majority() {
    ActorSimulations.REPLICA_FAULTS.runSeeds(0, Fault.values().length);
  }

  @Test
  @OwnWorld
  void a_leader_may_die_with_a_step_that_is_appended_and_not_committed() {
    ActorSimulations.REPLICA_FAULTS.runSeeds(814545420, 1);
  }

  @Test
  @OwnWorld
  void the_first_node_may_lose_its_disk() {
    ActorSimulations.REPLICA_FAULTS.runSeeds(805019024, 1);
  }

  /** Raises and lowers the number. Consecutive seeds take the faults in turns. */
  StoreWorld interruptedAtRandom(long seed, Optional<Appendable> trace) {
    List<Fault> faults = List.of(Fault.values());
    Fault fault = faults.get(Math.floorMod(seed, faults.size()));
    Random random = new Random(new SplittableRandom(seed).nextLong());
    return newWorld(
        5 + Math.floorMod(seed / faults.size(), 3),
        "",
        trace,
        () -> {
          for (int replicas : List.of(5, 3)) {
            interrupt(replicas, fault, random);
            awaitHolders(world.all().size());
            change(replicas);
            awaitHolders(world.all().size());
            requireWrites();
          }
        });
  }

  /** Strikes in the middle of a change, checks the shards, and mends the fault. */
  private void interrupt(int replicas, Fault fault, Random random) {
    int before = placement().replicas();
    List<Integer> nodes = new ArrayList<>(running());
    Collections.shuffle(nodes, random);
    List<NodeId> two = nodes.stream().limit(2).map(world.nodes()::get).toList();
    begin(replicas);
    if (fault != Fault.TWO_LOSE_THEIR_DISKS) {
      world.pass(Duration.ofMillis(random.nextInt(200)));
    }
    switch (fault) {
      case TWO_DIE -> {
        two.forEach(node -> world.node(node).crash(Loss.EVERYTHING));
        requireNoShardIsWeakened(two);
      }
      case TWO_ARE_CUT_OFF -> {
        SimulatedNetwork.Block block =
            new SimulatedNetwork.Block((from, to) -> two.contains(from) != two.contains(to));
        world.network().cut(block);
        requireNoShardIsWeakened(two);
        world.network().mend(block);
      }
      // A shard that still has three replicas could not do without two disks.
      case TWO_LOSE_THEIR_DISKS -> loseDisks(two.subList(0, before / 2));
      case RING_LEADER_DIES -> {
        ActorNode<?> leader = world.all().get(world.leader().orElseThrow());
        leader.crash(Loss.EVERYTHING);
        requireNoShardIsWeakened(List.of(leader.id()));
        requireWrites();
      }
      case TWO_SHUT_DOWN -> {
        nodes.subList(0, 2).forEach(world::shutDown);
        nodes.subList(0, 2).forEach(node -> awaitEnd(node));
        requireNoShardIsWeakened(two);
        requireWrites();
      }
      case REVERSED -> change(before);
    }
    world.all().forEach(ActorNode::restart);
  }

  /** The nodes are soon reachable again, but their replicas do not count. */
  private void loseDisks(List<NodeId> lost) {
    lost.forEach(node -> world.node(node).crash(Loss.EVERYTHING));
    world.pass(Duration.ofMillis(100));
    for (NodeId node : lost) {
      world.node(node).wipe();
      world.node(node).restart();
    }
    requireNoShardIsWeakened(lost);
    for (NodeId node : lost) {
      assertThat(result(world.admin(0).replace(node))).isInstanceOf(AdminResult.Done.class);
    }
  }

  /**
   * L15: a shard gives up no sound voter while it keeps a failed one. Steps that were under way at
   * the moment of the fault have some time to arrive, and may be committed by the next leader.
   */
  private void requireNoShardIsWeakened(List<NodeId> failed) {
    world.pass(Duration.ofMillis(20));
    List<Long> before = soundVoters(failed);
    for (int shard = 0; shard < SHARDS; shard++) {
      GroupId group = new GroupId("shard-" + shard);
      long underWay = soundVoters(world.newestMembers(group).orElseThrow(), failed);
      before.set(shard, Math.min(before.get(shard), underWay));
    }
    for (int second = 0; second < 8; second++) {
      world.pass(Duration.ofSeconds(1));
      List<Long> now = soundVoters(failed);
      for (int shard = 0; shard < SHARDS; shard++) {
        assertThat(now.get(shard))
            .as("L15: voters of shard %d beside %s, in %s", shard, failed, placement())
            .isGreaterThanOrEqualTo(Math.min(3, before.get(shard)));
      }
    }
  }

  /** Counts for each shard, by the longest log on a sound node. */
  private List<Long> soundVoters(List<NodeId> failed) {
    List<Long> counts = new ArrayList<>();
    for (int shard = 0; shard < SHARDS; shard++) {
      List<GroupStatus> replicas = new ArrayList<>();
      for (int node : running()) {
        if (!failed.contains(world.nodes().get(node))) {
          world.shardsAt(node).get(shard).group().status().thenAccept(replicas::add);
        }
      }
      world.runAll();
      Members members =
          Collections.max(replicas, Comparator.comparingLong(GroupStatus::lastIndex)).members();
      counts.add(soundVoters(members, failed));
    }
    return counts;
  }

  private static long soundVoters(Members members, List<NodeId> failed) {
    long voters = members.voters().stream().filter(node -> !failed.contains(node)).count();
    long next = members.next().stream().filter(node -> !failed.contains(node)).count();
    return members.stage() == Members.Stage.JOINT ? Math.min(voters, next) : voters;
  }

  private CompletionStage<AdminResult<Placement>> ask(int replicas) {
    return world.admin(running().get(0)).setReplicas(replicas, progress -> {});
  }

  /** Returns when the ring group has decided. */
  private CompletionStage<AdminResult<Placement>> begin(int replicas) {
    CompletableFuture<AdminResult<Placement>> job = ask(replicas).toCompletableFuture();
    world.await(() -> placement().replicas() == replicas, () -> "no change: " + job.getNow(null));
    return job;
  }

  private void change(int replicas) {
    assertThat(result(ask(replicas))).isInstanceOf(AdminResult.Done.class);
    assertThat(placement().table().replicas()).allMatch(row -> row.size() == replicas);
  }

  private void assertRefused(int replicas, String reason) {
    assertThat(result(ask(replicas)))
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains(reason);
  }

  private <T> T result(CompletionStage<T> job) {
    CompletableFuture<T> result = job.toCompletableFuture();
    world.await(result::isDone, () -> "a job does not end: " + placement());
    return result.join();
  }
}
