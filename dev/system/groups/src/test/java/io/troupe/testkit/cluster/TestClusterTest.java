package io.troupe.testkit.cluster;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Codec;
import io.troupe.actors.RegisterOutcome.Committed;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedRegister;
import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class TestClusterTest {

  @TempDir Path directory;

  @Test
  void a_node_that_is_cut_off_reaches_nobody_until_the_network_is_healed_and_can_be_ended() {
    ProxiedNetwork.whyUnavailable(3).ifPresent(Assumptions::abort);
    String settings =
        """
        pekko.actor.provider = remote
        troupe { registers.seats.members = [node-1, node-2, node-3], paxos.request-timeout = 1s }
        """;
    try (TestCluster cluster = TestCluster.in(directory).settings(settings).withProxies().start()) {
      List<ReplicatedRegister<String>> seats =
          cluster.systems().stream()
              .map(system -> Troupe.get(system).register(RegisterSpec.of("seats", Codec.utf8())))
              .toList();
      until("a write", () -> get(seats.get(0).write("12A", "ann")), Committed.class::isInstance);

      cluster.cutOff("node-1");

      until("a write", () -> get(seats.get(1).write("12A", "bob")), Committed.class::isInstance);
      assertThat(get(seats.get(0).read("12A"))).isNotInstanceOf(Committed.class);

      cluster.heal();

      assertThat(until("a read", () -> get(seats.get(0).read("12A")), Committed.class::isInstance))
          .isEqualTo(new Committed<>(Optional.of("bob"), Optional.of("bob")));
      assertThat(cluster.network().strangers()).isZero();
      assertThatThrownBy(() -> cluster.cutOff("node-9")).hasMessageContaining("node-9 is not one");

      cluster.cutOff("node-1");
      cluster.kill("node-1");
      cluster.stop("node-2");
      assertThat(cluster.running()).containsExactly("node-3");
    }
  }

  @Test
  void a_stopped_node_runs_its_coordinated_shutdown_and_a_killed_one_does_not() {
    AtomicInteger shutdowns = new AtomicInteger();
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(1)
            .settings("pekko.actor.provider = remote")
            .onStart(system -> countShutdown(system, shutdowns))
            .start()) {
      cluster.kill("node-1");
      assertThat(shutdowns).hasValue(0);
      assertThat(cluster.running()).isEmpty();

      assertThat(cluster.start("node-1").address()).isEqualTo(cluster.address("node-1"));
      assertThatThrownBy(() -> cluster.start("node-1")).hasMessageContaining("is running");
      assertThatThrownBy(() -> cluster.cutOff("node-1")).hasMessageContaining("withProxies()");

      cluster.stop("node-1");
      assertThat(shutdowns).hasValue(1);
      assertThat(cluster.nodes()).containsExactly("node-1");
    }
  }

  @Test
  void added_nodes_find_each_other_without_pekko_cluster() {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(1)
            .settings("pekko.actor.provider = remote")
            .onStart(Troupe::get)
            .start()) {
      Troupe second = Troupe.get(cluster.start("node-2"));
      Troupe third = Troupe.get(cluster.start("node-3"));

      until("node-2 knows node-3", () -> second.addressOf(new NodeId("node-3")).isPresent());
      until("node-3 knows node-2", () -> third.addressOf(new NodeId("node-2")).isPresent());
    }
  }

  @Test
  void a_refused_start_throws_its_reason_when_the_node_has_ended() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    try (TestCluster cluster =
        TestCluster.in(directory).size(1).settings("pekko.actor.provider = remote").build()) {
      assertThatThrownBy(() -> cluster.start("node-1", "troupe.gateway.lease = 0"))
          .hasMessageContaining("troupe.gateway.lease = 0");
      assertThatThrownBy(() -> cluster.system("node-1")).hasMessageContaining("never started");

      assertThatThrownBy(() -> cluster.start("node-1", "troupe.data-dir = \"" + file + '"'))
          .hasMessageContaining("troupe.data-dir");
      assertThat(cluster.system("node-1").whenTerminated().isCompleted()).isTrue();

      assertThat(cluster.start("node-1").address()).isEqualTo(cluster.address("node-1"));
    }
  }

  private static void countShutdown(ActorSystem<?> system, AtomicInteger shutdowns) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            "count",
            () -> {
              shutdowns.incrementAndGet();
              return CompletableFuture.completedStage(Done.done());
            });
  }

  @Test
  void no_node_is_left_running_if_the_application_fails_to_start_on_one() {
    List<ActorSystem<?>> started = new ArrayList<>();
    TestCluster.Builder builder =
        TestCluster.in(directory)
            .settings("pekko.actor.provider = remote")
            .onStart(started::add)
            .onStart(system -> assertThat(started).as("started nodes").hasSize(1));

    assertThatThrownBy(builder::start).hasMessageContaining("started nodes");

    assertThat(started).hasSize(2).allMatch(system -> system.whenTerminated().isCompleted());
  }
}
