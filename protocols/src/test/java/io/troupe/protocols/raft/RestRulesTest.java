package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.ELECTION_MS;
import static io.troupe.protocols.raft.ReplicaFixture.HEARTBEAT_MS;
import static io.troupe.protocols.raft.ReplicaFixture.MS;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static io.troupe.protocols.raft.ReplicaFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput.PeerReachable;
import io.troupe.protocols.raft.RaftInput.PeerUnreachable;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Groups at rest cost nothing, and wake when anybody needs them. */
class RestRulesTest {
  private static final long LONG_MS = 5_000;

  private static ReplicaFixture followerAtRest() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));
    follower.on(new PeerReachable(B));
    follower.receive(B, new AppendEntries(1, at(2, 1), List.of(), 2, 0, true));
    return follower;
  }

  /** Answers everything that the leader sends, for a time. */
  private static long messagesWithin(ReplicaFixture leader, long ms, NodeId... alive) {
    long messages = 0;
    for (long left = ms; left > 0; left -= HEARTBEAT_MS) {
      List<Output> outputs = leader.tickAfterMs(HEARTBEAT_MS);
      for (Output.Send sent : leader.only(Output.Send.class, outputs)) {
        messages++;
        if (List.of(alive).contains(sent.to())) {
          AppendEntries beat = (AppendEntries) sent.message();
          leader.receive(
              sent.to(), new AppendAccepted(leader.term(), beat.round(), leader.last().index(), 0));
        }
      }
    }
    return messages;
  }

  private static ReplicaFixture leaderAtRest() {
    ReplicaFixture leader = ReplicaFixture.servingLeader(log(1));
    leader.on(new PeerReachable(B));
    leader.on(new PeerReachable(C));
    messagesWithin(leader, 20 * HEARTBEAT_MS, B, C);
    return leader;
  }

  @Test
  void a_leader_with_nothing_to_say_is_silent_and_stays_leader() {
    ReplicaFixture leader = leaderAtRest();

    assertThat(messagesWithin(leader, LONG_MS)).isZero();
    assertThat(leader.replica.role()).isEqualTo(RoleKind.LEADER);
    assertThat(leader.couldHandOver(B)).isTrue();
  }

  @Test
  void leaders_that_came_to_rest_at_about_the_same_time_wake_together() {
    ReplicaFixture early = leaderAtRest();
    ReplicaFixture late = leaderAtRest();
    late.pass(70);

    for (ReplicaFixture leader : List.of(early, late)) {
      leader.on(new PeerReachable(B));
      messagesWithin(leader, 20 * HEARTBEAT_MS, B, C);
    }

    assertThat(late.replica.wakeAtNanos())
        .isEqualTo(early.replica.wakeAtNanos())
        .isGreaterThan(late.nowNanos() + LONG_MS * MS);
  }

  @Test
  void a_leader_whose_followers_nodes_are_not_known_to_live_is_not_silent() {
    ReplicaFixture leader = ReplicaFixture.servingLeader(log(1));

    assertThat(messagesWithin(leader, LONG_MS, B, C)).isEqualTo(2 * LONG_MS / HEARTBEAT_MS);
  }

  @Test
  void a_leader_does_not_rest_before_its_own_disk_has_the_log() {
    ReplicaFixture leader = leaderAtRest();
    leader.propose(1, "a");

    messagesWithin(leader, 10 * HEARTBEAT_MS, B, C);

    assertThat(leader.replica.commitIndex()).isEqualTo(leader.last().index());
    assertThat(leader.replica.wakeAtNanos()).isLessThan(leader.nowNanos() + LONG_MS * MS);
  }

  @Test
  void a_write_wakes_the_group() {
    ReplicaFixture leader = leaderAtRest();

    List<Output> outputs = leader.propose(1, "x");

    assertThat(leader.only(Output.Send.class, outputs))
        .hasSize(2)
        .allMatch(sent -> !((AppendEntries) sent.message()).rest());
    assertThat(messagesWithin(leader, ELECTION_MS, B, C)).isPositive();
  }

  @Test
  void a_leader_that_writes_now_and_then_sends_nothing_else() {
    ReplicaFixture leader = leaderAtRest();

    for (int i = 0; i < 10; i++) {
      List<Output> outputs = leader.propose(i, "x");
      assertThat(leader.only(Output.Send.class, outputs)).hasSize(2);
      leader.sync();
      leader.receive(B, new AppendAccepted(leader.term(), 0, leader.last().index(), 0));
      leader.receive(C, new AppendAccepted(leader.term(), 0, leader.last().index(), 0));
      assertThat(messagesWithin(leader, 2 * HEARTBEAT_MS, B, C)).isZero();
    }
  }

  @Test
  void it_is_heard_within_half_an_election_timeout_also_by_a_follower_that_takes_nothing_more() {
    ReplicaFixture leader = leaderAtRest();
    int most = RaftSettings.defaults().maxInflightFrames();
    for (int i = 0; i < most; i++) {
      leader.propose(i, "x");
    }

    for (int i = 0; i < 3; i++) {
      leader.propose(most + i, "x");
      List<Output> outputs = leader.tickAfterMs(ELECTION_MS / 2);
      assertThat(leader.only(Output.Send.class, outputs)).hasSize(2);
    }
  }

  @Test
  void a_leader_whose_followers_nodes_die_at_rest_steps_down_after_an_election_timeout() {
    ReplicaFixture leader = leaderAtRest();
    leader.pass(LONG_MS);
    leader.on(new PeerUnreachable(B));
    leader.on(new PeerUnreachable(C));

    leader.tickAfterMs(ELECTION_MS - 1);
    assertThat(leader.replica.role()).isEqualTo(RoleKind.LEADER);
    leader.tickAfterMs(1);
    assertThat(leader.replica.role()).isEqualTo(RoleKind.FOLLOWER);
  }

  @Test
  void a_leader_stays_silent_if_it_has_a_quorum_without_the_follower_that_is_lost() {
    ReplicaFixture leader = leaderAtRest();

    leader.on(new PeerUnreachable(C));
    assertThat(messagesWithin(leader, LONG_MS)).isZero();
    assertThat(leader.replica.role()).isEqualTo(RoleKind.LEADER);

    leader.on(new PeerReachable(C));
    assertThat(messagesWithin(leader, ELECTION_MS, B, C)).isPositive();
  }

  @Test
  void a_follower_that_is_back_is_not_offered_the_lead_before_it_has_answered() {
    ReplicaFixture leader = leaderAtRest();
    leader.on(new PeerUnreachable(C));
    leader.pass(LONG_MS);

    leader.on(new PeerReachable(C));

    assertThat(leader.couldHandOver(C)).isFalse();
    assertThat(leader.couldHandOver(B)).isTrue();
  }

  @Test
  void a_node_that_is_no_member_wakes_nobody_when_it_comes_or_goes() {
    ReplicaFixture leader = leaderAtRest();

    leader.on(new PeerReachable(new NodeId("guest")));
    leader.on(new PeerUnreachable(new NodeId("guest")));

    assertThat(messagesWithin(leader, LONG_MS)).isZero();
  }

  @Test
  void a_follower_at_rest_keeps_to_its_leader_and_wakes_it_for_a_replica_that_misses_it() {
    ReplicaFixture follower = followerAtRest();

    assertThat(follower.tickAfterMs(LONG_MS)).isEmpty();
    assertThat(follower.replica.wakeAtNanos()).isGreaterThan(LONG_MS * MS);
    assertThat(follower.receive(C, new RequestPreVote(1, at(2, 1))))
        .containsExactly(
            send(C, new PreVoteReply(1, 2, false)), send(B, new RequestPreVote(1, at(2, 1))));
  }

  @Test
  void it_stands_when_the_leader_on_a_live_node_has_been_silent_for_three_minutes() {
    ReplicaFixture follower = followerAtRest();

    assertThat(follower.tickAfterMs(179_000)).isEmpty();
    follower.tickAfterMs(1_000);

    assertThat(follower.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void it_stands_at_once_when_the_leaders_node_is_lost() {
    ReplicaFixture follower = followerAtRest();
    follower.pass(LONG_MS);

    follower.on(new PeerUnreachable(B));
    follower.tickAfterMs(HEARTBEAT_MS);

    assertThat(follower.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void one_that_misses_the_leader_has_the_others_listen_for_it_again() {
    ReplicaFixture follower = followerAtRest();
    follower.pass(LONG_MS);
    follower.receive(C, new RequestPreVote(1, at(2, 1)));

    follower.pass(ELECTION_MS);

    assertThat(follower.receive(C, new RequestPreVote(1, at(2, 1))))
        .containsExactly(send(C, new PreVoteReply(1, 2, true)));
  }

  @Test
  void a_follower_does_not_rest_if_the_leaders_node_is_not_known_to_live() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));
    follower.receive(B, new AppendEntries(1, at(2, 1), List.of(), 2, 0, true));

    follower.tick();

    assertThat(follower.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }
}
