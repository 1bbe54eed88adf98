package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicas that have their logs and have lost their states. */
class LostStateTest {
  private static final List<NodeId> ALL = List.of(A, B, C);

  private final TraceGroup group = new TraceGroup(ALL);

  /** The index of an entry that a replica could not apply; 0 if there is none. */
  private long notApplied;

  /** All have committed three entries; a leads, and a and b have compacted them. */
  @BeforeEach
  void begin() {
    ALL.forEach(node -> group.node(node).start());
    group.node(A).timeout();
    group.settle(ALL);
    group.node(A).propose("x");
    group.node(A).propose("y");
    run(ALL, 200);
    group.node(A).snapshot(3);
    group.node(B).snapshot(3);
  }

  private RaftReplica replica(NodeId node) {
    return group.node(node).replica();
  }

  private void loseState(NodeId node) {
    group.node(node).crash();
    group.node(node).startWithoutState();
    assertThat(replica(node).lacksState()).isTrue();
  }

  /** Lets time pass. No replica without a state is ever a leader to its shell, or commits. */
  private void run(List<NodeId> nodes, long ms) {
    for (long passed = 0; passed < ms; passed += 10) {
      group.pass(10);
      for (NodeId node : nodes) {
        group.node(node).on(new RaftInput.Tick());
        group.settle(nodes);
        if (replica(node).lacksState()) {
          assertThat(replica(node).role()).isNotEqualTo(RoleKind.LEADER);
          assertThat(replica(node).commitIndex())
              .isEqualTo(Math.max(notApplied, replica(node).log().snapshot().index()));
        }
      }
      group.dropAll();
    }
  }

  private void assertFilled(NodeId node, long index) {
    assertThat(replica(node).lacksState()).isFalse();
    assertThat(replica(node).commitIndex()).isGreaterThanOrEqualTo(index);
  }

  @Test
  void a_follower_gets_the_snapshot_that_it_had_although_nothing_was_written_since() {
    loseState(B);
    group.takeLines();

    run(ALL, 200);

    assertFilled(B, 3);
    assertThat(group.takeLines()).contains("b restores snapshot 3@1");
  }

  @Test
  void a_follower_with_the_whole_log_gets_a_snapshot_for_an_entry_that_it_cannot_apply() {
    notApplied = 3;
    group.node(C).crash();
    group.node(C).startWithoutStateAt(new LogPosition(1, notApplied));
    assertThat(replica(C).lacksState()).isTrue();
    group.takeLines();

    run(ALL, 200);

    assertFilled(C, 3);
    assertThat(group.takeLines()).contains("c restores snapshot 3@1");
  }

  @Test
  void an_entry_that_its_log_has_lost_does_not_count_as_committed() {
    for (LogPosition lost : List.of(new LogPosition(2, 3), new LogPosition(1, 4))) {
      group.node(C).crash();
      group.node(C).startWithoutStateAt(lost);

      assertThat(replica(C).lacksState()).isFalse();
      assertThat(replica(C).commitIndex()).isZero();
    }
  }

  @Test
  void a_leader_at_rest_is_found() {
    for (NodeId node : ALL) {
      ALL.forEach(peer -> group.node(node).on(new RaftInput.PeerReachable(peer)));
    }
    run(ALL, 1_000);
    assertThat(replica(C).isResting()).isTrue();
    loseState(B);

    run(ALL, 1_000);

    assertFilled(B, 3);
  }

  @Test
  void a_leader_that_never_compacted_and_knows_of_no_commit_fills_both_others() {
    group.node(C).crash();
    group.node(C).start();
    loseState(A);
    loseState(B);

    run(ALL, 2_000);

    assertThat(replica(C).role()).isEqualTo(RoleKind.LEADER);
    ALL.forEach(node -> assertFilled(node, 4));
  }

  @Test
  void an_entry_that_only_replicas_without_a_state_have_is_passed_on() {
    group.node(A).propose("z");
    group.settle(List.of(A, B));
    LogPosition acknowledged = replica(A).log().last();
    assertThat(replica(A).commitIndex()).isEqualTo(acknowledged.index());
    group.node(B).crash();
    loseState(A);

    run(List.of(A, C), 3_000);

    assertThat(replica(A).leader()).isEqualTo(Optional.of(C));
    assertThat(replica(C).log().contains(acknowledged)).isTrue();
    assertFilled(A, acknowledged.index());
  }

  @Test
  void they_wait_without_elections_while_the_only_state_is_away() {
    group.node(C).crash();
    loseState(A);
    loseState(B);
    long term = replica(A).term();

    run(List.of(A, B), 3_000);

    assertThat(replica(A).term()).isEqualTo(term);
    assertThat(replica(A).lacksState()).isTrue();
    group.node(C).start();
    run(ALL, 2_000);
    ALL.forEach(node -> assertFilled(node, 4));
  }

  @Test
  void a_replica_without_a_state_cannot_be_told_to_go_on_alone() {
    loseState(B);

    group.node(B).on(new RaftInput.GoOnAlone(1));

    assertThat(replica(B).members().voters()).isEqualTo(ALL);
  }
}
