package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Loss;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One or two nodes have joined a sole founder, and go away again. */
@Steps.Given(nodes = 2, settings = "troupe.sharding.founding-nodes = [n1]")
@Tag("ci")
class SecondNodeTest extends StoreSteps {
  @Override
  void prepare() {
    awaitReplicas(world.nodes().size());
  }

  @Test
  void the_founder_goes_on_after_an_orderly_leave_and_the_node_can_join_again() {
    leave(1);
    requireWrites();
    awaitReplicas(1);

    world.restart(0);
    world.pass(Duration.ofSeconds(5));
    requireWrites();

    world.node(1).restart();
    awaitReplicas(2);
    requireWrites();
  }

  @Test
  void health_names_the_way_out_after_a_kill_and_that_way_leads_out() {
    world.all().forEach(node -> node.crash(Loss.NOTHING));
    world.node(0).restart();
    world.pass(Duration.ofSeconds(5));
    assertThat(world.problemsAt(0).toString())
        .contains("to go back to one node, start n2 with its data directory, and stop it");

    world.node(1).restart();
    awaitReplicas(2);
    leave(1);
    requireWrites();
  }

  @Test
  void no_shard_moves_if_both_nodes_stop_or_the_founder_does() {
    Placement before = placement();
    world.shutDown(1);
    world.pass(Duration.ofSeconds(1));
    leave(0);
    awaitEnd(1);
    world.all().forEach(ActorNode::restart);
    awaitReplicas(2);

    leave(0);

    assertThat(placement().table()).isEqualTo(before.table());
  }

  @Test
  @OwnWorld
  void the_node_keeps_its_replicas_if_two_are_wanted() {
    run(
        2,
        "troupe.sharding.replicas = 2",
        () -> {
          leave(1);
          assertThat(placement().members()).hasSize(2);
          assertThat(world.problemsAt(0).toString()).doesNotContain("to go back to one node");
        });
  }

  @Test
  @Given(nodes = 3)
  void after_two_nodes_have_joined_health_names_the_way_back_to_one_node() {
    restartAlone();
    assertThat(world.problemsAt(0).toString())
        .contains("[n2, n3] have joined", "`troupe replicas 1 --yes`, and drain them");

    world.all().subList(1, 3).forEach(ActorNode::restart);
    world.pass(Duration.ofSeconds(10));
    assertThat(world.problemsAt(0).toString()).doesNotContain("have joined");
    requireDone(world.admin(0).setReplicas(1, progress -> {}));
    world.nodes().subList(1, 3).forEach(it -> requireDone(world.admin(0).drain(it)));
    awaitReplicas(1);

    restartAlone();
    requireWrites();
  }

  @Test
  @Given(nodes = 3)
  void after_two_nodes_are_gone_for_good_health_names_the_recovery() {
    restartAlone();
    assertThat(world.problemsAt(0).toString()).contains("are gone, run `troupe recover`");

    requireDone(world.admin(0).recover(world.nodes().subList(0, 1)));

    restartAlone();
    requireWrites();
    assertThat(world.problemsAt(0).toString()).doesNotContain("have joined");
  }

  private void restartAlone() {
    running().forEach(node -> world.kill(node));
    world.node(0).restart();
    world.pass(Duration.ofSeconds(12));
  }

  private void leave(int node) {
    world.shutDown(node);
    awaitEnd(node);
    world.pass(Duration.ofSeconds(3));
  }

  private void awaitReplicas(int count) {
    world.pass(Duration.ofSeconds(3));
    world.await(
        () -> {
          Placement now = placement();
          return now.ringVoters().size() == count
              && now.table().replicas().stream().allMatch(row -> row.size() == count);
        },
        () -> "the shards have not arrived: " + placement());
  }
}
