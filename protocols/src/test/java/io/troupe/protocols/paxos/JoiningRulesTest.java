package io.troupe.protocols.paxos;

import static io.troupe.protocols.paxos.PaxosFixture.A;
import static io.troupe.protocols.paxos.PaxosFixture.B;
import static io.troupe.protocols.paxos.PaxosFixture.C;
import static io.troupe.protocols.paxos.PaxosFixture.ballot;
import static io.troupe.protocols.paxos.PaxosFixture.proposal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.protocols.quorum.Weighted;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When an acceptor of a, b and c may vote. All have promised at most round 7. */
@Tag("PMS-2.5")
class JoiningRulesTest {
  private static final QuorumSystem ALL = QuorumSystem.majority(List.of(A, B, C));
  private static final QuorumSystem HEAVY_A = new Weighted(Map.of(A, 3, B, 1, C, 1));

  private final Map<NodeId, Joining> acceptors = new TreeMap<>();

  @Test
  void they_begin_when_all_have_been_there_once() {
    start(A, 1);
    start(B, 2);

    letAsk(A, A, B);
    letAsk(B, A, B);
    assertThat(votersOf(A, B)).isEmpty();

    start(C, 3);
    letAllAsk();
    assertThat(votersOf(A, B, C)).containsExactly(A, B, C);
  }

  @Test
  void one_that_remembers_votes_when_a_quorum_goes_by_its_log() {
    beginTogether();
    restart(A, 4);
    assertThat(votersOf(A)).isEmpty();

    letAsk(A, A);
    assertThat(votersOf(A)).isEmpty();

    letAsk(A, B);
    assertThat(votersOf(A)).containsExactly(A);
  }

  @Test
  void p5_one_that_lost_its_memory_needs_the_others_and_binds_itself_above_all_that_it_may_know() {
    beginTogether();
    start(C, 4);

    letAsk(C, C, A);
    assertThat(of(C).ballot()).isEqualTo(Ballot.NONE);

    letAsk(C, B);
    assertThat(of(C).ballot().round()).isEqualTo(7 + Joining.LEAP);
    assertThat(of(C).recalled(A)).isFalse();
    assertThat(of(C).recalled(B)).isTrue();
  }

  @Test
  void what_it_takes_over_is_a_proposal_of_its_own_unless_it_was_accepted_above_that() {
    beginTogether();
    start(C, 4);
    letAsk(C, A, B);
    Ballot own = of(C).ballot();
    Proposal<?> newer = proposal(own.round() + 1, A, "y");

    assertThat(of(C).takenOver(proposal(5, A, "x")))
        .isEqualTo(new AcceptorState<>(own, new Proposal<>(own, PaxosFixture.value("x"))));
    assertThat(of(C).takenOver(LastAccepted.nothing()))
        .isEqualTo(new AcceptorState<>(own, LastAccepted.nothing()));
    assertThat(of(C).takenOver(newer)).isEqualTo(new AcceptorState<>(newer.ballot(), newer));
  }

  @Test
  void an_old_disk_does_not_vote_once_another_has_taken_its_place() {
    beginTogether();
    AcceptorMembership old = of(C).standing();
    start(C, 4);
    letAsk(C, A, B);
    letAsk(C, A, B); // under its ballot: they know of its new log before they answer
    of(C).rejoin();
    assertThat(votersOf(C)).containsExactly(C);

    acceptors.put(C, new Joining(C, ALL, old, old.isMember(), 5));
    letAsk(C, C, A);

    assertThat(votersOf(C)).isEmpty();
    assertThat(of(C).standing().isMember()).isFalse();
  }

  /** c heard from b before the others began, and a has lost its disk since. */
  @Test
  void what_one_said_before_another_was_there_does_not_count_for_a_beginning() {
    start(B, 1);
    start(C, 2);
    letAsk(C, B);
    start(A, 3);
    letAsk(B, A, B, C);
    letAsk(B, A, B, C);
    letAsk(A, B);
    letAsk(A, B);
    assertThat(votersOf(A)).containsExactly(A);

    start(A, 4);
    letAsk(C, A, C);
    letAsk(C, A, C);

    assertThat(of(C).standing().isMember()).isFalse();
  }

  @Test
  void an_answer_to_what_it_asked_before_it_began_does_not_let_it_vote() {
    start(A, 1);
    start(B, 2);
    start(C, 3);
    letAsk(A, A, B, C);
    Introduction lateOfB = of(B).answer(A, of(A).question());
    Introduction lateOfC = of(C).answer(A, of(A).question());
    letAsk(A, A, B, C);
    assertThat(of(A).standing().isMember()).isTrue();

    of(A).hear(B, lateOfB, Optional.empty());
    of(A).hear(C, lateOfC, Optional.empty());

    assertThat(votersOf(A)).isEmpty();
  }

  @Test
  void p5_one_that_is_a_quorum_alone_votes_only_when_a_majority_knows_of_the_beginning() {
    List.of(A, B, C)
        .forEach(node ->
            acceptors.put(
                node, new Joining(node, HEAVY_A, AcceptorMembership.outside(0), false, 1)));
    letAsk(A, A, B, C);
    letAsk(A, A, B, C);
    letAsk(A, A);
    assertThat(of(A).standing().isMember()).isTrue();
    assertThat(votersOf(A)).isEmpty();

    acceptors.put(A, new Joining(A, HEAVY_A, of(A).standing(), false, 2));
    letAsk(A, A);
    assertThat(votersOf(A)).isEmpty();
    assertThat(of(A).toString()).endsWith("a majority of the members must answer");

    letAsk(A, B);
    assertThat(of(B).standing().isMember()).isTrue();
    assertThat(votersOf(A)).containsExactly(A);
  }

  @Test
  void one_that_is_a_quorum_alone_and_has_promised_votes_alone_after_a_restart() {
    beginTogether();

    acceptors.put(A, new Joining(A, HEAVY_A, of(A).standing(), true, 4));
    letAsk(A, A);

    assertThat(votersOf(A)).containsExactly(A);
  }

  @Test
  void an_answer_to_an_earlier_life_counts_for_nothing() {
    start(A, 1);
    start(B, 2);
    Introduction late = of(B).answer(A, of(A).question());
    start(A, 3);

    of(A).hear(B, late, Optional.empty());

    assertThat(of(A))
        .hasToString(
            "heard from [] of [a, b, c]. At the first start, all members must run at the same"
                + " time");
  }

  @Test
  void nothing_is_taken_over_from_one_that_began_with_other_members() {
    QuorumSystem two = QuorumSystem.majority(List.of(A, B));
    acceptors.put(
        B,
        new Joining(B, QuorumSystem.majority(List.of(B)), AcceptorMembership.outside(0), false, 1));
    letAsk(B, B);
    letAsk(B, B);
    assertThat(votersOf(B)).containsExactly(B);

    acceptors.put(A, new Joining(A, two, AcceptorMembership.outside(0), false, 2));
    letAsk(A, A, B);

    assertThat(of(A).ballot()).isEqualTo(Ballot.NONE);
    assertThat(of(A)).hasToString("b was started with other members: [b]");
  }

  @Test
  void a_journal_of_other_members_is_refused() {
    beginTogether();
    AcceptorMembership standing = of(A).standing();

    assertThatThrownBy(() -> new Joining(A, QuorumSystem.majority(List.of(A)), standing, true, 9))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("[a] are configured, but the journal of a has the members [a, b, c]");
  }

  private void beginTogether() {
    start(A, 1);
    start(B, 2);
    start(C, 3);
    letAllAsk();
  }

  private void letAllAsk() {
    for (int round = 0; round < 4; round++) {
      acceptors.keySet().forEach(node -> letAsk(node, A, B, C));
    }
  }

  /** Starts an acceptor that remembers nothing. */
  private void start(NodeId node, long life) {
    acceptors.put(node, new Joining(node, ALL, AcceptorMembership.outside(0), false, life));
  }

  private void restart(NodeId node, long life) {
    acceptors.put(
        node, new Joining(node, ALL, of(node).standing(), of(node).standing().isMember(), life));
  }

  private void letAsk(NodeId node, NodeId... others) {
    for (NodeId other : others) {
      Introduction answer = of(other).answer(node, of(node).question());
      Optional<Ballot> promised = Optional.of(ballot(7, A)).filter(any -> of(other).votes());
      of(node).hear(other, answer, promised);
    }
  }

  private List<NodeId> votersOf(NodeId... some) {
    return List.of(some).stream().filter(node -> of(node).votes()).toList();
  }

  private Joining of(NodeId node) {
    return Optional.ofNullable(acceptors.get(node)).orElseThrow();
  }
}
