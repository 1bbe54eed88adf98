package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.StoreSteps.admin;
import static io.troupe.simulator.actors.StoreSteps.awaitEnd;
import static io.troupe.simulator.actors.StoreSteps.placement;
import static io.troupe.simulator.actors.StoreSteps.requireWrites;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** One or two nodes have joined a sole founder, and go away again. */
class SecondNodeTest {
  @Test
  void the_founder_goes_on_after_an_orderly_leave_and_the_node_can_join_again() {
    run(
        "",
        world -> {
          leave(world, 1);
          requireWrites(world);
          awaitHolders(world, 1);

          world.all().get(0).crash(Loss.NOTHING);
          world.all().get(0).restart();
          world.pass(Duration.ofSeconds(5));
          requireWrites(world);

          world.all().get(1).restart();
          awaitHolders(world, 2);
          requireWrites(world);
        });
  }

  @Test
  void health_names_the_way_out_after_a_kill_and_that_way_leads_out() {
    run(
        "",
        world -> {
          world.all().forEach(node -> node.crash(Loss.NOTHING));
          world.all().get(0).restart();
          world.pass(Duration.ofSeconds(5));
          assertThat(world.problemsAt(0).toString())
              .contains("to go back to one node, start n2 with its data directory, and stop it");

          world.all().get(1).restart();
          awaitHolders(world, 2);
          leave(world, 1);
          requireWrites(world);
        });
  }

  @Test
  void no_shard_moves_if_both_nodes_stop_or_the_founder_does() {
    run(
        "",
        world -> {
          Placement before = placement(world);
          world.shutDown(1);
          world.pass(Duration.ofSeconds(1));
          leave(world, 0);
          awaitEnd(world, 1);
          world.all().forEach(ActorNode::restart);
          awaitHolders(world, 2);

          leave(world, 0);

          assertThat(placement(world).table()).isEqualTo(before.table());
        });
  }

  @Test
  void the_node_keeps_its_replicas_if_two_are_wanted_or_the_founder_may_be_of_an_earlier_release() {
    for (String why :
        List.of("troupe.sharding.replicas = 2", "troupe.compatibility.max-level = 4")) {
      run(
          why,
          world -> {
            leave(world, 1);
            assertThat(placement(world).members()).hasSize(2);
            assertThat(world.problemsAt(0).toString()).doesNotContain("to go back to one node");
          });
    }
  }

  @Test
  void after_two_nodes_have_joined_health_names_the_way_back_to_one_node() {
    run(
        3,
        "",
        world -> {
          restartAlone(world);
          assertThat(world.problemsAt(0).toString())
              .contains("[n2, n3] have joined", "`troupe replicas 1 --yes`, and drain them");

          world.all().subList(1, 3).forEach(ActorNode::restart);
          world.pass(Duration.ofSeconds(10));
          assertThat(world.problemsAt(0).toString()).doesNotContain("have joined");
          requireDone(world, admin(world, 0).setReplicas(1, progress -> {}));
          world.nodes().subList(1, 3).forEach(it -> requireDone(world, admin(world, 0).drain(it)));
          awaitHolders(world, 1);

          restartAlone(world);
          requireWrites(world);
        });
  }

  @Test
  void after_two_nodes_are_gone_for_good_health_names_the_recovery() {
    run(
        3,
        "",
        world -> {
          restartAlone(world);
          assertThat(world.problemsAt(0).toString()).contains("are gone, run `troupe recover`");

          requireDone(world, admin(world, 0).recover(world.nodes().subList(0, 1)));

          restartAlone(world);
          requireWrites(world);
          assertThat(world.problemsAt(0).toString()).doesNotContain("have joined");
        });
  }

  private static void restartAlone(StoreWorld world) {
    StoreSteps.running(world).forEach(node -> world.all().get(node).crash(Loss.NOTHING));
    world.all().get(0).restart();
    world.pass(Duration.ofSeconds(12));
  }

  private static <T> void requireDone(StoreWorld world, CompletionStage<AdminResult<T>> job) {
    assertThat(world.get(job)).isInstanceOf(AdminResult.Done.class);
  }

  private static void leave(StoreWorld world, int node) {
    world.shutDown(node);
    awaitEnd(world, node);
    world.pass(Duration.ofSeconds(3));
  }

  private static void awaitHolders(StoreWorld world, int count) {
    world.pass(Duration.ofSeconds(3));
    world.await(
        () -> {
          Placement now = placement(world);
          return now.ringVoters().size() == count
              && now.table().replicas().stream().allMatch(row -> row.size() == count);
        },
        () -> "the shards have not arrived: " + placement(world));
  }

  private static void run(String settings, Consumer<StoreWorld> test) {
    run(2, settings, test);
  }

  private static void run(int nodes, String settings, Consumer<StoreWorld> test) {
    new StoreWorld(
            nodes,
            "ring",
            "troupe.sharding.founding-nodes = [n1]\n" + settings,
            entity -> Behaviors.empty(),
            world -> {
              awaitHolders(world, nodes);
              test.accept(world);
            })
        .run();
  }
}
