package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.MS;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.support.Beat;
import io.troupe.protocols.support.Support;
import io.troupe.protocols.support.SupportTable;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The leader's clock stands still in these tests, so its lease never ends. */
class ConfirmationBySupportTest {
  private static final long NUMBER = 7;

  private final SupportTable table = new SupportTable(0, 1, 0);
  private final ReplicaFixture a = ReplicaFixture.withLeases(table, log(1));

  private void beatWithB() {
    Support support = table.meet(B, 60_000 * MS, a.nowNanos());
    support.onBeat(new Beat(1, support.beat(a.nowNanos()).count(), NUMBER), a.nowNanos());
  }

  private void lead(boolean hasCommitted) {
    a.tick();
    a.winPreVote().winVote();
    beatWithB();
    a.receive(B, new AppendAccepted(a.term(), 0, hasCommitted ? a.last().index() : 1, NUMBER));
    assertThat(a.replica.leaseUntilNanos(a.nowNanos())).isGreaterThan(a.nowNanos());
  }

  private boolean isConfirmedBy(Map<NodeId, Long> support) {
    boolean byOne =
        support.entrySet().stream()
            .anyMatch(it -> a.replica.isConfirmedBy(it.getKey(), it.getValue(), a.nowNanos()));
    boolean byRound =
        !a.only(Output.ReadReady.class, a.on(new RaftInput.Read(1, true, support))).isEmpty();
    assertThat(byOne).as("in a group of three, one follower is as good as all").isEqualTo(byRound);
    return byRound;
  }

  @Test
  void only_the_support_under_which_a_follower_has_accepted_confirms() {
    lead(/* hasCommitted= */ true);

    assertThat(isConfirmedBy(Map.of())).isFalse();
    assertThat(isConfirmedBy(Map.of(B, NUMBER + 1))).isFalse();
    assertThat(isConfirmedBy(Map.of(C, NUMBER))).isFalse();
    assertThat(isConfirmedBy(Map.of(B, 0L, C, 0L))).isFalse();
    assertThat(isConfirmedBy(Map.of(B, NUMBER))).isTrue();
  }

  @Test
  void a_leader_that_has_committed_nothing_is_not_confirmed() {
    lead(/* hasCommitted= */ false);

    assertThat(isConfirmedBy(Map.of(B, NUMBER))).isFalse();
  }

  @Test
  void a_leader_that_hands_over_is_not_confirmed_as_its_followers_keep_their_numbers() {
    lead(/* hasCommitted= */ true);
    a.transferTo(B);

    assertThat(isConfirmedBy(Map.of(B, NUMBER))).isFalse();
  }

  @Test
  void a_follower_that_votes_for_another_replica_changes_the_number_before_its_vote_leaves() {
    beatWithB();
    a.receive(B, append(1, at(1, 1), 1));
    long before = table.given(B, a.nowNanos());
    a.on(new RaftInput.PeerUnreachable(B));

    a.receive(C, new RequestVote(2, at(1, 1), false));

    assertThat(before).isPositive();
    assertThat(table.given(B, a.nowNanos())).isGreaterThan(before);
  }
}
