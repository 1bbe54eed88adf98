package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Output.OtherGroup;
import io.troupe.protocols.raft.RaftInput.ChangeMembers;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import io.troupe.protocols.raft.Refusal.NoSuchChange;
import io.troupe.protocols.support.Promises;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node whose disk was lost is not the member that it was (I14, R9). */
@Tag("I14")
class LogIdentityRulesTest {
  private static final long GROUP = 1;
  private static final long FIRST = 1;
  private static final long OTHER = 77;
  private static final long TEN_SECONDS_MS = 10_000;

  private static List<Output> receive(
      ReplicaFixture to, NodeId from, long group, long log, RaftMessage message) {
    return to.on(new RaftInput.Received(from, new RaftHeader(group, log, log), message));
  }

  /** A follower whose log says that a, b and c have their first logs. */
  private static ReplicaFixture member() {
    Members named = ReplicaFixture.ABC.begun(GROUP, Map.of(A, FIRST, B, FIRST, C, FIRST));
    return ReplicaFixture.followerIn(named);
  }

  @Test
  void a_group_begins_when_all_its_first_members_agree() {
    ReplicaFixture candidate = ReplicaFixture.preCandidate();

    candidate.receive(B, new PreVoteReply(0, 1, true));
    assertThat(candidate.term()).isZero();
    assertThat(candidate.replica.missingToBegin()).containsExactly(C);
    candidate.receive(C, new PreVoteReply(0, 1, true));
    candidate.sync();
    candidate.receive(B, new VoteReply(1, true, 0));
    assertThat(candidate.replica.role()).isEqualTo(RoleKind.CANDIDATE);
    candidate.receive(C, new VoteReply(1, true, 0));

    assertThat(candidate.replica.role()).isEqualTo(RoleKind.LEADER);
    assertThat(candidate.replica.members().logs()).containsOnlyKeys(A, B, C);
  }

  /** Thousands of groups that begin at once would else keep each other from it. */
  @Test
  void a_replica_waits_for_its_first_members_with_less_and_less_effort_until_a_node_appears() {
    ReplicaFixture candidate = ReplicaFixture.preCandidate();

    long early = questionsWithin(candidate, TEN_SECONDS_MS);
    long late = questionsWithin(candidate, TEN_SECONDS_MS);
    candidate.on(new RaftInput.PeerReachable(C));
    long soon = questionsWithin(candidate, ReplicaFixture.ELECTION_MS);

    assertThat(late).isLessThan(early / 2).isPositive();
    assertThat(soon).isGreaterThanOrEqualTo(4);
  }

  private static long questionsWithin(ReplicaFixture candidate, long ms) {
    long questions = 0;
    for (long left = ms; left > 0; left -= ReplicaFixture.HEARTBEAT_MS) {
      List<Output> outputs = candidate.tickAfterMs(ReplicaFixture.HEARTBEAT_MS);
      questions += candidate.only(Output.Send.class, outputs).size();
    }
    return questions;
  }

  @Test
  void what_a_member_with_another_log_acknowledges_or_votes_does_not_count() {
    ReplicaFixture leader = ReplicaFixture.leader();
    receive(leader, B, GROUP, OTHER, new AppendAccepted(1, 0, 1, 0));
    assertThat(leader.replica.commitIndex()).isZero();

    ReplicaFixture candidate = member();
    candidate.tick();
    receive(candidate, B, GROUP, OTHER, new PreVoteReply(1, 2, true));
    assertThat(candidate.term()).isEqualTo(1);
  }

  @Test
  void a_replica_that_has_lost_its_log_may_follow_and_does_not_stand() {
    ReplicaFixture wiped = ReplicaFixture.follower(new LogEvent.Started(OTHER));
    Members named = ReplicaFixture.ABC.begun(GROUP, Map.of(A, FIRST, B, FIRST, C, FIRST));
    Frame first = Frame.members(3, 1, named.encode());

    receive(wiped, B, GROUP, FIRST, append(3, LogPosition.ORIGIN, 1, first));
    wiped.tick();

    assertThat(wiped.last()).isEqualTo(at(1, 3));
    assertThat(wiped.replica.role()).isEqualTo(RoleKind.FOLLOWER);
  }

  /** A configuration that names other voters on one node may have begun two groups. */
  @Test
  void another_group_of_the_same_name_is_not_heard_and_told_once() {
    ReplicaFixture member = member();

    List<Output> first =
        receive(member, B, OTHER, FIRST, append(9, LogPosition.ORIGIN, 1, Frame.noOp(9, 1)));
    List<Output> second = receive(member, B, OTHER, FIRST, new RequestVote(9, at(9, 9), false));

    assertThat(first).containsExactly(new OtherGroup(B));
    assertThat(second).isEmpty();
    assertThat(member.last()).isEqualTo(at(1, 1));
  }

  /** A first leader that loses its first entry leaves messages of a group that never began. */
  @Test
  void a_late_message_of_a_member_is_not_taken_for_another_group() {
    ReplicaFixture member = member();
    receive(member, C, GROUP, FIRST, append(3, at(1, 1), 1));
    RaftMessage late = append(2, LogPosition.ORIGIN, 0, Frame.noOp(2, 1));
    NodeId stranger = new NodeId("stranger");

    assertThat(receive(member, B, OTHER, FIRST, late)).isEmpty();
    assertThat(receive(member, stranger, OTHER, FIRST, late))
        .containsExactly(new OtherGroup(stranger));
  }

  @Test
  void a_member_whose_disk_was_lost_comes_back_as_a_new_one() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();

    leader.on(new ChangeMembers(9, List.of(), Optional.of(C), List.of()));
    assertThat(leader.replica.members().voters()).containsExactly(A, B);
    assertThat(leader.replica.members().learners()).containsExactly(C);
    for (int beat = 0; beat < 4; beat++) {
      leader.sync();
      leader.accept(B, leader.last().index());
      receive(
          leader,
          C,
          GROUP,
          OTHER,
          new AppendAccepted(1, lastRoundTo(leader, C), leader.last().index(), 0));
      leader.tickAfterMs(ReplicaFixture.HEARTBEAT_MS);
    }

    assertThat(leader.replica.members().voters()).containsExactly(A, B, C);
    assertThat(leader.replica.members().logOf(C)).isEqualTo(OTHER);
  }

  private static long lastRoundTo(ReplicaFixture leader, NodeId to) {
    return leader.all(Output.Send.class).stream()
        .filter(sent -> sent.to().equals(to))
        .mapToLong(sent -> sent.message() instanceof AppendEntries append ? append.round() : 0)
        .max()
        .orElse(0);
  }

  @Test
  void a_member_that_has_not_heard_of_the_new_log_follows_it_and_votes_for_it() {
    ReplicaFixture behind = member();

    receive(behind, C, GROUP, OTHER, append(2, at(1, 1), 1, Frame.noOp(2, 2)));
    assertThat(behind.replica.leader()).contains(C);

    behind.tickAfterMs(2 * ReplicaFixture.ELECTION_MS);
    receive(behind, C, GROUP, OTHER, new RequestVote(9, at(7, 3), false));
    behind.sync();
    assertThat(behind.all(Output.Send.class))
        .contains(new Output.Send(C, new VoteReply(9, true, 0)));
  }

  /** A group of one that has grown, and lost its first node's disk. */
  @Test
  void a_new_disk_in_the_place_of_a_lost_one_begins_no_group_and_votes_for_none() {
    PersistentState empty = new PersistentState();
    RaftReplica replica =
        new RaftReplica(
            RaftSettings.defaults(),
            A,
            Members.of(List.of(A)),
            false,
            empty,
            () -> 0L,
            Promises.NONE,
            CatchUpPermit.ALWAYS);
    replica.start(OTHER, 0);
    replica.on(new RaftInput.Persisted(1), 0);

    replica.on(new RaftInput.Tick(), replica.wakeAtNanos());
    List<Output> outputs =
        replica.on(ReplicaFixture.received(B, 1, new RequestVote(1, LogPosition.ORIGIN, false)), 0);
    replica.on(new RaftInput.Persisted(2), 0);

    assertThat(replica.role()).isEqualTo(RoleKind.FOLLOWER);
    assertThat(outputs)
        .doesNotContain(new Output.Send(B, new VoteReply(1, true, 0)))
        .noneMatch(output -> output.toString().contains("VoteCast"));
  }

  @Test
  void of_two_groups_of_one_name_a_node_without_a_log_follows_the_first_that_it_hears() {
    ReplicaFixture empty = ReplicaFixture.follower();

    receive(empty, B, GROUP, FIRST, append(1, LogPosition.ORIGIN, 0));
    List<Output> second = receive(empty, C, OTHER, FIRST, append(1, LogPosition.ORIGIN, 0));

    assertThat(second).containsExactly(new OtherGroup(C));
    assertThat(empty.replica.leader()).contains(B);

    // B died before its first entry was durable, and C has begun the group anew.
    receive(empty, C, OTHER, FIRST, append(2, LogPosition.ORIGIN, 0));
    assertThat(empty.replica.leader()).contains(C);
  }

  @Test
  void two_members_that_lost_their_disks_are_renewed_at_once() {
    NodeId d = new NodeId("d");
    NodeId e = new NodeId("e");
    Members five = Members.of(List.of(A, B, C, d, e));

    Members both = five.renewing(e).renewing(d);

    assertThat(both.voters()).containsExactly(A, B, C);
    assertThat(both.learners()).containsExactly(d, e);
  }

  @Test
  void a_voter_is_not_renewed_if_the_others_are_no_majority() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    receive(leader, C, GROUP, OTHER, new AppendAccepted(1, 0, leader.last().index(), 0));

    List<Output> outputs = leader.on(new ChangeMembers(9, List.of(), Optional.of(B), List.of()));

    String why = "b has its log, and the group has no majority without it; the members are a,b,c";
    assertThat(outputs).containsExactly(new Output.ProposalRefused(9, new NoSuchChange(why)));
    assertThat(leader.replica.members().voters()).containsExactly(A, B, C);
  }

  @Test
  void the_members_do_not_change_to_voters_that_have_no_majority() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    receive(leader, C, GROUP, OTHER, new AppendAccepted(1, 0, leader.last().index(), 0));

    List<Output> outputs =
        leader.on(new ChangeMembers(9, List.of(A, C), Optional.empty(), List.of()));

    String why = "no majority of [a, c] is heard with its log: start or replace those nodes first";
    assertThat(outputs).containsExactly(new Output.ProposalRefused(9, new NoSuchChange(why)));
  }

  @Test
  void a_renewal_waits_for_fresh_answers_of_the_other_voters() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    leader.on(new RaftInput.PeerReachable(B));
    leader.tickAfterMs(ReplicaFixture.ELECTION_MS);
    ChangeMembers renewal = new ChangeMembers(9, List.of(), Optional.of(C), List.of());

    assertThat(leader.on(renewal))
        .contains(new Output.ProposalRefused(9, new Refusal.LeaderIsNew()));
    leader.accept(B, leader.last().index());
    leader.on(renewal);

    assertThat(leader.replica.members().voters()).containsExactly(A, B);
  }

  @Test
  void a_renewal_does_not_rely_on_an_answer_from_before_a_node_was_away() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    leader.on(new RaftInput.PeerUnreachable(B));
    leader.on(new RaftInput.PeerReachable(B));

    leader.on(new ChangeMembers(9, List.of(), Optional.of(C), List.of()));

    assertThat(leader.replica.members().voters()).containsExactly(A, B, C);
  }

  /** The operator would take the replacement for done. */
  @Test
  void a_voter_that_was_away_is_not_said_to_have_its_log() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();
    receive(leader, C, GROUP, OTHER, new AppendAccepted(1, 0, leader.last().index(), 0));
    leader.on(new RaftInput.PeerUnreachable(B));
    leader.on(new RaftInput.PeerReachable(B));

    assertThat(leader.on(new ChangeMembers(9, List.of(), Optional.of(B), List.of())))
        .contains(new Output.ProposalRefused(9, new Refusal.LeaderIsNew()));
  }

  @Test
  void only_another_voter_can_be_renewed() {
    ReplicaFixture leader = ReplicaFixture.servingLeader();

    List<Output> self = leader.on(new ChangeMembers(9, List.of(), Optional.of(A), List.of()));
    List<Output> stranger =
        leader.on(new ChangeMembers(9, List.of(), Optional.of(new NodeId("d")), List.of()));

    Refusal refusal = new NoSuchChange("only another voter can be renewed; the members are a,b,c");
    assertThat(self).containsExactly(new Output.ProposalRefused(9, refusal));
    assertThat(stranger).containsExactly(new Output.ProposalRefused(9, refusal));
  }
}
