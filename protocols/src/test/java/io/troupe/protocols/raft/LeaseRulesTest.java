package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.MS;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Frame;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import io.troupe.protocols.support.Beat;
import io.troupe.protocols.support.Support;
import io.troupe.protocols.support.SupportTable;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A leader may be certain of being the only one, as long as a quorum has promised it. */
class LeaseRulesTest {
  private static final long SUPPORT_MS = 800;

  private final SupportTable here = new SupportTable(SUPPORT_MS * MS, 1, 0);
  private final Support ofB = here.meet(B, 0);

  /** What node b knows of this one. */
  private final SupportTable atB = new SupportTable(SUPPORT_MS * MS, 1, 0);

  private final Support atBOfA = atB.meet(ReplicaFixture.A, 0);

  /** Has the nodes a and b support each other from now on. */
  private void beat(long nowNanos) {
    for (int i = 0; i < 2; i++) {
      atBOfA.onBeat(ofB.beat(nowNanos), nowNanos);
      ofB.onBeat(atBOfA.beat(nowNanos), nowNanos);
    }
  }

  /** Returns a leader that has committed in its term, with the support of b. */
  private ReplicaFixture leaderWithLease() {
    return leaderWithLease(log(1));
  }

  private ReplicaFixture leaderWithLease(LogEvent... journal) {
    ReplicaFixture leader = ReplicaFixture.withLeases(here, journal);
    leader.pass(SUPPORT_MS); // what an earlier life may have promised ends
    leader.tick();
    leader.winPreVote().winVote();
    beat(leader.nowNanos());
    long support = atB.given(ReplicaFixture.A, leader.nowNanos());
    leader.receive(B, new AppendAccepted(leader.term(), 0, leader.last().index(), support));
    return leader;
  }

  @Test
  void reads_need_no_round_trip_while_a_quorum_supports_the_leader() {
    ReplicaFixture leader = leaderWithLease();

    assertThat(leader.only(Output.ReadReady.class, leader.read(1))).hasSize(1);

    leader.pass(SUPPORT_MS);
    assertThat(leader.only(Output.ReadReady.class, leader.read(2))).isEmpty();
  }

  @Test
  void support_that_was_given_anew_is_not_the_support_on_which_the_lease_stands() {
    ReplicaFixture leader = leaderWithLease();
    atB.withdraw(ReplicaFixture.A); // b helps another leader
    beat(leader.nowNanos());

    assertThat(leader.replica.leaseUntilNanos(leader.nowNanos())).isLessThan(leader.nowNanos());
  }

  @Test
  void a_leader_that_hands_over_relies_on_nobody_any_more() {
    ReplicaFixture leader = leaderWithLease();

    leader.transferTo(B);

    assertThat(leader.only(Output.ReadReady.class, leader.read(1))).isEmpty();
  }

  @Test
  void members_change_for_good_only_when_nobody_relies_on_the_old_ones() {
    ReplicaFixture leader = leaderWithLease(new LogEvent[0]);
    leader.read(1);

    leader.on(
        new RaftInput.ChangeMembers(2, List.of(ReplicaFixture.A, B), Optional.empty(), List.of()));
    leader.sync();
    leader.accept(B, leader.last().index());
    leader.tick();
    assertThat(leader.replica.members().stage()).isEqualTo(Members.Stage.JOINT);

    for (long from = leader.nowNanos(); leader.nowNanos() - from < SUPPORT_MS * MS; ) {
      leader.accept(B, leader.last().index());
      leader.tick();
    }
    assertThat(leader.replica.members().stage()).isEqualTo(Members.Stage.SETTLED);
  }

  @Test
  void a_second_voter_is_not_renewed_while_somebody_relies_on_a_lease_from_before_the_first() {
    ReplicaFixture leader = leaderWithLease(new LogEvent[0]);
    leader.read(1);
    leader.on(new RaftInput.ChangeMembers(2, List.of(), Optional.of(C), List.of()));
    leader.sync();
    leader.accept(B, leader.last().index());
    assertThat(leader.replica.commitIndex()).isEqualTo(leader.last().index());

    List<Output> second =
        leader.on(new RaftInput.ChangeMembers(3, List.of(), Optional.of(B), List.of()));

    assertThat(leader.only(Output.ProposalRefused.class, second)).hasSize(1);
  }

  /** The lease stands on a, b and c. Of the voters a, d and e, the last two would be a quorum. */
  @Test
  void a_second_renewal_also_waits_for_the_old_lease_if_the_first_voter_was_removed_meanwhile() {
    NodeId d = new NodeId("d");
    NodeId e = new NodeId("e");
    Members five = Members.of(List.of(ReplicaFixture.A, B, C, d, e));
    ReplicaFixture leader =
        ReplicaFixture.withLeases(
            here,
            new LogEvent.TermStarted(1),
            new LogEvent.FrameAppended(Frame.members(1, 1, five.encode())));
    leader.pass(SUPPORT_MS);
    leader.tick();
    leader.receive(C, new RaftMessage.PreVoteReply(1, 2, true));
    leader.winPreVote().receive(C, new VoteReply(2, true, 0));
    leader.winVote();
    long now = leader.nowNanos();
    for (NodeId node : List.of(B, C)) {
      Support support = here.meet(node, now);
      support.onBeat(new Beat(1, support.beat(now).count(), 7), now);
      leader.receive(node, new AppendAccepted(2, 0, leader.last().index(), 7));
    }
    Runnable commit =
        () -> {
          leader.sync();
          List.of(d, e).forEach(node -> leader.accept(node, leader.last().index()));
        };
    commit.run();
    assertThat(leader.only(Output.ReadReady.class, leader.read(1)))
        .singleElement()
        .matches(ready -> ready.leaseUntilNanos() > now);
    List<NodeId> four = List.of(ReplicaFixture.A, C, d, e);
    leader.on(new RaftInput.ChangeMembers(2, List.of(), Optional.of(B), List.of()));
    commit.run();
    leader.on(new RaftInput.ChangeMembers(3, four, Optional.empty(), List.of()));
    commit.run();
    RaftInput renewC = new RaftInput.ChangeMembers(4, List.of(), Optional.of(C), List.of());

    leader.on(renewC);
    assertThat(leader.replica.members().voters()).isEqualTo(four);

    leader.pass(SUPPORT_MS);
    commit.run();
    leader.on(renewC);
    assertThat(leader.replica.members().voters()).containsExactly(ReplicaFixture.A, d, e);
  }

  @Test
  void a_leader_whose_hand_over_fails_begins_a_new_term_as_it_gets_no_lease_in_this_one() {
    ReplicaFixture leader = leaderWithLease();
    long term = leader.term();
    leader.transferTo(B);
    for (int beat = 0; beat < 6; beat++) {
      leader.accept(B, leader.last().index());
      leader.tick();
    }

    assertThat(leader.term()).isEqualTo(term + 1);
    assertThat(leader.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void a_new_leader_commits_as_soon_as_the_old_lease_ends_and_not_at_its_next_heartbeat() {
    ReplicaFixture leader = ReplicaFixture.withLeases(here, log(1));
    leader.pass(SUPPORT_MS);
    leader.tick();
    leader.winPreVote();
    long oldLeaseEnds = leader.nowNanos() + 7 * MS;
    leader.receive(B, new VoteReply(leader.term(), true, 7 * MS));
    leader.sync();
    leader.accept(B, leader.last().index());

    leader.tick();

    assertThat(leader.nowNanos()).isEqualTo(oldLeaseEnds);
    assertThat(leader.all(Output.Apply.class)).isNotEmpty();
    assertThat(leader.replica.wakeAtNanos()).isGreaterThan(oldLeaseEnds);
  }

  @Test
  void a_new_leader_commits_nothing_while_another_may_be_certain_to_lead() {
    ReplicaFixture leader = ReplicaFixture.withLeases(here, log(1));
    leader.pass(SUPPORT_MS);
    leader.tick();
    leader.winPreVote();
    leader.receive(B, new VoteReply(leader.term(), true, 200 * MS));
    leader.sync();

    leader.accept(B, leader.last().index());
    assertThat(leader.all(Output.Apply.class)).isEmpty();

    leader.tickAfterMs(200);
    assertThat(leader.all(Output.Apply.class)).isNotEmpty();
  }

  /** Nobody's answer reminds it. */
  @Test
  void a_group_of_one_that_stood_still_until_the_lease_was_over_commits_then() {
    ReplicaFixture leader = ReplicaFixture.alone(RaftSettings.defaults(), here, log(1));
    leader.tick();
    leader.sync();
    leader.sync();
    assertThat(leader.replica.role()).isEqualTo(RoleKind.LEADER);
    assertThat(leader.all(Output.Apply.class)).isEmpty();

    leader.tickAfterMs(10 * SUPPORT_MS);

    assertThat(leader.all(Output.Apply.class)).isNotEmpty();
  }

  @Test
  void a_new_leader_does_not_hand_over_while_another_may_be_certain_to_lead() {
    ReplicaFixture leader = ReplicaFixture.withLeases(here, log(1));
    leader.pass(SUPPORT_MS);
    leader.tick();
    leader.winPreVote();
    leader.receive(B, new VoteReply(leader.term(), true, 200 * MS));
    leader.sync();
    leader.accept(B, leader.last().index());

    leader.transferTo(B);
    assertThat(leader.all(Output.Send.class))
        .noneMatch(sent -> sent.message() instanceof RaftMessage.TimeoutNow);

    leader.tickAfterMs(200);
    assertThat(leader.all(Output.Send.class))
        .anyMatch(sent -> sent.message() instanceof RaftMessage.TimeoutNow);
  }

  @Test
  void a_voter_says_for_how_long_its_former_leader_may_rely_on_it() {
    ReplicaFixture voter = ReplicaFixture.withLeases(here, log(1, 1));
    voter.pass(2 * SUPPORT_MS);
    beat(voter.nowNanos());
    voter.receive(B, new AppendEntries(1, at(2, 1), List.of(), 2, 0, false));
    voter.pass(300);

    assertThat(promised(voter, C)).isEqualTo((SUPPORT_MS - 300) * MS);
  }

  @Test
  void a_voter_that_starts_anew_has_not_forgotten_it() {
    ReplicaFixture voter = ReplicaFixture.withLeases(here, log(1, 1));
    voter.pass(100);

    assertThat(promised(voter, C)).isEqualTo((SUPPORT_MS - 100) * MS);
  }

  @Test
  void a_replica_that_starts_anew_in_a_living_process_has_not_forgotten_it() {
    long later = 10 * SUPPORT_MS * MS;
    beat(later);
    long support = here.given(B, later);

    ReplicaFixture voter = ReplicaFixture.withLeases(here, log(1, 1));
    voter.pass(10 * SUPPORT_MS + 100);

    assertThat(promised(voter, C)).isEqualTo((SUPPORT_MS - 100) * MS);
    assertThat(here.given(B, later)).isNotEqualTo(support);
  }

  /** It is a part of the quorum on which its lease stands, and may be the only one that votes. */
  @Test
  void a_deposed_leader_says_for_how_long_others_rely_on_its_lease() {
    ReplicaFixture leader = leaderWithLease();
    long until = leader.only(Output.ReadReady.class, leader.read(1)).get(0).leaseUntilNanos();
    long next = leader.term() + 1;
    leader.receive(C, new AppendAccepted(next, 0, 0, 0));
    leader.pass(50);

    long promised = promised(leader, C, new RequestVote(next, leader.last(), false));

    // Its clock may be a tenth slow, and that of the candidate a tenth fast.
    assertThat(promised).isPositive().isGreaterThan((until - leader.nowNanos()) * 11 / 9);
  }

  @Test
  void a_late_request_after_a_hand_over_does_not_end_the_promise_to_the_leader_of_its_term() {
    ReplicaFixture voter = ReplicaFixture.withLeases(here, log(1, 1));
    voter.pass(2 * SUPPORT_MS);
    beat(voter.nowNanos());
    voter.receive(B, new AppendEntries(2, at(2, 1), List.of(), 2, 0, false));
    voter.sync();
    promised(voter, C, new RequestVote(2, at(2, 1), true));
    voter.pass(400);

    assertThat(promised(voter, C, new RequestVote(3, at(2, 1), false)))
        .isEqualTo((SUPPORT_MS - 400) * MS);
  }

  @Test
  void a_vote_after_a_hand_over_makes_the_next_leader_wait_for_nobody() {
    ReplicaFixture voter = ReplicaFixture.withLeases(here, log(1, 1));
    voter.pass(2 * SUPPORT_MS);
    beat(voter.nowNanos());
    voter.receive(B, new AppendEntries(1, at(2, 1), List.of(), 2, 0, false));

    assertThat(promised(voter, C, new RequestVote(2, at(2, 1), true))).isZero();
  }

  private static long promised(ReplicaFixture voter, NodeId candidate) {
    return promised(voter, candidate, new RequestVote(2, at(2, 1), false));
  }

  private static long promised(ReplicaFixture voter, NodeId candidate, RequestVote request) {
    List<Output> outputs = voter.receive(candidate, request);
    outputs = outputs.isEmpty() ? outputs : concat(outputs, voter.sync());
    return voter.only(Output.Send.class, outputs).stream()
        .map(Output.Send::message)
        .filter(VoteReply.class::isInstance)
        .map(VoteReply.class::cast)
        .filter(VoteReply::granted)
        .findFirst()
        .orElseThrow()
        .promisedNanos();
  }

  private static List<Output> concat(List<Output> first, List<Output> second) {
    return java.util.stream.Stream.concat(first.stream(), second.stream()).toList();
  }
}
