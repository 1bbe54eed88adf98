package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.Members.Stage.JOINT;
import static io.troupe.protocols.raft.Members.Stage.LEARNING;
import static io.troupe.protocols.raft.Members.Stage.SETTLED;
import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.ABC;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput.ChangeMembers;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.AppendRejected;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.TimeoutNow;
import io.troupe.protocols.raft.Refusal.ChangeInProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a group changes its members (Raft §6, dissertation §4). */
@Tag("Raft-6")
class MembersRulesTest {
  private static final NodeId D = new NodeId("d");

  private final ReplicaFixture leader = ReplicaFixture.servingLeader();

  private Members members() {
    return leader.replica.members();
  }

  private void assertMembers(Members.Stage stage, List<NodeId> voters, List<NodeId> next) {
    assertThat(members().stage()).isEqualTo(stage);
    assertThat(members().voters()).isEqualTo(voters);
    assertThat(members().next()).isEqualTo(next);
  }

  private List<Output> change(NodeId... voters) {
    return leader.on(new ChangeMembers(9, List.of(voters), Optional.empty(), List.of()));
  }

  @Test
  void a_change_that_starts_from_other_members_than_the_leaders_is_refused() {
    long last = leader.last().index();

    List<Output> outputs =
        leader.on(new ChangeMembers(9, List.of(A), Optional.empty(), List.of(A, B)));

    assertThat(leader.only(Output.ProposalRefused.class, outputs)).hasSize(1);
    assertThat(leader.last().index()).isEqualTo(last);
    leader.on(new ChangeMembers(9, List.of(A, B), Optional.empty(), List.of(C, B, A)));
    assertThat(leader.replica.members().next()).containsExactly(A, B);
  }

  /** Everything in the leader's log is durable on these, and it hears so. */
  private void accept(NodeId... nodes) {
    leader.sync();
    for (NodeId node : nodes) {
      long round =
          leader.all(Output.Send.class).stream()
              .filter(sent -> sent.to().equals(node))
              .mapToLong(
                  sent -> sent.message() instanceof AppendEntries append ? append.round() : 0)
              .max()
              .orElse(0);
      leader.receive(node, new AppendAccepted(leader.term(), round, leader.last().index(), 0));
    }
  }

  /** The first entries of a log, of term 1. */
  private static AppendEntries entries(Members first, Members second) {
    List<Frame> frames =
        List.of(Frame.members(1, 1, first.encode()), Frame.members(1, 2, second.encode()));
    return new AppendEntries(1, LogPosition.ORIGIN, frames, 1, 0, false);
  }

  @Test
  void a_new_member_gets_the_log_first_and_does_not_count() {
    change(A, B, C, D);

    assertMembers(LEARNING, ABC.voters(), List.of(A, B, C, D));
    assertThat(leader.all(Output.Send.class)).extracting(Output.Send::to).contains(D);
    long before = leader.replica.commitIndex();
    accept(D);
    assertThat(leader.replica.commitIndex()).isEqualTo(before);
  }

  @Test
  void when_it_has_caught_up_old_and_new_members_decide_jointly_and_then_the_new_ones_alone() {
    change(A, B, D);
    accept(B, D);
    leader.tickAfterMs(ReplicaFixture.HEARTBEAT_MS);
    accept(D);
    leader.tickAfterMs(ReplicaFixture.HEARTBEAT_MS);
    assertThat(members().stage()).isEqualTo(JOINT);

    accept(B);
    assertMembers(SETTLED, List.of(A, B, D), List.of(A, B, D));

    accept(D);
    assertThat(leader.all(Output.MembersCommitted.class))
        .extracting(output -> output.members().stage())
        .endsWith(LEARNING, JOINT, SETTLED);
  }

  @Test
  void a_member_that_leaves_needs_no_one_to_learn() {
    change(A, B);

    assertMembers(JOINT, ABC.voters(), List.of(A, B));
  }

  @Test
  void members_are_told_to_others_when_they_are_committed() {
    change(A, B);

    assertThat(leader.replica.committedMembers().stage()).isEqualTo(SETTLED);
    accept(B);

    assertThat(leader.replica.committedMembers().stage()).isEqualTo(JOINT);
  }

  @Test
  @Tag("P25")
  void a_second_change_waits_for_the_first() {
    change(A, B);
    Members joint = members();

    List<Output> refused = change(A, C);

    assertThat(refused).containsExactly(new Output.ProposalRefused(9, new ChangeInProgress(joint)));
  }

  @Test
  void a_leader_that_has_committed_nothing_yet_changes_no_members() {
    ReplicaFixture isNew = ReplicaFixture.leader();

    List<Output> refused =
        isNew.on(new ChangeMembers(9, List.of(A, B), Optional.empty(), List.of()));

    assertThat(refused).containsExactly(new Output.ProposalRefused(9, new Refusal.LeaderIsNew()));
  }

  @Test
  @Tag("R9")
  void the_next_stage_waits_until_the_last_is_committed() {
    change(A, B);
    leader.sync();
    leader.tickAfterMs(ReplicaFixture.HEARTBEAT_MS);
    assertThat(members().stage()).isEqualTo(JOINT);

    accept(B);

    assertThat(members().stage()).isEqualTo(SETTLED);
  }

  @Test
  @Tag("R19")
  void a_snapshot_carries_the_members_as_of_its_position() {
    ReplicaFixture compacting =
        ReplicaFixture.servingLeader(ReplicaFixture.settings(64 << 20, 0, 256 << 20));
    compacting.propose(8, "x");
    compacting.sync();
    compacting.accept(B, 2);
    compacting.on(new ChangeMembers(9, List.of(A, B), Optional.empty(), List.of()));
    compacting.on(new RaftInput.SnapshotTaken(ReplicaFixture.at(2, 1), 0));

    compacting.tickAfterMs(ReplicaFixture.HEARTBEAT_MS);

    assertThat(compacting.all(Output.SendSnapshotChunk.class))
        .isNotEmpty()
        .allMatch(sent -> sent.members().voters().equals(ABC.voters()));
  }

  @Test
  void a_leader_that_is_only_a_learner_hands_over_when_it_is_asked_to() {
    ReplicaFixture learner = ReplicaFixture.follower();
    Members renewed = ABC.begun(1, Map.of(A, 1L, B, 1L, C, 1L)).renewing(A);
    learner.receive(B, entries(ABC, renewed)); // not known to be committed yet
    learner.tick();
    List.of(B, C).forEach(from -> learner.receive(from, new RaftMessage.PreVoteReply(1, 2, true)));
    learner.sync();
    List.of(B, C).forEach(from -> learner.receive(from, new RaftMessage.VoteReply(2, true, 0)));
    learner.sync();
    assertThat(learner.replica.role()).isEqualTo(RoleKind.LEADER);

    learner.accept(B, learner.last().index());
    learner.accept(C, learner.last().index());
    learner.on(new RaftInput.TransferLeadership(Optional.empty()));

    assertThat(learner.all(Output.Send.class))
        .extracting(Output.Send::message)
        .contains(new TimeoutNow(learner.term()));
  }

  @Test
  void who_does_not_count_stands_only_if_a_candidate_lacks_what_it_holds() {
    Members others = new Members(1, SETTLED, List.of(B, C), List.of(B, C), new TreeMap<>());
    ReplicaFixture removed = ReplicaFixture.follower();
    removed.receive(B, new AppendEntries(1, LogPosition.ORIGIN, List.of(), 0, 0, false));
    removed.receive(B, entries(ABC, others));
    removed.receive(B, new AppendEntries(1, ReplicaFixture.at(2, 1), List.of(), 2, 0, false));
    removed.tick();
    assertThat(removed.replica.role()).isEqualTo(RoleKind.FOLLOWER);

    removed.receive(C, new RequestPreVote(1, ReplicaFixture.at(1, 1)));
    removed.tick();

    assertThat(removed.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void a_change_whose_new_member_does_not_answer_can_be_taken_back() {
    change(A, B, C, D);
    accept(B);

    change(A, B, C);

    assertMembers(SETTLED, ABC.voters(), ABC.voters());
  }

  @Test
  @Tag("R8")
  void a_leader_changes_no_members_before_an_entry_of_its_term_is_committed() {
    ReplicaFixture elected = ReplicaFixture.leader();

    List<Output> refused =
        elected.on(new ChangeMembers(9, List.of(A, B), Optional.empty(), List.of()));

    assertThat(elected.only(Output.ProposalRefused.class, refused)).hasSize(1);
  }

  @Test
  void a_leader_that_is_no_member_any_more_leads_until_it_is_asked_to_hand_over() {
    change(B, C);
    accept(B, C);
    accept(B, C);
    assertThat(members().quorums().contains(A)).isFalse();

    leader.propose(5, "late");
    accept(B, C);
    assertThat(leader.replica.commitIndex()).isEqualTo(leader.last().index());

    leader.on(new RaftInput.TransferLeadership(Optional.empty()));
    assertThat(leader.all(Output.Send.class))
        .extracting(Output.Send::message)
        .contains(new TimeoutNow(leader.term()));
    leader.tickAfterMs(2 * ReplicaFixture.ELECTION_MS);
    assertThat(leader.replica.role()).isEqualTo(RoleKind.FOLLOWER);
    leader.tickAfterMs(10 * ReplicaFixture.ELECTION_MS);
    assertThat(leader.replica.role()).isEqualTo(RoleKind.FOLLOWER);
  }

  /** The leader leaves a group that has b, and the new member d, which has answered last. */
  private void leaveToOldAndNew() {
    change(B, D);
    for (int round = 0; round < 8; round++) {
      accept(B, C);
      leader.tickAfterMs(1);
      accept(D);
    }
    assertMembers(Members.Stage.SETTLED, List.of(B, D), List.of(B, D));
  }

  private void assertHandsOverTo(NodeId successor) {
    leader.on(new RaftInput.TransferLeadership(Optional.empty()));
    accept(B, D);

    assertThat(leader.all(Output.Send.class))
        .filteredOn(sent -> sent.message() instanceof TimeoutNow)
        .extracting(Output.Send::to)
        .containsExactly(successor);
  }

  @ParameterizedTest
  @CsvSource({"true, b", "false, d"})
  void a_leader_that_leaves_prefers_an_older_member_if_that_is_reachable(
      boolean isReachable, String successor) {
    leaveToOldAndNew();
    leader.on(new RaftInput.PeerReachable(isReachable ? B : D));

    assertHandsOverTo(new NodeId(successor));
  }

  @Test
  void the_older_member_is_preferred_also_if_the_new_one_is_a_frame_ahead() {
    leaveToOldAndNew();
    leader.on(new RaftInput.PeerReachable(B));
    leader.propose(5, "late");
    accept(D);

    assertHandsOverTo(B);
  }

  @Test
  void an_older_member_whose_replica_is_silent_on_a_live_node_is_not_preferred() {
    leaveToOldAndNew();
    leader.on(new RaftInput.PeerReachable(B));
    leader.propose(5, "late");
    for (int i = 0; i < 3; i++) {
      leader.tickAfterMs(ReplicaFixture.ELECTION_MS / 3);
      accept(D);
    }

    assertHandsOverTo(D);
  }

  @ParameterizedTest
  @CsvSource({"1, true, true", "2, true, false", "1, false, false"})
  void a_removed_member_that_is_reachable_hears_of_the_leader_after_the_one_that_removed_it(
      long term, boolean isReachable, boolean isTold) {
    ReplicaFixture target = ReplicaFixture.follower();
    target.receive(B, entries(Members.of(List.of(A, B, C, D)), ReplicaFixture.ABC));
    target.receive(B, ReplicaFixture.append(term, target.last(), 2));
    target.on(new RaftInput.PeerReachable(isReachable ? D : C));
    target.receive(B, new TimeoutNow(term));
    target.sync();

    List<Output> elected = target.receive(C, new RaftMessage.VoteReply(term + 1, true, 0));

    assertThat(target.replica.role()).isEqualTo(RoleKind.LEADER);
    assertThat(
            target.only(Output.Send.class, elected).stream().anyMatch(sent -> sent.to().equals(D)))
        .isEqualTo(isTold);
  }

  @Test
  void a_leader_that_is_no_member_any_more_does_not_wait_for_ever_to_be_asked() {
    change(B, C);
    accept(B, C);
    accept(B, C);

    for (int i = 0; i < 6; i++) {
      leader.tickAfterMs(ReplicaFixture.ELECTION_MS - 1);
      accept(B, C);
    }

    assertThat(leader.all(Output.Send.class))
        .extracting(Output.Send::message)
        .contains(new TimeoutNow(leader.term()));
  }

  @Test
  void an_entry_about_members_that_is_replaced_does_not_count_any_more() {
    ReplicaFixture follower = ReplicaFixture.follower();
    Members joint = new Members(1, JOINT, ABC.voters(), List.of(A, B), new TreeMap<>());
    follower.receive(B, entries(ABC, joint));
    assertThat(follower.replica.members()).isEqualTo(joint);

    follower.receive(
        C, new AppendEntries(2, ReplicaFixture.at(1, 1), List.of(Frame.noOp(2, 2)), 0, 0, false));

    assertThat(follower.replica.members()).isEqualTo(ABC);
  }

  @Test
  void who_is_to_leave_may_still_stand_while_that_is_not_committed_and_no_longer() {
    ReplicaFixture follower = ReplicaFixture.follower();
    follower.receive(B, entries(ABC, Members.of(List.of(B, C))));

    follower.tick();
    assertThat(follower.replica.role()).isEqualTo(RoleKind.CANDIDATE);

    follower.receive(B, new AppendEntries(1, ReplicaFixture.at(2, 1), List.of(), 2, 0, false));
    follower.tick();
    assertThat(follower.replica.role()).isEqualTo(RoleKind.FOLLOWER);
  }

  @Test
  void a_leader_that_is_not_known_is_followed_and_a_candidate_answered() {
    ReplicaFixture follower = ReplicaFixture.follower();

    follower.receive(D, new AppendEntries(7, LogPosition.ORIGIN, List.of(), 0, 0, false));
    assertThat(follower.replica.leader()).contains(D);

    follower.tickAfterMs(2 * ReplicaFixture.ELECTION_MS);
    follower.receive(C, new RequestVote(99, ReplicaFixture.at(1, 1), false));
    follower.sync();
    assertThat(follower.all(Output.Send.class))
        .contains(new Output.Send(C, new RaftMessage.VoteReply(99, true, 0)));
  }

  @Test
  void who_was_away_when_it_ceased_to_be_a_member_learns_it_when_it_looks_for_its_leader() {
    change(A, B);
    accept(B, C);
    accept(B);
    leader.pass(20 * ReplicaFixture.ELECTION_MS);
    accept(B);
    leader.tick();
    accept(B);

    List<Output> outputs =
        leader.receive(C, new RequestPreVote(leader.term(), ReplicaFixture.at(1, 1)));

    assertThat(leader.only(Output.Send.class, outputs))
        .anyMatch(sent -> sent.to().equals(C) && sent.message() instanceof AppendEntries);
  }

  @Test
  void a_replica_whose_majority_is_lost_goes_on_alone_as_another_group_when_people_say_so() {
    Members before = new Members(7, SETTLED, List.of(A, B, C), List.of(A, B, C), new TreeMap<>());
    ReplicaFixture left = ReplicaFixture.followerIn(before);
    left.receive(B, entries(before, before));
    List<Output> whileBLeads = left.on(new RaftInput.GoOnAlone(9));
    assertThat(left.only(Output.ProposalRefused.class, whileBLeads)).hasSize(1);

    left.tick();
    left.on(new RaftInput.GoOnAlone(9));
    left.sync();
    left.tick();
    left.sync();
    left.sync();

    assertThat(left.replica.role()).isEqualTo(RoleKind.LEADER);
    assertThat(left.replica.members().voters()).containsExactly(A);
    assertThat(left.term()).as("beyond the terms of the lost members").isGreaterThan(1_000_000);
    assertThat(left.replica.commitIndex()).isEqualTo(left.last().index());
    long term = left.term();
    left.on(
        new RaftInput.Received(
            B,
            new RaftHeader(7, 1, 1),
            new AppendEntries(term + 5, left.last(), List.of(), 1, 0, false)));
    assertThat(left.term()).isEqualTo(term);
    assertThat(left.all(Output.OtherGroup.class)).hasSize(1);
  }

  @Test
  void a_replica_without_a_log_has_nothing_to_go_on_from() {
    ReplicaFixture empty = ReplicaFixture.follower();

    List<Output> outputs = empty.on(new RaftInput.GoOnAlone(9));

    assertThat(empty.only(Output.ProposalRefused.class, outputs)).hasSize(1);
    assertThat(empty.last().index()).isZero();
  }

  @Test
  void a_member_whose_disk_has_lost_what_it_acknowledged_is_named_once() {
    leader.propose(10, "x");
    leader.sync();
    long last = leader.last().index();
    leader.accept(C, last);

    AppendRejected lacksIt = new AppendRejected(leader.term(), 0, last, ReplicaFixture.at(1, 1));
    leader.receive(C, 2, lacksIt);
    leader.receive(C, 2, lacksIt);

    assertThat(leader.all(Output.EntriesLost.class)).containsExactly(new Output.EntriesLost(C));
  }

  @Test
  void a_member_that_was_only_behind_when_it_stopped_stays_one() {
    leader.accept(C, 1);
    leader.propose(10, "x");
    leader.sync();
    long last = leader.last().index();

    leader.receive(C, 2, new AppendRejected(leader.term(), 0, last, ReplicaFixture.at(1, 1)));
    leader.receive(C, 2, new AppendAccepted(leader.term(), 0, last, 0));

    assertThat(leader.all(Output.EntriesLost.class)).isEmpty();
  }

  @Test
  void a_group_that_is_destroyed_takes_nothing_more_and_keeps_only_that_it_ended() {
    leader.propose(10, "x");
    change();
    accept(B);

    assertThat(members().isDestroyed()).isTrue();
    assertThat(leader.only(Output.ProposalRefused.class, leader.propose(11, "y"))).hasSize(1);
    assertThat(leader.only(Output.ProposalRefused.class, change(A, B))).hasSize(1);
    leader.on(new RaftInput.SnapshotTaken(leader.last(), 0));
    assertThat(leader.replica.log().frames()).isEmpty();
    assertThat(members().isDestroyed()).isTrue();
    leader.sync();
    ReplicaFixture next = ReplicaFixture.started(leader.journal().toArray(LogEvent[]::new));
    assertThat(next.all(Output.RestoreSnapshot.class)).isEmpty();
    assertThat(next.all(Output.MembersCommitted.class)).hasSize(1);
  }

  @Test
  @Tag("R7")
  void what_a_member_said_before_it_left_does_not_count_when_it_is_back_with_an_empty_disk() {
    change(A, B);
    accept(B, C);
    accept(B);
    for (int i = 0; i < 12; i++) { // until C gets nothing more
      leader.tickAfterMs(ReplicaFixture.ELECTION_MS - 1);
      accept(B);
    }
    change(A, B, C);
    accept(B);
    long commit = leader.replica.commitIndex();
    leader.propose(10, "x");

    leader.receive(C, new AppendAccepted(leader.term(), 0, leader.last().index(), 0));

    assertThat(leader.replica.commitIndex()).isEqualTo(commit);
  }
}
