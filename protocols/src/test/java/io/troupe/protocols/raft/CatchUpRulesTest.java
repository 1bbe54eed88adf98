package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.ABC;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.ELECTION_MS;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static io.troupe.protocols.raft.ReplicaFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.AppendRejected;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica asks for a whole state only with a permit of its node. */
class CatchUpRulesTest {
  private static final AppendEntries HEARTBEAT = append(1, at(5, 1), 5);

  @Test
  void an_empty_log_does_not_answer_until_it_has_a_permit_and_follows_meanwhile() {
    ReplicaFixture empty = ReplicaFixture.follower(new LogEvent.TermStarted(1));
    empty.mayCatchUp = false;

    for (int i = 0; i < 3; i++) {
      empty.receive(B, HEARTBEAT);
      empty.tickAfterMs(ELECTION_MS / 2);
    }
    assertThat(empty.all(Output.Send.class)).isEmpty();
    assertThat(empty.replica.leader()).contains(B);

    empty.mayCatchUp = true;
    assertThat(empty.receive(B, HEARTBEAT))
        .containsExactly(send(B, new AppendRejected(1, 0, 5, LogPosition.ORIGIN)));
  }

  @Test
  void a_log_that_is_only_behind_needs_no_permit() {
    ReplicaFixture behind = ReplicaFixture.follower(log(1));
    behind.mayCatchUp = false;

    assertThat(behind.receive(B, HEARTBEAT))
        .contains(send(B, new AppendRejected(1, 0, 5, at(1, 1))));
  }

  @Test
  void a_lost_state_answers_without_a_permit_but_asks_for_a_snapshot_only_with_one() {
    ReplicaFixture lost =
        ReplicaFixture.follower(
            new LogEvent.SnapshotInstalled(at(3, 1), ABC, 1, Vote.NOT_VOTED, 1, 1));
    lost.startWithoutState();

    lost.mayCatchUp = false;
    assertThat(lost.receive(B, HEARTBEAT)).contains(send(B, AppendRejected.ofAll(1, 0)));
    lost.mayCatchUp = true;
    assertThat(lost.receive(B, HEARTBEAT))
        .containsExactly(send(B, new AppendRejected(1, 0, 0, at(3, 1))));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_lost_state_is_replaced_by_a_snapshot_that_is_stored_during_an_election(boolean wins) {
    ReplicaFixture lost =
        ReplicaFixture.follower(
            new LogEvent.SnapshotInstalled(at(3, 1), ABC, 1, Vote.NOT_VOTED, 1, 1));
    lost.startWithoutState();
    lost.receive(B, new RaftMessage.RequestPreVote(1, at(2, 1)));
    lost.tick();
    if (wins) {
      lost.winPreVote().winVote();
    }
    assertThat(lost.replica.role()).isEqualTo(RoleKind.CANDIDATE);
    assertThat(lost.last()).isEqualTo(wins ? at(4, 2) : at(3, 1));

    lost.on(new RaftInput.SnapshotChunkStored(new SnapshotFile(at(3, 1), ABC, 2, 0), 2, true));

    assertThat(lost.replica.lacksState()).isFalse();
    assertThat(lost.replica.role()).isEqualTo(RoleKind.FOLLOWER);
    assertThat(lost.last()).isEqualTo(wins ? at(4, 2) : at(3, 1));
  }

  @Test
  void an_empty_log_renews_its_permit_while_the_leader_prepares_the_snapshot() {
    ReplicaFixture empty = ReplicaFixture.follower(new LogEvent.TermStarted(1));
    empty.receive(B, HEARTBEAT);

    empty.receive(B, append(1, LogPosition.ORIGIN, 5));

    assertThat(empty.permitsAsked).isEqualTo(2);
  }
}
