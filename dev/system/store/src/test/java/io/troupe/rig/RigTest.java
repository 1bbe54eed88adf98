package io.troupe.rig;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.StorePresence;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the other tests rely on when they start or borrow a cluster. */
@Tag("full")
class RigTest {

  @Test
  void a_cluster_is_ready_after_its_start_a_restart_and_an_added_node() {
    try (Rig cluster = Rig.of(3).onStart(Accounts::init).start()) {
      assertReady(cluster, 3);
      Accounts.deposit(cluster.system("node-1"), "anna", 5);

      cluster.kill("node-2");
      cluster.start("node-2");
      assertReady(cluster, 3);
      assertThat(Accounts.balance(cluster.system("node-2"), "anna")).isEqualTo(5);

      cluster.start("node-4");
      assertReady(cluster, 4);
    }
  }

  private static void assertReady(Rig cluster, int size) {
    assertThat(cluster.systems()).hasSize(size);
    for (ActorSystem<?> node : cluster.systems()) {
      assertThat(ShardingAdmin.get(node).readiness().isYes()).isTrue();
      assertThat(ReplicaHost.get(node).compatibility().level()).isEqualTo(Compatibility.NEWEST);
      assertThat(StorePresence.nodes(node)).hasSize(size);
      assertThat(Cluster.get(node).state().getMembers())
          .hasSize(size)
          .allMatch(member -> member.status().equals(MemberStatus.up()));
    }
  }

  @Test
  void a_node_that_is_held_at_a_level_is_ready_there_and_its_files_go_with_it() {
    Rig cluster =
        Rig.of(1)
            .settings(
                NodeSettings.NO_NETWORK
                    + "troupe.compatibility.max-level = "
                    + Compatibility.OLDEST)
            .start();
    try (cluster) {
      assertThat(ReplicaHost.get(cluster.system()).compatibility().level())
          .isEqualTo(Compatibility.OLDEST);
      assertThat(cluster.directory("node-1")).isNotEmptyDirectory();
    }
    assertThat(cluster.directory("node-1").getParent()).doesNotExist();
  }

  @Test
  void a_sound_cluster_is_lent_again_and_a_harmed_one_fails_only_its_test() {
    try (Pool pool = new Pool(Duration.ofHours(1))) {
      Pool.Loan first = pool.lend(1);
      first.close();
      Pool.Loan second = pool.lend(1);
      assertThat(second.cluster()).isSameAs(first.cluster());

      second.cluster().kill("node-1");
      assertThatThrownBy(second::close).hasMessageContaining("has harmed a shared cluster");

      try (Pool.Loan third = pool.lend(1)) {
        assertReady(third.cluster(), 1);
      }
    }
  }

  @Test
  void a_cluster_that_nobody_borrows_is_closed() {
    try (Pool pool = new Pool(Duration.ZERO)) {
      Pool.Loan loan = pool.lend(1);
      loan.close();

      until("its node has ended", loan.cluster()::running, List::isEmpty);
    }
  }

  @Test
  void a_test_gets_one_cluster_for_all_its_parameters(@Shared Rig cluster, @Shared Rig again) {
    assertThat(again).isSameAs(cluster);
    assertReady(cluster, 1);
  }
}
