package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.RingView;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health on real nodes. The simulator's {@code HealthTest} has the other cases. */
@Tag("soak")
class UnsafeStopTest {
  private static final String SYSTEM = "unsafeStop";

  @Test
  void a_node_that_stops_beside_one_that_stays_empty_says_that_this_is_not_safe(
      @TempDir Path directory) throws IOException {
    try (Rig cluster =
            Rig.of(3, directory)
                .systemName(SYSTEM)
                .settings("troupe.sharding.replace-lost-disk-after = off")
                .start();
        LoggedWarnings log = new LoggedWarnings(SYSTEM)) {
      List<NodeId> ids =
          cluster.systems().stream().map(system -> ShardingAdmin.get(system).self()).toList();
      ShardingAdmin admin = ShardingAdmin.get(cluster.system("node-1"));
      until("the third node may stop", () -> get(admin.canStop(ids.get(2))).isYes());
      cluster.stop("node-3");
      assertThat(log.lines()).noneMatch(line -> line.contains(ids.get(2) + " stops although"));

      Files.move(cluster.directory("node-3"), directory.resolve("lost"));
      cluster.startUnready("node-3");
      ShardingAdmin.get(cluster.system("node-3"));
      String fix = "troupe nodes replace " + ids.get(2);
      until(
          "health names it",
          () -> admin.health().orElseThrow().problems().toString().contains(fix));
      assertThat(get(admin.canStop(ids.get(1))).isYes()).isFalse();

      cluster.stop("node-2");
      assertThat(log.lines())
          .anyMatch(line -> line.contains(ids.get(1) + " stops although that is not safe"));
    }
  }

  @Test
  void nodes_that_all_stop_do_not_warn(@TempDir Path directory) {
    try (LoggedWarnings log = new LoggedWarnings(SYSTEM)) {
      try (Rig cluster = Rig.of(3, directory).systemName(SYSTEM).start()) {
        cluster.stopAll();
      }

      assertThat(log.lines()).noneMatch(line -> line.contains("stops although"));
    }
  }

  @Test
  void all_entities_answer_after_two_of_five_members_have_left(@TempDir Path directory) {
    try (Rig cluster = fiveMembers(directory)) {
      leave(cluster.system("node-5"));
      leave(cluster.system("node-4"));

      for (int account = 0; account < 100; account++) {
        assertThat(Accounts.deposit(cluster.system("node-1"), "a" + account, 1)).isEqualTo(1);
      }
    }
  }

  @Test
  void no_shard_moves_in_a_prepared_shutdown_of_the_whole_cluster(@TempDir Path directory) {
    try (Rig cluster = fiveMembers(directory)) {
      RingView ring = StoreNode.get(cluster.system("node-5")).ring();
      Placement before = ring.placement().orElseThrow();
      Cluster.get(cluster.system("node-1")).prepareForFullClusterShutdown();
      awaitStatus(cluster, MemberStatus.shutDown());

      List<ActorSystem<?>> members = new ArrayList<>(cluster.systems());
      while (!members.isEmpty()) {
        leave(members.remove(0));
        // Pekko's merge of concurrent gossip prefers ReadyForShutdown to Leaving. So a member that
        // leaves during the removal of another one may stay.
        until(
            "the others have removed the member",
            () ->
                members.stream()
                    .allMatch(it -> Cluster.get(it).state().members().size() == members.size()));
      }

      assertThat(ring.placement()).contains(before);
    }
  }

  private static Rig fiveMembers(Path directory) {
    return Rig.of(5, directory)
        .settings("troupe.sharding.shards = 13")
        .onStart(Accounts::init)
        .start();
  }

  private static void awaitStatus(Rig cluster, MemberStatus status) {
    until(
        "all are " + status,
        () ->
            cluster.systems().stream()
                .allMatch(it -> Cluster.get(it).selfMember().status().equals(status)));
  }

  private static void leave(ActorSystem<?> system) {
    Cluster.get(system).leave(system.address());
    get(system.getWhenTerminated());
  }
}
