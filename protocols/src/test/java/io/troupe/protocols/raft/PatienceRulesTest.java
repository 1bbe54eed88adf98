package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.ELECTION_MS;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static io.troupe.protocols.raft.ReplicaFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.raft.RaftInput.PeerReachable;
import io.troupe.protocols.raft.RaftInput.PeerUnreachable;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.TimeoutNow;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import org.junit.jupiter.api.Test;

/** In an election a replica is waited for longer while its node is known to live, and only then. */
class PatienceRulesTest {
  private static final long NEARLY_TOO_LONG_MS = 3 * ELECTION_MS - 1;

  private static ReplicaFixture candidateThatHasWaited() {
    ReplicaFixture candidate = ReplicaFixture.candidate(log(1, 1));
    candidate.on(new PeerReachable(B));
    candidate.tickAfterMs(NEARLY_TOO_LONG_MS);
    return candidate;
  }

  private static ReplicaFixture voterForB() {
    ReplicaFixture voter = ReplicaFixture.follower(log(1, 1));
    voter.on(new PeerReachable(B));
    voter.receive(B, new RequestVote(2, at(2, 1), true));
    return voter;
  }

  @Test
  void a_late_vote_still_counts() {
    ReplicaFixture candidate = candidateThatHasWaited();

    candidate.receive(B, new VoteReply(2, true, 0));

    assertThat(candidate.replica.role()).isEqualTo(RoleKind.LEADER);
  }

  @Test
  void a_candidate_begins_anew_when_the_only_node_that_lives_has_refused() {
    ReplicaFixture candidate = candidateThatHasWaited();

    candidate.receive(B, new VoteReply(2, false, 0));

    assertThat(candidate.tickAfterMs(0)).contains(send(B, new RequestPreVote(2, at(2, 1))));
  }

  @Test
  void a_voter_does_not_stand_against_its_slow_candidate() {
    ReplicaFixture voter = voterForB();

    voter.tickAfterMs(NEARLY_TOO_LONG_MS);

    assertThat(voter.replica.role()).isEqualTo(RoleKind.FOLLOWER);
  }

  @Test
  void a_voter_stands_an_election_timeout_after_its_candidate_is_lost() {
    ReplicaFixture voter = voterForB();

    voter.on(new PeerUnreachable(B));
    voter.tickAfterMs(ELECTION_MS);

    assertThat(voter.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void a_leader_appends_nothing_while_its_slow_successor_stands() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    leader.on(new PeerReachable(B));
    assertThat(leader.transferTo(B)).contains(send(B, new TimeoutNow(leader.term())));

    leader.tickAfterMs(NEARLY_TOO_LONG_MS);
    assertThat(leader.propose(1, "x")).singleElement().isInstanceOf(Output.ProposalRefused.class);
    leader.tickAfterMs(1);
    assertThat(leader.propose(2, "x")).anyMatch(Output.ProposalAppended.class::isInstance);
  }

  /** The leader has stepped down, and only the other follower was told. */
  @Test
  void a_follower_with_the_longer_log_stands_soon_if_another_misses_the_leader_too() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));
    follower.on(new PeerReachable(B));
    follower.receive(B, append(1, at(2, 1), 2));
    follower.pass(NEARLY_TOO_LONG_MS + 1);

    follower.receive(C, new RequestPreVote(1, at(1, 1)));
    follower.tickAfterMs(ELECTION_MS);

    assertThat(follower.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void a_follower_helps_nobody_against_its_slow_leader() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));
    follower.on(new PeerReachable(B));
    follower.receive(B, append(1, at(2, 1), 2));
    RequestPreVote request = new RequestPreVote(1, at(2, 1));

    follower.pass(NEARLY_TOO_LONG_MS);
    assertThat(follower.receive(C, request))
        .containsExactly(send(C, new PreVoteReply(1, 2, false)));
    follower.pass(1);
    assertThat(follower.receive(C, request)).containsExactly(send(C, new PreVoteReply(1, 2, true)));
  }
}
