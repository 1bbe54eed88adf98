package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Raft §6, while a group of a, b and c becomes one of a, d and e: "agreement requires separate
 * majorities from both the old and new configurations".
 */
@Tag("Raft-6")
class JointConsensusRulesTest {
  private static final NodeId D = new NodeId("d");
  private static final NodeId E = new NodeId("e");

  private final ReplicaFixture replica =
      ReplicaFixture.followerIn(
          new Members(1, Members.Stage.JOINT, List.of(A, B, C), List.of(A, D, E), new TreeMap<>()));

  private void elect() {
    replica.tick();
    List.of(B, C, D).forEach(from -> replica.receive(from, new PreVoteReply(1, 2, true)));
    replica.sync();
    List.of(B, C, D).forEach(from -> replica.receive(from, new VoteReply(2, true, 0)));
    replica.sync();
  }

  @Test
  void pre_votes_and_votes_of_the_old_members_alone_elect_nobody() {
    replica.tick();
    List.of(B, C).forEach(from -> replica.receive(from, new PreVoteReply(1, 2, true)));
    assertThat(replica.term()).isEqualTo(1);

    replica.receive(D, new PreVoteReply(1, 2, true));
    replica.sync();
    List.of(B, C).forEach(from -> replica.receive(from, new VoteReply(2, true, 0)));
    assertThat(replica.replica.role()).isEqualTo(RoleKind.CANDIDATE);

    replica.receive(E, new VoteReply(2, true, 0));
    assertThat(replica.replica.role()).isEqualTo(RoleKind.LEADER);
  }

  @Test
  void an_entry_commits_when_a_majority_of_both_holds_it() {
    elect();
    replica.accept(B, 2);
    replica.accept(C, 2);
    assertThat(replica.replica.commitIndex()).isZero();

    replica.accept(E, 2);
    assertThat(replica.replica.commitIndex()).isEqualTo(2);
  }

  @Test
  void a_read_is_served_when_a_majority_of_both_has_answered() {
    elect();
    replica.accept(B, 2);
    replica.accept(D, 2);
    replica.read(7);

    replica.receive(B, new AppendAccepted(2, 1, 2, 0));
    replica.receive(C, new AppendAccepted(2, 1, 2, 0));
    assertThat(replica.all(Output.ReadReady.class)).isEmpty();

    replica.receive(D, new AppendAccepted(2, 1, 2, 0));
    assertThat(replica.all(Output.ReadReady.class))
        .containsExactly(new Output.ReadReady(List.of(7L), 2, Long.MIN_VALUE));
  }

  @Test
  void a_leader_that_hears_the_old_members_only_steps_down() {
    elect();
    replica.pass(250);
    replica.accept(B, 2);
    replica.accept(C, 2);

    replica.tickAfterMs(100);

    assertThat(replica.replica.role()).isEqualTo(RoleKind.FOLLOWER);
  }
}
