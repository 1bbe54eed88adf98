package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.leaderless;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static io.troupe.protocols.raft.ReplicaFixture.persist;
import static io.troupe.protocols.raft.ReplicaFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent.VoteCast;
import io.troupe.protocols.raft.Output.ProposalAppended;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.TimeoutNow;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("diss-3.10")
class TransferRulesTest {
  @Test
  void the_target_is_told_to_start_when_it_holds_the_whole_log() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    leader.propose(1, "x");
    leader.sync();

    List<Output> before = leader.transferTo(B);
    List<Output> after = leader.accept(B, 2);

    assertThat(before).isEmpty();
    assertThat(after).contains(send(B, new TimeoutNow(1)));
  }

  @Test
  void the_target_is_not_told_before_all_that_clients_asked_is_committed() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    leader.propose(1, "x");
    leader.transferTo(B);

    List<Output> notDurableHere = leader.accept(B, 2);

    assertThat(notDurableHere).doesNotContain(send(B, new TimeoutNow(1)));
    assertThat(leader.sync()).contains(send(B, new TimeoutNow(1)));
  }

  @Test
  void the_target_starts_an_election_at_once_and_without_pre_votes() {
    ReplicaFixture target = ReplicaFixture.follower(log(1));
    target.receive(B, append(1, at(1, 1), 0));

    List<Output> told = target.receive(B, new TimeoutNow(1));

    assertThat(told)
        .containsExactly(
            persist(2, new VoteCast(2, A)),
            leaderless(RoleKind.CANDIDATE, 2, "the leader handed over"));
    assertThat(target.sync()).contains(send(C, new RequestVote(2, at(1, 1), true)));
  }

  @Test
  void a_leader_that_handed_over_hears_of_the_next_also_if_it_is_no_member_any_more() {
    NodeId removed = new NodeId("d");
    ReplicaFixture target = ReplicaFixture.follower(log(1));
    target.receive(removed, append(1, at(1, 1), 0));
    target.receive(removed, new TimeoutNow(1));
    target.sync();

    List<Output> elected = target.receive(C, new VoteReply(2, true, 0));

    assertThat(target.only(Output.Send.class, elected))
        .extracting(Output.Send::to)
        .contains(removed);
  }

  @Test
  void voters_do_not_hold_back_for_the_leader_that_handed_over() {
    ReplicaFixture voter = ReplicaFixture.follower(log(1));
    voter.receive(B, append(1, at(1, 1), 0));

    voter.receive(C, new RequestVote(2, at(1, 1), true));

    assertThat(voter.sync()).containsExactly(send(C, new VoteReply(2, true, 0)));
  }

  @Test
  void a_transfer_that_does_not_succeed_in_time_gives_writes_back() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    leader.transferTo(B);
    for (int beat = 0; beat < 6; beat++) {
      leader.accept(B, 1);
      leader.tick();
    }

    assertThat(leader.only(ProposalAppended.class, leader.propose(1, "x"))).hasSize(1);
  }

  @Test
  void a_follower_that_answers_and_has_everything_could_lead_at_once() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();

    assertThat(leader.couldHandOver(B)).isTrue();
  }

  @Test
  void a_follower_that_is_behind_or_silent_could_not() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    assertThat(leader.couldHandOver(C)).isFalse();

    for (int beat = 0; beat < 4; beat++) {
      leader.accept(C, 1);
      leader.tick();
    }

    assertThat(leader.couldHandOver(B)).isFalse();
  }

  @Test
  void a_leader_whose_disk_stays_behind_its_followers_names_one_of_them_once() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    for (int write = 2; write < 110; write++) {
      long durable = leader.issued();
      leader.propose(write, "x");
      leader.accept(B, write);
      leader.accept(C, write);
      leader.persisted(durable);
      assertThat(leader.successorOfSlowDisk()).as("after %d ms", 50 * (write - 2)).isEmpty();
      if (write == 101) {
        leader.pass(50);
        assertThat(leader.successorOfSlowDisk()).contains(B);
      } else {
        leader.tickAfterMs(50);
      }
    }
  }

  @Test
  void an_order_of_an_older_term_is_ignored() {
    ReplicaFixture follower = ReplicaFixture.follower(log(3));

    assertThat(follower.receive(B, new TimeoutNow(2))).isEmpty();
  }
}
