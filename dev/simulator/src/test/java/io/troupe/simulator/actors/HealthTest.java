package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.spi.NodeHealth;
import io.troupe.sharding.spi.StorePresence;
import io.troupe.simulator.Loss;
import io.troupe.simulator.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers of a store of real actors about its health, and its recovery. */
class HealthTest {
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final NodeId N3 = new NodeId("n3");
  private static final NodeId N4 = new NodeId("n4");
  private static final Duration A_WHILE = Duration.ofSeconds(8);

  @Test
  void a_wiped_node_is_named_and_keeps_the_others_from_stopping_until_it_is_replaced() {
    run(
        3,
        "",
        world -> {
          crash(world, 2);
          world.all().get(2).wipe();
          world.all().get(2).restart();
          world.pass(A_WHILE);

          assertThat(health(world, 0).problems())
              .anyMatch(it -> it.contains("troupe nodes replace n3"));
          assertThat(canStop(world, N2).reasons())
              .anyMatch(it -> it.contains("troupe nodes replace n3"));
          assertThat(admin(world, 2).readiness().isYes()).isFalse();
          assertThat(admin(world, 2).liveness().isYes()).isTrue();
          assertThat(StorePresence.nodes(world.life(0).system()))
              .map(NodeHealth::notCounting)
              .containsExactly(0, 0, 3);

          assertThat(world.get(admin(world, 0).replace(N3))).isInstanceOf(AdminResult.Done.class);
          world.pass(A_WHILE);
          assertThat(health(world, 0).problems()).isEmpty();
          assertThat(admin(world, 2).readiness().isYes()).isTrue();
          assertThat(canStop(world, N2).isYes()).isTrue();
        });
  }

  @Test
  void two_of_three_founders_are_alive_and_not_ready() {
    run(
        2,
        "",
        world -> {
          assertThat(admin(world, 0).readiness().reasons().toString()).contains("not founded");
          assertThat(admin(world, 0).liveness().isYes()).isTrue();
          assertThat(canStop(world, N1).isYes()).isFalse();
        });
  }

  @Test
  void after_a_restart_the_next_node_waits_until_artery_reaches_the_last() {
    run(
        3,
        "",
        world -> {
          assertThat(canStop(world, N3).isYes()).isTrue();
          assertThat(canStop(world, N2).reasons().toString()).contains("n3 was told just now");
          crash(world, 2);
          world.lose(HealthTest::isAboutHealth);
          world.all().get(2).restart();
          world.pass(Duration.ofSeconds(4));

          assertThat(health(world, 0).away()).isEmpty();
          assertThat(admin(world, 2).readiness().reasons().toString()).contains("do not reach");
          assertThat(canStop(world, N2).isYes()).isFalse();

          world.lose(parcel -> false);
          world.await("n3 is not ready", () -> admin(world, 2).readiness().isYes());
          assertThat(canStop(world, N2).isYes()).isTrue();
        });
  }

  @Test
  void a_restarted_node_that_gets_reports_is_not_ready_before_an_echo_through_artery() {
    run(
        3,
        "",
        world -> {
          crash(world, 2);
          world.lose(parcel -> parcel.kind().equals("Note"));
          world.all().get(2).restart();
          world.pass(A_WHILE);

          assertThat(admin(world, 2).readiness().reasons())
              .containsExactly("the nodes [n1, n2] do not reach node n3 yet");

          world.lose(parcel -> false);
          world.await("n3 is not ready", () -> admin(world, 2).readiness().isYes());
        });
  }

  @Test
  void a_cut_link_is_named_on_all_nodes_until_it_is_mended() {
    run(
        3,
        "",
        world -> {
          SimulatedNetwork.Block link =
              new SimulatedNetwork.Block((from, to) -> !from.equals(N3) && !to.equals(N3));
          world.network().cut(link);
          world.pass(A_WHILE.multipliedBy(2));
          for (int node = 0; node < 3; node++) {
            assertThat(health(world, node).problems())
                .anyMatch(it -> it.startsWith("the link between node n1 and [n2] is cut"))
                .noneMatch(it -> it.contains("recover") || it.contains("start"));
          }

          world.network().mend(link);
          world.pass(A_WHILE.multipliedBy(2));
          for (int node = 0; node < 3; node++) {
            assertThat(health(world, node).problems()).isEmpty();
          }
        });
  }

  @Test
  void a_node_whose_shutdown_takes_long_is_not_ready_and_gets_no_shard_back() {
    run(
        3,
        "troupe.sharding.shards = 3",
        world -> {
          ActorSystem<?> system = world.life(2).system();
          assertThat(world.get(admin(world, 0).status()).leaders()).containsValue(N3);
          CoordinatedShutdown.get(system)
              .addTask(
                  CoordinatedShutdown.PhaseServiceRequestsDone(),
                  "slow",
                  () -> new CompletableFuture<Done>());
          CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason());
          world.runAll();
          world.pass(Duration.ofMillis(4_500));

          assertThat(admin(world, 2).readiness().reasons()).containsExactly("node n3 is stopping");
          assertThat(world.get(admin(world, 0).status()).leaders())
              .hasSize(3)
              .doesNotContainValue(N3);
        });
  }

  @Test
  void an_idle_node_asks_each_other_once_in_five_seconds() {
    run(
        3,
        "",
        world -> {
          int[] messages = new int[1];
          world.lose(parcel -> isAboutHealth(parcel) && ++messages[0] < 0);
          world.pass(Duration.ofSeconds(20));

          assertThat(messages[0]).isBetween(1, 3 * 2 * 2 * 4);
        });
  }

  @Test
  void beside_an_older_release_nobody_is_asked_and_no_stop_is_called_safe() {
    run(
        3,
        "troupe.compatibility.max-level = 1",
        world -> {
          List<String> sent = new ArrayList<>();
          world.lose(parcel -> isAboutHealth(parcel) && sent.add(parcel.kind()));
          world.pass(A_WHILE);

          assertThat(canStop(world, N2).reasons().toString()).contains("compatibility level 1");
          assertThat(admin(world, 0).readiness().isYes()).isTrue();
          assertThat(health(world, 0).problems()).isEmpty();
          assertThat(sent).isEmpty();
        });
  }

  @Test
  void after_a_recovery_the_shards_are_served_and_lack_replicas() {
    run(
        3,
        "",
        world -> {
          crash(world, 1, 2);
          assertThat(health(world, 0).unavailable()).hasSize(2);
          assertThat(admin(world, 0).readiness().isYes()).isFalse();

          assertThat(world.get(admin(world, 0).recover(List.of(N1))))
              .isInstanceOf(AdminResult.Done.class);
          world.pass(Duration.ofSeconds(2));

          assertThat(health(world, 0).unavailable()).isEmpty();
          assertThat(health(world, 0).degraded()).hasSize(2);
          assertThat(health(world, 0).canMove()).isTrue();
          assertThat(admin(world, 0).readiness().isYes()).isTrue();
          assertThat(canStop(world, N1).isYes()).isFalse();
        });
  }

  @Test
  void a_node_that_has_lost_its_disk_is_not_taken_for_a_survivor() {
    run(
        3,
        "",
        world -> {
          crash(world, 2);
          world.all().get(2).wipe();
          world.all().get(2).restart();
          world.pass(A_WHILE);
          crash(world, 1);

          assertThat(world.get(admin(world, 0).recover(List.of(N1, N3))))
              .isInstanceOf(AdminResult.Refused.class)
              .asString()
              .contains("[n3] have lost their disks");

          crash(world, 2);
          assertThat(world.get(admin(world, 0).recover(List.of(N1))))
              .isInstanceOf(AdminResult.Done.class);
        });
  }

  @Test
  void two_survivors_with_different_lists_do_not_both_continue_a_group() {
    run(
        5,
        "",
        world -> {
          crash(world, 2, 3, 4);
          var first = admin(world, 0).recover(List.of(N1, N2));
          var second = admin(world, 1).recover(List.of(N2, N1));

          assertThat(List.of(world.get(first), world.get(second)))
              .filteredOn(AdminResult.Refused.class::isInstance)
              .isNotEmpty()
              .allMatch(it -> it.toString().contains("the same list"));
          first = admin(world, 0).recover(List.of(N1, N2));
          second = admin(world, 1).recover(List.of(N1, N2));
          assertThat(List.of(world.get(first), world.get(second)))
              .allMatch(AdminResult.Done.class::isInstance);
        });
  }

  @Test
  void a_replica_from_before_a_recovery_is_not_continued_while_the_recovered_group_is_silent() {
    run(
        3,
        "",
        world -> {
          crash(world, 0, 2);
          assertThat(world.get(admin(world, 1).recover(List.of(N2))))
              .isInstanceOf(AdminResult.Done.class);
          world.pass(Duration.ofMinutes(10)); // n2 shows its list so long
          world.all().get(0).restart();
          world.pass(A_WHILE);

          world.lose(parcel -> !isAboutHealth(parcel));
          var duringSilence = admin(world, 0).recover(List.of(N1, N2));
          world.pass(Duration.ofSeconds(40));
          world.lose(parcel -> false);
          world.pass(A_WHILE);

          assertThat(world.get(store(world, 0).ring().client().replica().group().status()).term())
              .isLessThan(RaftReplica.TERMS_OF_LOST_MEMBERS);
          assertThat(world.get(duringSilence))
              .isInstanceOf(AdminResult.Refused.class)
              .asString()
              .contains("n2 has continued it");
          assertThat(world.get(admin(world, 0).recover(List.of(N1, N2))))
              .isInstanceOfSatisfying(
                  AdminResult.Done.class, done -> assertThat((List<?>) done.value()).hasSize(3));
        });
  }

  @Test
  void a_node_that_knew_a_newer_placement_follows_the_recovered_ring() {
    run(
        4,
        "",
        world -> {
          SimulatedNetwork.Block block =
              new SimulatedNetwork.Block((from, to) -> from.equals(N1) || to.equals(N1));
          world.network().cut(block);
          world.pass(A_WHILE);
          world.get(store(world, 3).ring().client().drain(N4));
          world.pass(Duration.ofSeconds(2));
          assertThat(store(world, 3).ring().placement().orElseThrow().drained())
              .containsExactly(N4);
          crash(world, 1, 2);
          world.network().mend(block);
          world.pass(A_WHILE);

          admin(world, 0).recover(List.of(N1, N4));
          world.pass(A_WHILE);

          assertThat(store(world, 3).ring().placement().orElseThrow().drained()).isEmpty();
        });
  }

  private static void run(int nodes, String settings, Consumer<StoreWorld> test) {
    new StoreWorld(nodes, "ring", settings, place -> Behaviors.ignore(), test).run();
  }

  private static boolean isAboutHealth(Parcel parcel) {
    return Set.of("Question", "Answer", "Release").contains(parcel.kind());
  }

  private static void crash(StoreWorld world, int... nodes) {
    Arrays.stream(nodes).forEach(node -> world.all().get(node).crash(Loss.NOTHING));
    world.pass(Duration.ofSeconds(3));
  }

  private static ShardingAdmin admin(StoreWorld world, int node) {
    return ShardingAdmin.get(world.life(node).system());
  }

  private static StoreNode store(StoreWorld world, int node) {
    return StoreNode.get(world.life(node).system());
  }

  private static Health health(StoreWorld world, int node) {
    return admin(world, node).health().orElseThrow();
  }

  private static HealthAnswer canStop(StoreWorld world, NodeId node) {
    return world.get(admin(world, 0).canStop(node));
  }

  @Test
  void one_lost_disk_is_filled_without_an_operator_and_a_second_one_within_a_day_is_not() {
    run(
        3,
        "",
        world -> {
          loseDisk(world, 0);
          world.pass(Duration.ofSeconds(55));
          assertThat(codes(world, 1)).containsExactly("disk-lost");
          world.pass(Duration.ofSeconds(20));
          assertThat(codes(world, 1)).isEmpty();
          assertThat(canStop(world, N2).isYes()).isTrue();

          loseDisk(world, 2);
          world.pass(Duration.ofSeconds(75));
          assertThat(codes(world, 1)).containsExactly("disk-not-replaced");
          assertThat(health(world, 1).problems().get(0))
              .contains("within a day", "troupe nodes replace n3");
        });
  }

  @Test
  void a_lost_disk_is_filled_although_some_reports_of_each_minute_are_missed() {
    run(
        3,
        "troupe.sharding.shards = 2",
        world -> {
          loseDisk(world, 0);
          for (int gap = 0; gap < 2; gap++) {
            world.pass(Duration.ofSeconds(20));
            world.lose(HealthTest::isAboutHealth);
            world.pass(Duration.ofSeconds(6));
            world.lose(parcel -> false);
          }
          world.pass(Duration.ofSeconds(30));

          assertThat(codes(world, 1)).isEmpty();
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "troupe.sharding.replace-lost-disk-after = off",
        "troupe.compatibility.max-level = 5"
      })
  void a_lost_disk_is_left_to_the_operator_with(String setting) {
    run(
        3,
        "troupe.sharding.replace-lost-disk-after = 10s\n" + setting,
        world -> {
          loseDisk(world, 2);
          world.pass(Duration.ofSeconds(75));
          assertThat(health(world, 0).problems())
              .anyMatch(it -> it.contains("troupe nodes replace n3"));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas = 1", "founding-nodes = [n1]"})
  void an_empty_node_does_not_begin_the_groups_again_that_it_once_held_alone(String founding) {
    run(
        3,
        "troupe.sharding { shards = 3, replace-lost-disk-after = 5s, " + founding + " }",
        world -> {
          admin(world, 0).setReplicas(3, progress -> {});
          world.pass(Duration.ofSeconds(25));
          world
              .all()
              .get(0)
              .configure(ConfigFactory.parseString("troupe.sharding.may-found = off"));

          loseDisk(world, 0);

          world.pass(A_WHILE);
          assertThat(store(world, 0).ring().placement()).isPresent();
          StoreSteps.awaitHolders(world, 3);
          StoreSteps.requireWrites(world);
        });
  }

  @Test
  void the_loss_of_the_only_replica_of_a_shard_stays_in_health() {
    run(
        3,
        "troupe.sharding { shards = 3, replace-lost-disk-after = 5s, replicas = 1 }",
        world -> {
          loseDisk(world, 0);
          world.pass(Duration.ofSeconds(20));

          assertThat(codes(world, 1)).containsExactly("disk-not-replaced");
          assertThat(health(world, 1).problems().get(0)).contains("the only replica");
        });
  }

  private static void loseDisk(StoreWorld world, int node) {
    crash(world, node);
    world.all().get(node).wipe();
    world.all().get(node).restart();
  }

  private static List<String> codes(StoreWorld world, int node) {
    return health(world, node).findings().stream().map(Finding::code).toList();
  }
}
