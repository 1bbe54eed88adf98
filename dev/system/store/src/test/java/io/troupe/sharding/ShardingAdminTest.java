package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers of one node to an operator. {@link LostDisksTest} has the changes that succeed. */
class ShardingAdminTest {
  private static final NodeId STRANGER = new NodeId("stranger");

  private static Rig cluster;
  private static ShardingAdmin admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster = Rig.of(1, directory).settings("troupe.sharding { shards = 2, replicas = 1 }").start();
    admin = ShardingAdmin.get(cluster.system("node-1"));
    until("all shards have a leader", () -> get(admin.status()).leaders().size() == 2);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void assertRefused(CompletionStage<? extends AdminResult<?>> change, String why) {
    assertThat(get(change)).isInstanceOf(AdminResult.Refused.class).asString().contains(why);
  }

  @Test
  void the_status_has_the_leaders_and_the_replicas_of_this_node() {
    ShardingStatus status = get(admin.status());

    assertThat(status.leaders().values()).containsOnly(admin.self());
    assertThat(status.unreachable()).isEmpty();
    assertThat(status.health().problems()).isEmpty();
    assertThat(status.replicas())
        .map(GroupStatus::group)
        .map(Object::toString)
        .containsExactly("ring", "shard-0", "shard-1");
  }

  @Test
  void a_node_that_is_needed_or_unknown_is_not_drained() {
    assertRefused(admin.drain(admin.self()), "all 1 nodes are needed");
    assertRefused(admin.drain(STRANGER), "there is no node stranger");
  }

  @Test
  void an_unknown_node_is_not_replaced() {
    assertRefused(admin.replace(STRANGER), "there is no node stranger");
  }

  @Test
  void replacing_a_node_that_leads_its_groups_is_done_at_once() {
    assertThat(done(admin.replace(admin.self()))).hasSize(3);
  }

  @Test
  void recovery_needs_this_node_and_only_running_nodes_as_survivors() {
    assertRefused(admin.recover(List.of()), "not one of the survivors");
    assertRefused(admin.recover(List.of(admin.self(), STRANGER)), "[stranger] are away");
  }

  @Test
  void recovery_leaves_groups_alone_that_have_a_majority() {
    assertThat(done(admin.recover(List.of(admin.self())))).isEmpty();
  }
}
