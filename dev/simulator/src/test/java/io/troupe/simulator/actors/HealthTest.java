package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.spi.NodeHealth;
import io.troupe.sharding.spi.StorePresence;
import io.troupe.simulator.SimulatedNetwork;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers of a store of real actors about its health, and its recovery. */
@Tag("ci")
class HealthTest extends StoreSteps {
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final NodeId N3 = new NodeId("n3");
  private static final NodeId N4 = new NodeId("n4");
  private static final Duration A_WHILE = Duration.ofSeconds(8);

  @Test
  void a_wiped_node_is_named_and_keeps_the_others_from_stopping_until_it_is_replaced() {
    loseDisk(2);
    world.pass(A_WHILE);

    assertThat(health(0).problems()).anyMatch(it -> it.contains("troupe nodes replace n3"));
    assertThat(canStop(N2).reasons()).anyMatch(it -> it.contains("troupe nodes replace n3"));
    assertThat(world.admin(2).readiness().isYes()).isFalse();
    assertThat(world.admin(2).liveness().isYes()).isTrue();
    assertThat(StorePresence.nodes(world.system(0)))
        .map(NodeHealth::notCounting)
        .containsExactly(0, 0, 3);

    requireDone(world.admin(0).replace(N3));
    world.pass(A_WHILE);
    assertThat(health(0).problems()).isEmpty();
    assertThat(world.admin(2).readiness().isYes()).isTrue();
    assertThat(canStop(N2).isYes()).isTrue();
  }

  @Test
  @Given(nodes = 2)
  void two_of_three_founders_are_alive_and_not_ready() {
    assertThat(world.admin(0).readiness().reasons().toString()).contains("not bootstrapped");
    assertThat(world.admin(0).liveness().isYes()).isTrue();
    assertThat(canStop(N1).isYes()).isFalse();
  }

  @Test
  void after_a_restart_the_next_node_waits_until_artery_reaches_the_last() {
    assertThat(canStop(N3).isYes()).isTrue();
    assertThat(canStop(N2).reasons().toString()).contains("n3 was told just now");
    crash(2);
    world.lose(HealthTest::isAboutHealth);
    world.node(2).restart();
    world.pass(Duration.ofSeconds(4));

    assertThat(health(0).away()).isEmpty();
    assertThat(world.admin(2).readiness().reasons().toString()).contains("do not reach");
    assertThat(canStop(N2).isYes()).isFalse();

    world.lose(parcel -> false);
    world.await("n3 is not ready", () -> world.admin(2).readiness().isYes());
    assertThat(canStop(N2).isYes()).isTrue();
  }

  @Test
  void a_restarted_node_that_gets_reports_is_not_ready_before_an_echo_through_artery() {
    crash(2);
    world.lose(parcel -> parcel.kind().equals("Note"));
    world.node(2).restart();
    world.pass(A_WHILE);

    assertThat(world.admin(2).readiness().reasons())
        .containsExactly("the nodes [n1, n2] do not reach node n3 yet");

    world.lose(parcel -> false);
    world.await("n3 is not ready", () -> world.admin(2).readiness().isYes());
  }

  @Test
  void a_cut_link_is_named_on_all_nodes_until_it_is_mended() {
    SimulatedNetwork.Block link =
        new SimulatedNetwork.Block((from, to) -> !from.equals(N3) && !to.equals(N3));
    world.network().cut(link);
    world.pass(A_WHILE.multipliedBy(2));
    for (int node = 0; node < 3; node++) {
      assertThat(health(node).problems())
          .anyMatch(it -> it.startsWith("the link between node n1 and [n2] is cut"))
          .noneMatch(it -> it.contains("recover") || it.contains("start"));
    }

    world.network().mend(link);
    world.pass(A_WHILE.multipliedBy(2));
    for (int node = 0; node < 3; node++) {
      assertThat(health(node).problems()).isEmpty();
    }
  }

  @Test
  @Given(settings = "troupe.sharding.shards = 3")
  void a_node_whose_shutdown_takes_long_is_not_ready_and_gets_no_shard_back() {
    ActorSystem<?> system = world.system(2);
    assertThat(world.get(world.admin(0).status()).leaders()).containsValue(N3);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            "slow",
            () -> new CompletableFuture<Done>());
    CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason());
    world.runAll();
    world.pass(Duration.ofMillis(4_500));

    assertThat(world.admin(2).readiness().reasons()).containsExactly("node n3 is stopping");
    assertThat(world.get(world.admin(0).status()).leaders()).hasSize(3).doesNotContainValue(N3);
  }

  @Test
  void an_idle_node_asks_each_other_once_in_five_seconds() {
    int[] messages = new int[1];
    world.lose(parcel -> isAboutHealth(parcel) && ++messages[0] < 0);
    world.pass(Duration.ofSeconds(20));

    assertThat(messages[0]).isBetween(1, 3 * 2 * 2 * 4);
  }

  @Test
  void after_a_recovery_the_shards_are_served_and_lack_replicas() {
    crash(1, 2);
    assertThat(health(0).unavailable()).hasSize(2);
    assertThat(world.admin(0).readiness().isYes()).isFalse();

    requireDone(world.admin(0).recover(List.of(N1)));
    world.pass(Duration.ofSeconds(2));

    assertThat(health(0).unavailable()).isEmpty();
    assertThat(health(0).degraded()).hasSize(2);
    assertThat(health(0).canMove()).isTrue();
    assertThat(world.admin(0).readiness().isYes()).isTrue();
    assertThat(canStop(N1).isYes()).isFalse();
  }

  @Test
  void a_node_that_has_lost_its_disk_is_not_taken_for_a_survivor() {
    loseDisk(2);
    world.pass(A_WHILE);
    crash(1);

    requireRefused(world.admin(0).recover(List.of(N1, N3)), "[n3] have lost their disks");

    crash(2);
    requireDone(world.admin(0).recover(List.of(N1)));
  }

  @Test
  @Given(nodes = 5)
  void two_survivors_with_different_lists_do_not_both_continue_a_group() {
    crash(2, 3, 4);
    var first = world.admin(0).recover(List.of(N1, N2));
    var second = world.admin(1).recover(List.of(N2, N1));

    assertThat(List.of(world.get(first), world.get(second)))
        .filteredOn(AdminResult.Refused.class::isInstance)
        .isNotEmpty()
        .allMatch(it -> it.toString().contains("the same list"));
    first = world.admin(0).recover(List.of(N1, N2));
    second = world.admin(1).recover(List.of(N1, N2));
    assertThat(List.of(world.get(first), world.get(second)))
        .allMatch(AdminResult.Done.class::isInstance);
  }

  @Test
  void a_replica_from_before_a_recovery_is_not_continued_while_the_recovered_group_is_silent() {
    crash(0, 2);
    requireDone(world.admin(1).recover(List.of(N2)));
    world.pass(Duration.ofMinutes(10)); // n2 shows its list so long
    world.node(0).restart();
    world.pass(A_WHILE);

    world.lose(parcel -> !isAboutHealth(parcel));
    var duringSilence = world.admin(0).recover(List.of(N1, N2));
    world.pass(Duration.ofSeconds(40));
    world.lose(parcel -> false);
    world.pass(A_WHILE);

    assertThat(world.get(world.store(0).ring().client().replica().group().status()).term())
        .isLessThan(RaftReplica.TERMS_OF_LOST_MEMBERS);
    requireRefused(duringSilence, "n2 has continued it");
    assertThat(world.get(world.admin(0).recover(List.of(N1, N2))))
        .isInstanceOfSatisfying(
            AdminResult.Done.class, done -> assertThat((List<?>) done.value()).hasSize(3));
  }

  @Test
  @Given(nodes = 4)
  void a_node_that_knew_a_newer_placement_follows_the_recovered_ring() {
    Runnable mend = world.cutOff(0);
    world.pass(A_WHILE);
    world.get(world.store(3).ring().client().drain(N4));
    world.pass(Duration.ofSeconds(2));
    assertThat(world.store(3).ring().placement().orElseThrow().drained()).containsExactly(N4);
    crash(1, 2);
    mend.run();
    world.pass(A_WHILE);

    world.admin(0).recover(List.of(N1, N4));
    world.pass(A_WHILE);

    assertThat(world.store(3).ring().placement().orElseThrow().drained()).isEmpty();
  }

  private static boolean isAboutHealth(Parcel parcel) {
    return Set.of("Question", "Answer", "Release").contains(parcel.kind());
  }

  private void crash(int... nodes) {
    Arrays.stream(nodes).forEach(node -> world.kill(node));
    world.pass(Duration.ofSeconds(3));
  }

  private Health health(int node) {
    return world.admin(node).health().orElseThrow();
  }

  private HealthAnswer canStop(NodeId node) {
    return world.get(world.admin(0).canStop(node));
  }

  @Test
  void a_lost_disk_is_filled_without_an_operator_and_the_next_loss_of_that_node_is_critical() {
    loseDisk(0);
    world.pass(Duration.ofSeconds(55));
    assertThat(codes(1)).containsExactly("disk-lost");
    world.pass(Duration.ofSeconds(20));
    assertThat(codes(1)).isEmpty();
    assertThat(canStop(N2).isYes()).isTrue();

    loseDisk(0);
    world.pass(Duration.ofSeconds(75));
    assertThat(codes(1)).containsExactly("disk-not-replaced");
    assertThat(health(1).problems().get(0)).contains("within a day", "troupe nodes replace n1");
    assertThat(health(1).findings().get(0).severity()).isEqualTo(Finding.Severity.CRITICAL);
  }

  @Test
  @Given(settings = "troupe.sharding.replace-lost-disk-after = 5s")
  void all_machines_are_replaced_in_turn_and_twice() {
    replaceMachines(0, 1, 2, 0, 1, 2);
  }

  @Test
  @Tag("soak")
  @Given(nodes = 5, settings = "troupe.sharding { shards = 5, replace-lost-disk-after = 5s }")
  void five_machines_are_replaced_in_turn() {
    awaitHolders(5);
    replaceMachines(4, 3, 2, 1, 0);
  }

  @Test
  @Given(settings = "troupe.sharding.replace-lost-disk-after = 5s")
  void a_machine_is_replaced_although_the_clock_has_gone_back_since_the_last_one() {
    IntStream.range(0, 3).forEach(node -> world.setTimeOfDayError(node, Duration.ofHours(1)));
    replaceMachines(0);
    IntStream.range(0, 3).forEach(node -> world.setTimeOfDayError(node, Duration.ofMinutes(1)));
    replaceMachines(1);
  }

  @Test
  @Given(settings = "troupe.sharding.replace-lost-disk-after = 5s")
  void a_new_disk_that_starts_before_the_last_start_on_the_old_one_needs_a_later_restart() {
    world.setTimeOfDayError(2, Duration.ofSeconds(20));
    world.restart(2);
    awaitHolders(3);
    world.setTimeOfDayError(2, Duration.ZERO);

    List<String> warnings =
        Warnings.of(
            "io.troupe.actors.internal.transport",
            soFar -> {
              loseDisk(2);
              world.pass(Duration.ofSeconds(30));
            });

    assertThat(warnings)
        .as("one of each other node")
        .hasSize(2)
        .allSatisfy(it -> assertThat(it).contains("node n3", "Check its clock, and restart it"));
    assertThat(world.admin(2).readiness().isYes()).isFalse();
    world.restart(2);
    world.await(() -> world.admin(2).readiness().isYes(), () -> "n3 is not ready");
  }

  @Test
  @Given(settings = "troupe.sharding.replace-lost-disk-after = off")
  void a_lost_disk_is_critical_if_the_store_may_not_fill_it() {
    loseDisk(2);
    world.pass(Duration.ofSeconds(75));

    assertThat(codes(0)).containsExactly("disk-not-replaced");
    assertThat(health(0).problems().get(0)).contains("replace-lost-disk-after is off");
  }

  /** Gives each node an empty disk as soon as the node before is ready. */
  private void replaceMachines(int... nodes) {
    ReplicatedStateStore before = StateWriter.storeAt(NodeProcess.of(world.all().get(0)));
    String id = "before-" + world.time().nowNanos();
    world.get(before.upsertObject(id, 1, "kept", ""));
    for (int node : nodes) {
      loseDisk(node);
      world.await(
          () -> world.admin(node).readiness().isYes(),
          () -> "a machine is not filled: " + world.problemsAt(node));
      requireWrites();
    }
    ReplicatedStateStore after = StateWriter.storeAt(NodeProcess.of(world.all().get(0)));
    assertThat(world.get(after.getObject(id)).value()).contains("kept");
  }

  @Test
  @Given(settings = "troupe.sharding.shards = 2")
  void a_lost_disk_is_filled_although_some_reports_of_each_minute_are_missed() {
    loseDisk(0);
    for (int gap = 0; gap < 2; gap++) {
      world.pass(Duration.ofSeconds(20));
      world.lose(HealthTest::isAboutHealth);
      world.pass(Duration.ofSeconds(6));
      world.lose(parcel -> false);
    }
    world.pass(Duration.ofSeconds(30));

    assertThat(codes(1)).isEmpty();
  }

  @Test
  @OwnWorld
  void a_lost_disk_is_left_to_the_operator_if_the_replacement_is_off() {
    run(
        3,
        "troupe.sharding.replace-lost-disk-after = off",
        () -> {
          loseDisk(2);
          world.pass(Duration.ofSeconds(75));
          assertThat(health(0).problems()).anyMatch(it -> it.contains("troupe nodes replace n3"));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas = 1", "founding-nodes = [n1]"})
  @OwnWorld
  void an_empty_node_does_not_begin_the_groups_again_that_it_once_held_alone(String founding) {
    run(
        3,
        "troupe.sharding { shards = 3, replace-lost-disk-after = 5s, " + founding + " }",
        () -> {
          world.admin(0).setReplicas(3, progress -> {});
          world.pass(Duration.ofSeconds(25));
          world
              .all()
              .get(0)
              .configure(ConfigFactory.parseString("troupe.sharding.bootstrap = command"));

          loseDisk(0);

          world.pass(A_WHILE);
          assertThat(world.store(0).ring().placement()).isPresent();
          awaitHolders(3);
          requireWrites();
        });
  }

  @Test
  @Given(settings = "troupe.sharding { shards = 3, replace-lost-disk-after = 5s, replicas = 1 }")
  void the_loss_of_the_only_replica_of_a_shard_stays_in_health() {
    loseDisk(0);
    world.pass(Duration.ofSeconds(20));

    assertThat(codes(1)).containsExactlyInAnyOrder("shards-unavailable", "disk-not-replaced");
    assertThat(health(1).problems().toString()).contains("the only replica", "mount their volumes");
  }

  private void loseDisk(int node) {
    crash(node);
    world.node(node).wipe();
    world.node(node).restart();
  }

  private List<String> codes(int node) {
    return health(node).findings().stream().map(Finding::code).toList();
  }
}
