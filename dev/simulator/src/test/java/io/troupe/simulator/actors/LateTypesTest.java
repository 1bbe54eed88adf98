package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leaders of shards while the nodes differ in their entity types. */
@Steps.Given(settings = "troupe.sharding.shards = 7")
@Tag("ci")
class LateTypesTest extends StoreSteps {

  @Test
  void a_restarted_node_gets_its_shards_when_it_has_started_all_types() {
    Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2);
    restart(1);
    late.keepSendingFrom(0);
    world.pass(ofSeconds(15));
    late.startTypeOn(1);

    world.awaitSpreadLeaders(0);
    assertThat(late.longestWait()).isLessThan(ofSeconds(1));
  }

  @Test
  @Tag("full")
  void a_node_that_shuts_down_hands_over_to_the_node_that_has_the_type() {
    Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2);
    restart(1);
    late.keepSendingFrom(0);
    world.pass(ofSeconds(5));
    List<String> leaders = recordLeaders(0);

    world.shutDown(2);
    world.pass(ofSeconds(5));

    assertThat(leaders).containsOnly("n1");
    assertThat(late.longestWait()).isLessThan(ofSeconds(1));
  }

  @Test
  void the_winner_of_an_election_that_lacks_a_type_passes_the_shard_on() {
    Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2);
    restart(0);
    world.pass(ofSeconds(5));
    List<String> leaders = recordLeaders(2);

    world.kill(1);
    world.pass(ofSeconds(3));
    late.keepSendingFrom(2);
    world.pass(ofSeconds(2));

    assertThat(leaders).contains("n1");
    assertThat(late.longestWait()).isLessThan(ofSeconds(1));
  }

  @Test
  @Tag("full")
  void an_added_type_is_served_by_its_first_node_although_that_lacks_a_removed_worker() {
    startWorkers(0, 16, new HashSet<>());
    startWorkers(1, 16, new HashSet<>());
    world.pass(ofSeconds(8));

    Callers added = new Callers(world, "Added").startTypeOn(2).keepSendingFrom(2);
    world.pass(ofSeconds(8));
    List<String> leaders = recordLeaders(0);
    world.pass(ofSeconds(20));

    assertThat(added.longestWait()).isLessThan(ofSeconds(5));
    assertThat(leaders).isEmpty();
  }

  @Test
  @Tag("full")
  void added_workers_run_on_their_first_node_and_move_only_their_own_shards() {
    Set<Integer> started = new HashSet<>();
    List<String> leaders = recordLeaders(0);

    startWorkers(2, 3, started);
    world.pass(ofSeconds(8));

    assertThat(started).hasSize(3);
    assertThat(leaders).containsOnly("n3").hasSizeLessThanOrEqualTo(3);
  }

  @Test
  @Tag("full")
  void a_removed_type_holds_shards_back_only_while_it_gets_messages() {
    Callers removed = new Callers(world, "Removed").startTypeOn(0, 1, 2);
    restart(1);
    removed.keepSendingFrom(0);
    world.pass(ofSeconds(40));
    assertThat(removed.longestWait()).isLessThan(ofSeconds(1));

    removed.stopSending();
    world.awaitSpreadLeaders(0);

    removed.keepSendingFrom(0);
    world.pass(ofSeconds(8));
    assertThat(removed.longestWait()).isLessThan(ofSeconds(5));
  }

  @Test
  @Tag("full")
  void leaders_rest_and_health_names_the_types_if_no_node_has_all_that_get_messages() {
    new Callers(world, "Removed").startTypeOn(0, 1).keepSendingFrom(0);
    new Callers(world, "Added").startTypeOn(2).keepSendingFrom(2);
    world.pass(ofSeconds(8));
    List<String> leaders = recordLeaders(0);

    world.pass(ofSeconds(40));

    assertThat(leaders).isEmpty();
    assertThat(world.problemsAt(0))
        .anyMatch(it -> it.matches(".*has not started the entity types .(Added|Removed).*"));
  }

  @Test
  @Tag("full")
  @Given(
      settings =
          "troupe.sharding { replicas = 1, leave-timeout = 0 }\n"
              + "pekko.coordinated-shutdown.phases.cluster-leave.timeout = 1h")
  void a_node_that_still_leads_while_it_shuts_down_is_not_told_to_start_its_types() {
    new Callers(world, "Late").startTypeOn(0, 1, 2).keepSendingFrom(0);
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(world.system(2));
    shutdown.addTask(
        CoordinatedShutdown.PhaseClusterLeave(), "slow", () -> new CompletableFuture<Done>());

    shutdown.runAll(CoordinatedShutdown.jvmExitReason());
    world.pass(ofSeconds(20));

    assertThat(world.problemsAt(2)).noneMatch(it -> it.contains("has not started"));
  }

  @Test
  @Tag("full")
  @Given(nodes = 4, settings = "troupe.sharding.replicas = 1")
  void a_shard_does_not_move_to_nodes_that_are_all_still_starting_their_types() {
    Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2, 3);
    ShardingAdmin admin = world.admin(0);
    NodeId fourth = world.nodes().get(3);
    admin.drain(fourth);
    world.pass(ofSeconds(10));
    restart(3);
    late.keepSendingFrom(0);
    admin.admit(fourth);
    world.pass(ofSeconds(45));
    assertThat(late.longestWait()).isLessThan(ofSeconds(2));
    assertThat(world.problemsAt(0)).anyMatch(it -> it.contains("[n4] lack entity types"));
    late.startTypeOn(3);

    world.await(
        "the node gets no shard",
        () -> world.shardsAt(0).stream().anyMatch(it -> it.nodes().contains(fourth)));
    assertThat(late.longestWait()).isLessThan(ofSeconds(2));
  }

  @Test
  @Tag("full")
  @Given(settings = "troupe.sharding.replicas = 1")
  void a_drained_node_gives_up_its_shards_although_it_alone_has_a_busy_type() {
    new Callers(world, "Removed").startTypeOn(0).keepSendingFrom(0);
    NodeId first = world.nodes().get(0);

    world.admin(0).drain(first);

    world.await(
        "the node keeps a shard",
        () -> world.shardsAt(1).stream().noneMatch(it -> it.nodes().contains(first)));
  }

  private void startWorkers(int node, int workers, Set<Integer> started) {
    ReplicatedDaemonProcess.get(world.system(node))
        .init(
            String.class,
            "workers",
            workers,
            number -> {
              started.add(number);
              return Behaviors.empty(); // one that ignores its stop would add 4 s to a hand-over
            });
  }

  /** The node comes back without the types that the test has started. */
  private void restart(int node) {
    world.restartAfter(node, ofSeconds(3));
  }

  /** Returns a list that gets each new leader of a shard from now on. */
  private List<String> recordLeaders(int node) {
    List<String> leaders = new ArrayList<>();
    for (Shard shard : world.shardsAt(node)) {
      shard.group().watchLeader(now -> now.leader().map(NodeId::value).ifPresent(leaders::add));
    }
    leaders.clear();
    return leaders;
  }
}
