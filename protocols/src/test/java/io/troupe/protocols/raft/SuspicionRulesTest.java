package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.HEARTBEAT_MS;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static io.troupe.protocols.raft.ReplicaFixture.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Followers notice that their leader leads no more although its node lives. */
class SuspicionRulesTest {
  private static ReplicaFixture followerOfB(boolean isAtRest) {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));
    follower.on(new RaftInput.PeerReachable(B));
    follower.receive(B, new AppendEntries(1, at(2, 1), List.of(), 2, 0, isAtRest));
    return follower;
  }

  private static RoleKind roleAfterABeat(ReplicaFixture follower) {
    follower.tickAfterMs(HEARTBEAT_MS);
    return follower.replica.role();
  }

  @Test
  void an_unanswered_request_makes_a_follower_at_rest_stand() {
    ReplicaFixture follower = followerOfB(true);

    follower.on(new RaftInput.RequestUnanswered());

    assertThat(roleAfterABeat(follower)).isEqualTo(RoleKind.CANDIDATE);
    assertThat(follower.replica.isReachable(B)).isTrue();
  }

  @Test
  void an_unanswered_request_means_nothing_to_a_follower_that_gets_heartbeats() {
    ReplicaFixture follower = followerOfB(false);

    follower.on(new RaftInput.RequestUnanswered());

    assertThat(roleAfterABeat(follower)).isEqualTo(RoleKind.FOLLOWER);
  }

  @Test
  void a_leader_that_refuses_a_request_and_does_not_name_itself_is_suspected() {
    ReplicaFixture follower = followerOfB(false);

    follower.on(new RaftInput.RequestRefused(B, Optional.empty()));

    assertThat(roleAfterABeat(follower)).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void other_refusals_change_nothing() {
    ReplicaFixture follower = followerOfB(true);

    follower.on(new RaftInput.RequestRefused(B, Optional.of(B)));
    follower.on(new RaftInput.RequestRefused(C, Optional.empty()));

    assertThat(follower.replica.isResting()).isTrue();
  }

  @Test
  void a_leader_that_stops_tells_its_followers_once() {
    ReplicaFixture leader = ReplicaFixture.servingLeader(log(1));
    RequestPreVote request = new RequestPreVote(leader.term(), leader.last());

    assertThat(leader.replica.stop(0)).containsExactly(send(B, request), send(C, request));
    assertThat(leader.replica.stop(0)).isEmpty();
  }

  @Test
  void a_leader_that_failed_a_safety_check_tells_them_too() {
    ReplicaFixture leader = ReplicaFixture.servingLeader(log(1));
    assertThatIllegalStateException().isThrownBy(() -> leader.persisted(leader.issued() + 1));

    assertThat(leader.replica.stop(0)).hasSize(2).hasOnlyElementsOfType(Output.Send.class);
  }

  @Test
  void a_follower_that_stops_sends_nothing() {
    assertThat(followerOfB(true).replica.stop(0)).isEmpty();
  }
}
