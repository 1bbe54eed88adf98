package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cases of the simulator's {@code MembersTest} that move or delete data, over real Artery and
 * real disks.
 */
@Tag("ci")
class MembersOnDiskTest {
  @TempDir Path directory;

  private static List<NodeId> nodes(String... names) {
    return Stream.of(names).map(NodeId::new).toList();
  }

  /** Asks until the group takes the change: it refuses one while it carries out another. */
  private static void change(Group<?, ?, ?> group, String... names) {
    // An earlier request with an unknown outcome may have been carried out.
    String done = "the members are " + String.join(",", names) + " already";
    until(
        "a change of members",
        () ->
            get(
                group
                    .changeMembers(nodes(names))
                    .handle((members, refusal) ->
                        refusal == null || refusal.toString().contains(done))));
  }

  private static void awaitMembers(LedgerCluster cluster, String node, String... names) {
    until(
        "members " + List.of(names) + " at " + node,
        () -> {
          Members members = cluster.status(node).members();
          return members.stage() == Members.Stage.SETTLED && members.voters().equals(nodes(names));
        });
  }

  @Test
  void a_node_that_lost_its_disk_is_taken_in_again_and_counts() throws IOException {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      cluster.writeUntilCommitted("node-1", "+a");
      String leader = cluster.awaitLeader();
      String lost = cluster.anyBut(leader);
      cluster.stop(lost);
      LostDataTest.delete(cluster.directory(lost));
      cluster.start(lost);
      long log = cluster.status(leader).members().logOf(new NodeId(lost));

      get(cluster.group(leader).renewMember(new NodeId(lost)));

      awaitMembers(cluster, leader, "node-1", "node-2", "node-3");
      assertThat(cluster.status(leader).members().logOf(new NodeId(lost))).isNotEqualTo(log);
      cluster.stop(cluster.anyBut(leader, lost));
      cluster.writeUntilCommitted(lost, "+b");
      assertThat(cluster.read(lost, "all")).endsWith("+b");
    }
  }

  @Test
  void a_group_moves_to_other_nodes_and_every_node_can_call_it_all_the_time() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      cluster.writeUntilCommitted("node-1", "+a");
      Stream.of("node-4", "node-5", "node-6").forEach(cluster::start);
      cluster.writeUntilCommitted("node-6", "+b");

      get(cluster.group("node-6").changeMembers(nodes("node-4", "node-5", "node-6")));

      awaitMembers(cluster, "node-4", "node-4", "node-5", "node-6");
      cluster.writeUntilCommitted("node-1", "+c");
      Stream.of("node-1", "node-2", "node-3").forEach(cluster::stop);
      cluster.writeUntilCommitted("node-5", "+d");
      assertThat(cluster.read("node-6", "all"))
          .startsWith("+a")
          .contains("+b", "+c")
          .endsWith("+d");
    }
  }

  @Test
  void with_a_majority_of_the_disks_lost_people_may_have_the_group_go_on_from_one_that_is_left()
      throws IOException {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      cluster.writeUntilCommitted("node-1", "+a");
      assertThat(cluster.readWithoutRepeats("node-3")).isEqualTo("+a");
      assertThatThrownBy(() -> get(cluster.group("node-3").goOnAlone()))
          .hasRootCauseInstanceOf(MembersChangeException.Refused.class)
          .hasMessageContaining("the group has a leader");
      for (String lost : List.of("node-1", "node-2")) {
        cluster.stop(lost);
        LostDataTest.delete(cluster.directory(lost));
      }
      until("silence of the old leader", () -> cluster.status("node-3").leader().isEmpty());

      get(cluster.group("node-3").goOnAlone());
      cluster.writeUntilCommitted("node-3", "+b");
      cluster.start("node-1");
      cluster.start("node-2");
      change(cluster.group("node-3"), "node-1", "node-2", "node-3");
      awaitMembers(cluster, "node-3", "node-1", "node-2", "node-3");
      cluster.stop("node-3");
      cluster.writeUntilCommitted("node-1", "+c");
      assertThat(cluster.readWithoutRepeats("node-2")).isEqualTo("+a,+b,+c");
    }
  }

  private static void awaitDeletion(ReplicaHost host, GroupId group, List<NodeId> others) {
    until(
        "the replica is deleted",
        () ->
            get(
                host.deleteReplica(group, GroupOptions.DEFAULT, others)
                    .handle((done, refusal) -> refusal == null)));
  }

  @Test
  void a_node_takes_a_replica_and_gives_it_up_while_its_handle_stays() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      cluster.writeUntilCommitted("node-1", "+a");
      Group<String, String, String> called = cluster.call("node-4", "");
      ReplicaHost host = ReplicaHost.get(cluster.system("node-4"));
      List<NodeId> others =
          List.of(new NodeId("node-1"), new NodeId("node-2"), new NodeId("node-3"));

      get(host.addReplica(called.id(), GroupOptions.DEFAULT, others));
      change(called, "node-2", "node-3", "node-4");
      awaitMembers(cluster, "node-4", "node-2", "node-3", "node-4");
      assertThatThrownBy(() -> get(host.deleteReplica(called.id(), GroupOptions.DEFAULT, others)))
          .hasRootCauseInstanceOf(MembersChangeException.class);
      change(called, "node-1", "node-2", "node-3");
      awaitMembers(cluster, "node-2", "node-1", "node-2", "node-3");
      awaitDeletion(host, called.id(), others);

      LedgerCluster.awaitReply("commit through the handle", () -> called.write("+b"));
      assertThat(cluster.readWithoutRepeats("node-1")).isEqualTo("+a,+b");
    }
  }

  @Test
  void a_node_that_was_away_while_the_group_moved_finds_it_and_can_delete_its_replica() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      cluster.writeUntilCommitted("node-1", "+a");
      Stream.of("node-4", "node-5", "node-6").forEach(cluster::start);
      cluster.stop("node-1");
      change(cluster.group("node-2"), "node-4", "node-5", "node-6");
      awaitMembers(cluster, "node-4", "node-4", "node-5", "node-6");

      cluster.start("node-1");

      cluster.writeUntilCommitted("node-1", "+b");
      assertThat(cluster.read("node-5", "all")).endsWith("+b");
      ReplicaHost host = ReplicaHost.get(cluster.system("node-1"));
      GroupId group = cluster.group("node-1").id();
      assertThat(host.hasReplica(group)).isTrue();
      awaitDeletion(
          host, group, List.of(new NodeId("node-4"), new NodeId("node-5"), new NodeId("node-6")));
      assertThat(host.hasReplica(group)).isFalse();
    }
  }

  @Test
  void a_destroyed_group_leaves_no_state_and_its_name_is_not_free() throws IOException {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      cluster.writeUntilCommitted("node-1", "+a");
      cluster.stop("node-3");
      cluster.writeUntilCommitted("node-2", "+after"); // so it knows who leads now

      get(cluster.group("node-2").destroy());
      cluster.start("node-3");

      for (String node : cluster.running()) {
        until("end at " + node, () -> isGone(cluster, node));
      }
      cluster.stop("node-1");
      cluster.start("node-1");
      until("memory of the end", () -> cluster.status("node-1").members().isDestroyed());
      assertThat(get(cluster.group("node-1").write("+b")))
          .isEqualTo(new Rejected<>(Reason.DESTROYED, "the group was destroyed"));
      assertThatThrownBy(() -> get(cluster.group("node-2").destroy()))
          .hasRootCauseInstanceOf(MembersChangeException.Refused.class)
          .hasRootCauseMessage("group ledger: the group was destroyed");
    }
  }

  /** Returns whether the replica keeps nothing but that the group was destroyed. */
  private static boolean isGone(LedgerCluster cluster, String node) {
    GroupStatus status = cluster.status(node);
    return status.members().isDestroyed() && status.snapshotIndex() == status.lastIndex();
  }
}
