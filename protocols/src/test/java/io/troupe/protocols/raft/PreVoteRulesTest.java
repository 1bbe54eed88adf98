package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.leaderless;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static io.troupe.protocols.raft.ReplicaFixture.persist;
import static io.troupe.protocols.raft.ReplicaFixture.received;
import static io.troupe.protocols.raft.ReplicaFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent.TermStarted;
import io.troupe.protocols.raft.LogEvent.VoteCast;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import io.troupe.protocols.support.Promises;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("diss-9.6")
class PreVoteRulesTest {
  @Test
  void a_follower_that_hears_no_leader_asks_for_pre_votes_and_keeps_its_term() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));

    List<Output> outputs = follower.tick();

    assertThat(outputs)
        .containsExactly(
            leaderless(RoleKind.CANDIDATE, 1, "no leader heard"),
            send(B, new RequestPreVote(1, at(2, 1))),
            send(C, new RequestPreVote(1, at(2, 1))));
  }

  @Test
  void the_first_leader_of_a_new_group_asks_for_pre_votes_at_once() {
    ReplicaFixture follower = ReplicaFixture.follower();

    follower.on(new RaftInput.LeadFirst());

    assertThat(follower.tickAfterMs(0))
        .contains(send(B, new RequestPreVote(0, LogPosition.ORIGIN)));
  }

  @Test
  void a_replica_that_knows_a_term_waits_for_its_timeout_even_if_it_should_lead_first() {
    ReplicaFixture follower = ReplicaFixture.follower(new TermStarted(1));

    follower.on(new RaftInput.LeadFirst());

    assertThat(follower.tickAfterMs(0)).noneMatch(Output.Send.class::isInstance);
  }

  @Test
  void a_pre_vote_changes_nothing_at_the_voter() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));

    List<Output> outputs = follower.receive(B, new RequestPreVote(7, at(2, 1)));

    assertThat(outputs).containsExactly(send(B, new PreVoteReply(1, 8, true)));
    assertThat(follower.term()).isEqualTo(1);
  }

  @Test
  void a_pre_vote_is_refused_to_a_log_that_is_behind_or_an_older_term() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1, 2));

    assertThat(follower.receive(B, new RequestPreVote(2, at(2, 1))))
        .containsExactly(send(B, new PreVoteReply(2, 3, false)));
    assertThat(follower.receive(B, new RequestPreVote(1, at(3, 2))))
        .containsExactly(send(B, new PreVoteReply(2, 2, false)));
  }

  @Test
  @Tag("diss-4.2.3")
  void nobody_is_voted_for_while_a_leader_is_heard() {
    ReplicaFixture follower = ReplicaFixture.follower(new TermStarted(1));
    follower.receive(B, append(1, LogPosition.ORIGIN, 0));
    follower.pass(299);

    assertThat(follower.receive(C, new RequestPreVote(1, LogPosition.ORIGIN)))
        .containsExactly(send(C, new PreVoteReply(1, 2, false)));
    assertThat(follower.receive(C, new RequestVote(2, LogPosition.ORIGIN, false))).isEmpty();
    assertThat(follower.term()).isEqualTo(1);
  }

  @Test
  void a_leader_that_was_heard_and_stands_again_does_not_lead_any_more() {
    ReplicaFixture follower = ReplicaFixture.follower(new TermStarted(1));
    follower.receive(B, append(1, LogPosition.ORIGIN, 0));

    assertThat(follower.receive(B, new RequestPreVote(1, LogPosition.ORIGIN)))
        .containsExactly(send(B, new PreVoteReply(1, 2, true)));
    follower.receive(B, new RequestVote(2, LogPosition.ORIGIN, false));

    assertThat(follower.sync()).containsExactly(send(B, new VoteReply(2, true, 0)));
  }

  @Test
  void a_pre_vote_that_a_leader_asked_for_before_it_led_does_not_count() {
    ReplicaFixture follower = ReplicaFixture.follower(new TermStarted(1));
    follower.receive(B, append(1, LogPosition.ORIGIN, 0));

    assertThat(follower.receive(B, new RequestPreVote(0, LogPosition.ORIGIN)))
        .containsExactly(send(B, new PreVoteReply(1, 1, false)));
  }

  @Test
  void an_election_timeout_without_the_leader_frees_the_vote() {
    ReplicaFixture follower = ReplicaFixture.follower(new TermStarted(1));
    follower.receive(B, append(1, LogPosition.ORIGIN, 0));
    follower.pass(300);

    assertThat(follower.receive(C, new RequestPreVote(1, LogPosition.ORIGIN)))
        .containsExactly(send(C, new PreVoteReply(1, 2, true)));
  }

  @Test
  void a_leader_gives_no_pre_vote() {
    ReplicaFixture leader = ReplicaFixture.leader();

    assertThat(leader.receive(C, new RequestPreVote(5, at(9, 5))))
        .containsExactly(send(C, new PreVoteReply(1, 6, false)));
  }

  @Test
  void a_late_answer_about_another_term_does_not_count() {
    ReplicaFixture candidate = ReplicaFixture.preCandidate(log(1, 3));

    List<Output> outputs = candidate.receive(B, new PreVoteReply(2, 3, true));

    assertThat(outputs).isEmpty();
    assertThat(candidate.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void who_refused_a_pre_vote_is_asked_again_as_it_may_miss_the_leader_a_moment_later() {
    ReplicaFixture candidate = ReplicaFixture.preCandidate(log(1));
    candidate.receive(B, new PreVoteReply(1, 2, false));
    candidate.receive(C, new PreVoteReply(1, 2, false));

    assertThat(candidate.replica.role()).isEqualTo(RoleKind.CANDIDATE);
    assertThat(candidate.tickAfterMs(49)).isEmpty();
    assertThat(candidate.tickAfterMs(1))
        .containsExactly(
            send(B, new RequestPreVote(1, at(1, 1))), send(C, new RequestPreVote(1, at(1, 1))));
    assertThat(candidate.receive(B, new PreVoteReply(1, 2, true)))
        .contains(persist(2, new VoteCast(2, A)));
  }

  @Test
  void a_refusal_that_names_a_larger_term_brings_the_candidate_up_to_it() {
    ReplicaFixture candidate = ReplicaFixture.preCandidate();

    List<Output> outputs = candidate.receive(B, new PreVoteReply(4, 1, false));

    assertThat(outputs)
        .containsExactly(
            persist(2, new TermStarted(4)),
            leaderless(RoleKind.FOLLOWER, 4, "b has a higher term"));
  }

  @Test
  void a_connection_to_the_leader_that_breaks_starts_a_pre_vote_at_once() {
    ReplicaFixture follower = ReplicaFixture.follower(new TermStarted(1));
    follower.receive(B, append(1, LogPosition.ORIGIN, 0));
    follower.pass(10);

    follower.on(new RaftInput.PeerUnreachable(B));
    List<Output> outputs = follower.tick();

    assertThat(outputs).contains(send(C, new RequestPreVote(1, LogPosition.ORIGIN)));
    assertThat(follower.replica.wakeAtNanos()).isEqualTo(60 * ReplicaFixture.MS);
  }

  @Test
  void a_leader_makes_itself_heard_by_who_misses_it() {
    ReplicaFixture leader = ReplicaFixture.leader();

    assertThat(leader.receive(C, new RequestPreVote(1, LogPosition.ORIGIN)))
        .containsExactly(
            send(C, new PreVoteReply(1, 2, false)), send(C, append(1, LogPosition.ORIGIN, 0)));
  }

  @Test
  void after_a_reset_pre_votes_count_only_when_a_leader_that_lives_could_have_spoken_up() {
    ReplicaFixture candidate = ReplicaFixture.follower(log(1));
    candidate.receive(B, append(1, LogPosition.ORIGIN, 0));
    candidate.on(new RaftInput.PeerUnreachable(B));
    candidate.tick();

    assertThat(candidate.receive(C, new PreVoteReply(1, 2, true))).isEmpty();
    assertThat(candidate.tick()).contains(persist(2, new VoteCast(2, A)));
  }

  @Test
  void after_a_reset_a_leader_that_speaks_up_is_followed_again() {
    ReplicaFixture candidate = ReplicaFixture.follower(new TermStarted(1));
    candidate.receive(B, append(1, LogPosition.ORIGIN, 0));
    candidate.on(new RaftInput.PeerUnreachable(B));
    candidate.tick();
    candidate.receive(C, new PreVoteReply(1, 2, true));

    candidate.receive(B, append(1, LogPosition.ORIGIN, 0));
    candidate.tickAfterMs(ReplicaFixture.HEARTBEAT_MS);

    assertThat(candidate.replica.leader()).contains(B);
    assertThat(candidate.term()).isEqualTo(1);
  }

  @Test
  void those_who_all_see_their_leader_die_stand_one_after_the_other() {
    long slot = RaftSettings.defaults().heartbeatIntervalNanos() / 2;

    assertThat(standsAfterLosing(A, B)).isZero();
    assertThat(standsAfterLosing(A, C)).isEqualTo(slot);
    assertThat(standsAfterLosing(B, A)).isZero();
    assertThat(standsAfterLosing(B, C)).isEqualTo(slot);
  }

  @Test
  void each_survivor_stands_first_in_half_of_the_groups_of_a_node_that_died() {
    for (NodeId survivor : List.of(B, C)) {
      assertThat(
              LongStream.rangeClosed(1, 100)
                  .mapToObj(group -> ReplicaFixture.ABC.begun(group, Map.of()).encode())
                  .map(members ->
                      lost(A, survivor, new LogEvent.FrameAppended(Frame.members(1, 1, members)))))
          .filteredOn(replica -> replica.wakeAtNanos() == 0)
          .hasSize(50);
    }
  }

  @Test
  void of_two_who_stand_because_they_saw_the_leader_die_the_second_yields_to_the_first() {
    RaftReplica first = lost(C, A);
    RaftReplica second = lost(A, C);
    RequestPreVote request = new RequestPreVote(1, LogPosition.ORIGIN);
    long later = RaftSettings.defaults().heartbeatIntervalNanos();
    first.on(new RaftInput.Tick(), later);
    second.on(new RaftInput.Tick(), later);

    first.on(received(B, 1, request), later);
    List<Output> yielded = second.on(received(B, 1, request), later);

    assertThat(first.role()).isEqualTo(RoleKind.CANDIDATE);
    assertThat(yielded)
        .containsExactly(
            leaderless(RoleKind.FOLLOWER, 1, "b is a candidate too, and goes first"),
            send(B, new PreVoteReply(1, 2, true)));
  }

  @Test
  void a_leader_that_stands_leads_no_more_but_what_it_asked_before_it_was_elected_says_nothing() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 2));
    follower.receive(B, append(2, at(2, 2), 2));

    follower.receive(B, new RequestPreVote(1, at(1, 1)));
    assertThat(follower.tickAfterMs(100)).isEmpty();

    follower.receive(B, new RequestPreVote(2, at(2, 2)));
    follower.tickAfterMs(100);
    assertThat(follower.replica.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void a_candidate_that_waited_for_its_leader_yields_to_nobody() {
    RaftReplica candidate = lost(B, C);
    long late = 5 * RaftSettings.defaults().electionTimeoutNanos();
    candidate.on(received(B, 1, append(1, LogPosition.ORIGIN, 0)), 0);
    candidate.on(new RaftInput.Tick(), late);

    candidate.on(received(A, 1, new RequestPreVote(1, LogPosition.ORIGIN)), late);

    assertThat(candidate.role()).isEqualTo(RoleKind.CANDIDATE);
  }

  private static long standsAfterLosing(NodeId leader, NodeId self) {
    return lost(leader, self).wakeAtNanos();
  }

  private static RaftReplica lost(NodeId leader, NodeId self, LogEvent... log) {
    PersistentState state = new PersistentState();
    state.apply(new TermStarted(1));
    List.of(log).forEach(state::apply);
    RaftReplica follower =
        new RaftReplica(
            RaftSettings.defaults(),
            self,
            ReplicaFixture.ABC,
            true,
            state,
            () -> 0L,
            Promises.NONE,
            CatchUpPermit.ALWAYS);
    follower.start(1, 0);
    follower.on(new RaftInput.Persisted(1), 0);
    follower.on(received(leader, 1, append(1, LogPosition.ORIGIN, 0)), 0);
    follower.on(new RaftInput.PeerUnreachable(leader), 0);
    return follower;
  }

  @Test
  void a_connection_to_another_follower_that_breaks_changes_nothing() {
    ReplicaFixture follower = ReplicaFixture.follower(new TermStarted(1));
    follower.receive(B, append(1, LogPosition.ORIGIN, 0));
    long before = follower.replica.wakeAtNanos();

    follower.on(new RaftInput.PeerUnreachable(C));

    assertThat(follower.replica.wakeAtNanos()).isEqualTo(before);
  }
}
