package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.Loss;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leaders of shards while the nodes differ in their entity types. */
class LateTypesTest {
  private static final String SHARDS = "troupe.sharding.shards = 7\n";

  @Test
  void a_restarted_node_gets_its_shards_when_it_has_started_all_types() {
    run(3, "", LateTypesTest::startLate);
  }

  @Test
  @Tag("ci")
  void a_restarted_node_also_waits_among_nodes_that_do_not_say_what_they_use() {
    run(3, "troupe.compatibility.max-level = 3", LateTypesTest::startLate);
  }

  private static void startLate(StoreWorld world) {
    Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2);
    restart(world, 1);
    late.keepSendingFrom(0);
    world.pass(ofSeconds(15));
    late.startTypeOn(1);

    world.await("the leaders are not spread", () -> world.areLeadersSpread(0));
    assertThat(late.longestWait()).isLessThan(ofSeconds(1));
  }

  @Test
  @Tag("ci")
  void a_node_that_shuts_down_hands_over_to_the_node_that_has_the_type() {
    run(
        3,
        "",
        world -> {
          Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2);
          restart(world, 1);
          late.keepSendingFrom(0);
          world.pass(ofSeconds(5));
          List<String> leaders = recordLeaders(world, 0);

          world.shutDown(2);
          world.pass(ofSeconds(5));

          assertThat(leaders).containsOnly("n1");
          assertThat(late.longestWait()).isLessThan(ofSeconds(1));
        });
  }

  @Test
  void the_winner_of_an_election_that_lacks_a_type_passes_the_shard_on() {
    run(
        3,
        "",
        world -> {
          Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2);
          restart(world, 0);
          world.pass(ofSeconds(5));
          List<String> leaders = recordLeaders(world, 2);

          world.all().get(1).crash(Loss.NOTHING);
          world.pass(ofSeconds(3));
          late.keepSendingFrom(2);
          world.pass(ofSeconds(2));

          assertThat(leaders).contains("n1");
          assertThat(late.longestWait()).isLessThan(ofSeconds(1));
        });
  }

  @Test
  @Tag("ci")
  void an_added_type_is_served_by_its_first_node_although_that_lacks_a_removed_worker() {
    run(
        3,
        "",
        world -> {
          startWorkers(world, 0, 16, new HashSet<>());
          startWorkers(world, 1, 16, new HashSet<>());
          world.pass(ofSeconds(8));

          Callers added = new Callers(world, "Added").startTypeOn(2).keepSendingFrom(2);
          world.pass(ofSeconds(8));
          List<String> leaders = recordLeaders(world, 0);
          world.pass(ofSeconds(20));

          assertThat(added.longestWait()).isLessThan(ofSeconds(5));
          assertThat(leaders).isEmpty();
        });
  }

  @Test
  @Tag("ci")
  void added_workers_run_on_their_first_node_and_move_only_their_own_shards() {
    run(
        3,
        "",
        world -> {
          Set<Integer> started = new HashSet<>();
          List<String> leaders = recordLeaders(world, 0);

          startWorkers(world, 2, 3, started);
          world.pass(ofSeconds(8));

          assertThat(started).hasSize(3);
          assertThat(leaders).containsOnly("n3").hasSizeLessThanOrEqualTo(3);
        });
  }

  @Test
  @Tag("ci")
  void a_removed_type_holds_shards_back_only_while_it_gets_messages() {
    run(
        3,
        "",
        world -> {
          Callers removed = new Callers(world, "Removed").startTypeOn(0, 1, 2);
          restart(world, 1);
          removed.keepSendingFrom(0);
          world.pass(ofSeconds(40));
          assertThat(removed.longestWait()).isLessThan(ofSeconds(1));

          removed.stopSending();
          world.await("the leaders are not spread", () -> world.areLeadersSpread(0));

          removed.keepSendingFrom(0);
          world.pass(ofSeconds(8));
          assertThat(removed.longestWait()).isLessThan(ofSeconds(5));
        });
  }

  @Test
  @Tag("ci")
  void leaders_rest_and_health_names_the_types_if_no_node_has_all_that_get_messages() {
    run(
        3,
        "",
        world -> {
          new Callers(world, "Removed").startTypeOn(0, 1).keepSendingFrom(0);
          new Callers(world, "Added").startTypeOn(2).keepSendingFrom(2);
          world.pass(ofSeconds(8));
          List<String> leaders = recordLeaders(world, 0);

          world.pass(ofSeconds(40));

          assertThat(leaders).isEmpty();
          assertThat(world.problemsAt(0))
              .anyMatch(it -> it.matches(".*has not started the entity types .(Added|Removed).*"));
        });
  }

  @Test
  @Tag("ci")
  void a_node_that_still_leads_while_it_shuts_down_is_not_told_to_start_its_types() {
    run(
        3,
        "troupe.sharding { replicas = 1, leave-timeout = 0 }\n"
            + "pekko.coordinated-shutdown.phases.cluster-leave.timeout = 1h",
        world -> {
          new Callers(world, "Late").startTypeOn(0, 1, 2).keepSendingFrom(0);
          CoordinatedShutdown shutdown = CoordinatedShutdown.get(world.life(2).system());
          shutdown.addTask(
              CoordinatedShutdown.PhaseClusterLeave(), "slow", () -> new CompletableFuture<Done>());

          shutdown.runAll(CoordinatedShutdown.jvmExitReason());
          world.pass(ofSeconds(20));

          assertThat(world.problemsAt(2)).noneMatch(it -> it.contains("has not started"));
        });
  }

  @Test
  @Tag("ci")
  void a_shard_does_not_move_to_nodes_that_are_all_still_starting_their_types() {
    run(
        4,
        "troupe.sharding.replicas = 1",
        world -> {
          Callers late = new Callers(world, "Late").startTypeOn(0, 1, 2, 3);
          ShardingAdmin admin = ShardingAdmin.get(world.life(0).system());
          NodeId fourth = world.nodes().get(3);
          admin.drain(fourth);
          world.pass(ofSeconds(10));
          restart(world, 3);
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
        });
  }

  @Test
  @Tag("ci")
  void a_drained_node_gives_up_its_shards_although_it_alone_has_a_busy_type() {
    run(
        3,
        "troupe.sharding.replicas = 1",
        world -> {
          new Callers(world, "Removed").startTypeOn(0).keepSendingFrom(0);
          NodeId first = world.nodes().get(0);

          ShardingAdmin.get(world.life(0).system()).drain(first);

          world.await(
              "the node keeps a shard",
              () -> world.shardsAt(1).stream().noneMatch(it -> it.nodes().contains(first)));
        });
  }

  private static void startWorkers(StoreWorld world, int node, int workers, Set<Integer> started) {
    ReplicatedDaemonProcess.get(world.life(node).system())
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
  private static void restart(StoreWorld world, int node) {
    world.all().get(node).crash(Loss.NOTHING);
    world.pass(ofSeconds(3));
    world.all().get(node).restart();
  }

  /** Returns a list that gets each new leader of a shard from now on. */
  private static List<String> recordLeaders(StoreWorld world, int node) {
    List<String> leaders = new ArrayList<>();
    for (Shard shard : world.shardsAt(node)) {
      shard.group().watchLeader(now -> now.leader().map(NodeId::value).ifPresent(leaders::add));
    }
    leaders.clear();
    return leaders;
  }

  private static void run(int nodes, String settings, Consumer<StoreWorld> test) {
    new StoreWorld(nodes, "ring", SHARDS + settings, entity -> Behaviors.ignore(), test).run();
  }
}
