package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.GroupWorld.Further.CALLER;
import static io.troupe.simulator.actors.GroupWorld.voterBut;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups live longer than their nodes. */
class MembersTest extends GroupSteps {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");

  private static List<NodeId> nodes(String... names) {
    return Stream.of(names).map(NodeId::new).toList();
  }

  /** Asks a node for a change, and waits until all new members know that it is over. */
  private void change(String asked, String... names) {
    world.get(world.group(asked).changeMembers(nodes(names)));
    awaitMembers(names);
  }

  private void awaitMembers(String... names) {
    for (String node : names) {
      world.until(
          "members " + List.of(names) + " at " + node,
          () -> {
            Members members = world.status(node).members();
            return members.stage() == Members.Stage.SETTLED
                && members.voters().equals(nodes(names));
          });
    }
  }

  /** Kills nodes, and lets the others notice. */
  private void lose(String... names) {
    Stream.of(names).forEach(world::kill);
    world.pass(Duration.ofSeconds(3));
  }

  @Test
  @Given(nodes = 4)
  void a_change_that_starts_from_an_old_list_removes_no_member() {
    world.write("n4");
    change("n1", "n1", "n2", "n3", "n4");
    String leader = world.awaitLeader();
    Group<?, ?, ?> follower = world.group(voterBut(leader));
    List<NodeId> old = nodes("n1", "n2", "n3");

    for (Group<?, ?, ?> asked : List.of(world.group(leader), follower)) {
      assertThatThrownBy(() -> world.get(asked.changeMembers(old, old.subList(0, 2))))
          .hasRootCauseInstanceOf(MembersChangeException.Refused.class)
          .hasMessageContaining("n1,n2,n3,n4");
      assertThatThrownBy(() -> world.get(asked.changeMembers(old, old)))
          .hasRootCauseInstanceOf(MembersChangeException.Refused.class);
    }

    List<NodeId> present = nodes("n4", "n3", "n2", "n1");
    assertThat(world.get(follower.changeMembers(present, present)).next())
        .containsExactlyInAnyOrderElementsOf(present);
    assertThat(world.get(follower.changeMembers(present, old)).next()).isEqualTo(old);
  }

  @Test
  void a_node_that_lost_its_disk_is_taken_in_again_and_counts() {
    world.write("n1");
    String leader = world.awaitLeader();
    String lost = voterBut(leader);
    world.kill(lost);
    world.node(lost).wipe();
    world.restart(lost);
    long log = world.status(leader).members().logOf(new NodeId(lost));

    world.get(world.group(leader).renewMember(new NodeId(lost)));

    awaitMembers("n1", "n2", "n3");
    assertThat(world.status(leader).members().logOf(new NodeId(lost))).isNotEqualTo(log);
    lose(voterBut(leader, lost));
    world.write(lost);
    assertThat(world.count(lost)).isEqualTo(2);
  }

  @Test
  @Given(nodes = 6)
  void a_group_moves_to_other_nodes_and_every_node_can_call_it_all_the_time() {
    world.write("n1");
    world.write("n6");

    change("n6", "n4", "n5", "n6");

    world.write("n1");
    lose("n1", "n2", "n3");
    world.write("n5");
    assertThat(world.count("n6")).isEqualTo(4);
  }

  @Test
  void with_a_majority_of_the_disks_lost_people_may_have_the_group_go_on_from_one_that_is_left() {
    world.write("n1");
    assertThat(world.count("n3")).isOne();
    assertThatThrownBy(() -> world.get(world.group("n3").goOnAlone()))
        .hasRootCauseInstanceOf(MembersChangeException.Refused.class)
        .hasMessageContaining("the group has a leader");
    for (String lost : List.of("n1", "n2")) {
      world.kill(lost);
      world.node(lost).wipe();
    }
    world.until("silence of the old leader", () -> world.status("n3").leader().isEmpty());

    world.get(world.group("n3").goOnAlone());
    world.write("n3");
    world.restart("n1");
    world.restart("n2");
    change("n3", "n1", "n2", "n3");
    lose("n3");
    world.write("n1");
    assertThat(world.count("n2")).isEqualTo(3);
  }

  private void awaitDeletion(String node, List<NodeId> others) {
    ReplicaHost host = ReplicaHost.get(world.system(node));
    GroupId group = world.group(node).id();
    world.until(
        "the deletion of the replica",
        () ->
            world.get(
                host.deleteReplica(group, GroupOptions.DEFAULT, others)
                    .handle((done, refusal) -> refusal == null)));
  }

  @Test
  @OwnWorld
  void a_node_takes_a_replica_and_gives_it_up_while_its_handle_stays() {
    run(
        List.of(CALLER),
        "",
        () -> {
          world.write("n1");
          GroupId group = world.group("n4").id();
          ReplicaHost host = ReplicaHost.get(world.system("n4"));
          List<NodeId> others = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));

          world.get(host.addReplica(group, GroupOptions.DEFAULT, others));
          change("n4", "n2", "n3", "n4");
          assertThatThrownBy(
                  () -> world.get(host.deleteReplica(group, GroupOptions.DEFAULT, others)))
              .hasRootCauseInstanceOf(MembersChangeException.class);
          change("n4", "n1", "n2", "n3");
          awaitDeletion("n4", others);

          world.write("n4");
          assertThat(world.count("n1")).isEqualTo(2);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @OwnWorld
  void a_node_whose_clock_was_set_back_takes_its_deleted_replica_again(boolean restarts) {
    run(
        List.of(CALLER),
        "",
        () -> {
          world.write("n1");
          List<NodeId> others = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
          for (int hours : List.of(0, 6, 0, -6, -12)) {
            world.setClockError(Duration.ofHours(hours));
            if (restarts && hours < 0) {
              lose("n4");
              world.restart("n4");
            }
            world.get(
                ReplicaHost.get(world.system("n4"))
                    .addReplica(world.group("n4").id(), GroupOptions.DEFAULT, others));
            change("n1", "n1", "n2", "n3", "n4");
            change("n1", "n1", "n2", "n3");
            awaitDeletion("n4", others);
          }
          assertThat(world.count("n4")).isOne();
        });
  }

  @Test
  @Given(nodes = 6)
  void a_node_that_was_away_while_the_group_moved_finds_it_and_can_delete_its_replica() {
    world.write("n1");
    lose("n1");
    change("n2", "n4", "n5", "n6");

    world.restart("n1");

    world.write("n1");
    assertThat(world.count("n5")).isEqualTo(2);
    ReplicaHost host = ReplicaHost.get(world.system("n1"));
    GroupId group = world.group("n1").id();
    assertThat(host.hasReplica(group)).isTrue();
    awaitDeletion("n1", List.of(new NodeId("n4"), new NodeId("n5"), new NodeId("n6")));
    assertThat(host.hasReplica(group)).isFalse();
  }

  @Test
  void a_group_is_closed_on_one_node_and_started_again_while_the_others_go_on() {
    world.write("n1");
    String leader = world.awaitLeader();
    Troupe troupe = Troupe.get(world.system(leader));
    Group<String, String, String> closed = world.group(leader);

    world.get(troupe.close(closed.id()));

    assertThat(world.get(closed.write(world.nextCommand()))).isInstanceOf(Rejected.class);
    world.write(voterBut(leader));
    world.awaitApplied(troupe.start(world.description(leader)), 2);
    assertThatThrownBy(() -> troupe.close(new GroupId("other")))
        .hasMessage("group other is not started on this node");
  }

  @Test
  void a_destroyed_group_leaves_no_state_and_its_name_is_not_free() {
    world.write("n1");
    lose("n3");

    world.get(world.group("n2").destroy());
    world.restart("n3");

    VOTERS.forEach(node -> world.until("the end at " + node, () -> isGone(world.status(node))));
    world.kill("n1");
    world.restart("n1");
    world.until("memory of the end", () -> world.status("n1").members().isDestroyed());
    assertThat(world.get(world.group("n1").write(world.nextCommand())))
        .isEqualTo(new Rejected<>(Reason.DESTROYED, "the group was destroyed"));
    assertThatThrownBy(() -> world.get(world.group("n2").destroy()))
        .hasRootCauseInstanceOf(MembersChangeException.Refused.class)
        .hasRootCauseMessage("group simulated: the group was destroyed");
  }

  /** Returns whether a replica keeps nothing but that the group was destroyed. */
  private static boolean isGone(GroupStatus status) {
    return status.members().isDestroyed() && status.snapshotIndex() == status.lastIndex();
  }

  @Test
  @Given(settings = "client.request-timeout = 1s, raft.disk-stall-timeout = 60s")
  void a_change_that_a_leader_has_begun_without_a_quorum_is_unknown_and_a_later_one_refused() {
    String leader = world.awaitLeader();
    Group<?, ?, ?> leading = world.group(leader);
    world.write(leader);
    VOTERS.stream()
        .filter(node -> !node.equals(leader))
        .forEach(node -> world.get(Troupe.get(world.system(node)).close(leading.id())));

    assertThatThrownBy(() -> world.get(leading.changeMembers(nodes(leader))))
        .hasRootCauseInstanceOf(MembersChangeException.Unknown.class);
    assertThatThrownBy(() -> world.get(leading.destroy()))
        .hasRootCauseInstanceOf(MembersChangeException.Refused.class);
  }

  @Test
  void a_change_that_cannot_be_is_refused_with_the_reason() {
    String leader = world.awaitLeader();
    Group<?, ?, ?> leading = world.group(leader);
    Group<?, ?, ?> other = world.group(voterBut(leader));

    assertThatThrownBy(() -> world.get(other.changeMembers(nodes("n3", "n2", "n1"))))
        .hasRootCauseInstanceOf(MembersChangeException.Refused.class)
        .hasRootCauseMessage("group simulated: the members are n1,n2,n3 already");
    assertThatThrownBy(() -> world.get(leading.renewMember(new NodeId(leader))))
        .hasRootCauseInstanceOf(MembersChangeException.Refused.class)
        .hasRootCauseMessage(
            "group simulated: only another voter can be renewed; the members are n1,n2,n3");
    assertThatThrownBy(() -> leading.changeMembers(nodes()))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
