package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.MS;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Frame;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import io.troupe.protocols.raft.RaftMessage.TimeoutNow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Follower b has answered in 1 ms and c in 3 ms. So c is spared, and b is late after 4 ms. */
class SparingRulesTest {
  private static final long INTERVAL = 80 * MS;

  private final WriteLatencies latencies = new WriteLatencies();
  private final ReplicaFixture leader = newLeader();

  private ReplicaFixture newLeader() {
    ReplicaFixture made = ReplicaFixture.servingLeader(log(1));
    made.accept(C, made.last().index());
    made.on(new RaftInput.PeerReachable(B));
    made.on(new RaftInput.PeerReachable(C));
    made.replica.spareFollowers(INTERVAL, latencies);
    made.tickAfterMs(20); // to a whole multiple of the interval
    made.propose(1, "first");
    made.on(new RaftInput.PeerReachable(C)); // sends the frame, if it was held back
    made.sync();
    made.pass(1);
    made.accept(B, made.last().index());
    made.pass(2);
    made.accept(C, made.last().index());
    made.tickAfterMs(50);
    return made;
  }

  @Test
  void the_slower_follower_gets_committed_frames_together_and_without_a_permit_for_copies() {
    leader.replica.limitCopies((to, bytes) -> false);
    assertThat(framesTo(C, commitWithB())).isEmpty();
    assertThat(framesTo(C, commitWithB())).isEmpty();
    assertThat(leader.replica.commitIndex()).isEqualTo(5);

    List<Output> outputs = leader.tick();

    assertThat(leader.nowNanos()).isEqualTo(5 * INTERVAL);
    assertThat(framesTo(C, outputs)).containsExactly(List.of(4L, 5L));
  }

  @Test
  void an_answer_of_the_spared_follower_does_not_fetch_the_next_frames() {
    commitWithB();
    leader.tick();
    commitWithB();

    assertThat(framesTo(C, leader.accept(C, 4))).isEmpty();
  }

  @Test
  void a_frame_that_has_no_company_on_its_node_goes_to_both() {
    leader.pass(80);

    assertThat(framesTo(C, leader.propose(2, "lone"))).hasSize(1);
  }

  @Test
  void a_paused_follower_delays_one_frame_and_is_then_spared_by_all_leaders_of_the_node() {
    ReplicaFixture other = newLeader();
    long proposed = leader.nowNanos();
    leader.propose(2, "x");
    leader.sync();

    assertThat(framesTo(C, leader.tick())).hasSize(1);
    assertThat(leader.nowNanos() - proposed).isEqualTo(4 * MS);

    for (ReplicaFixture each : List.of(leader, other)) {
      List<Output> outputs = each.propose(3, "y");
      assertThat(framesTo(C, outputs)).hasSize(1);
      assertThat(framesTo(B, outputs)).isEmpty();
    }
  }

  @Test
  void a_follower_that_becomes_the_slower_one_is_spared_without_ever_being_late() {
    for (int frame = 0; frame < 20; frame++) {
      latencies.record(B, 3 * MS + MS / 2);
    }

    assertThat(framesTo(B, leader.propose(2, "x"))).isEmpty();
  }

  @Test
  void a_leader_whose_own_disk_is_late_commits_with_both_followers_and_then_spares_neither() {
    leader.propose(2, "x");
    leader.pass(1);
    leader.accept(B, 4);

    assertThat(framesTo(C, leader.tick())).hasSize(1);
    leader.accept(C, 4);
    assertThat(leader.replica.commitIndex()).isEqualTo(4);

    leader.pass(50);
    leader.sync();
    List<Output> outputs = leader.propose(3, "y");
    assertThat(framesTo(B, outputs)).hasSize(1);
    assertThat(framesTo(C, outputs)).hasSize(1);
  }

  @Test
  void nothing_is_held_back_once_the_quicker_follower_is_unreachable() {
    leader.propose(2, "x");

    assertThat(framesTo(C, leader.on(new RaftInput.PeerUnreachable(B)))).hasSize(1);
    assertThat(framesTo(C, leader.propose(3, "y"))).hasSize(1);
  }

  @Test
  void nothing_is_held_back_while_the_quicker_follower_has_older_frames_to_get() {
    int window = 0;
    while (!framesTo(B, leader.propose(2 + window++, "x")).isEmpty()) {
      leader.sync();
      leader.on(new RaftInput.PeerReachable(C)); // sends what was held back
      leader.accept(C, leader.last().index());
      latencies.set(C, 3 * MS);
    }
    leader.on(new RaftInput.PeerReachable(C));
    leader.accept(C, leader.last().index());
    latencies.set(B, MS);
    latencies.set(C, 3 * MS);

    assertThat(framesTo(C, leader.propose(2 + window, "y"))).hasSize(1);
  }

  @Test
  void half_a_message_is_the_most_that_is_held_back() {
    commitWithB();

    assertThat(framesTo(C, leader.propose(3, "x".repeat(64 << 10))))
        .containsExactly(List.of(4L, 5L));
  }

  @Test
  void a_spared_follower_does_not_lag_and_can_be_handed_over_to_at_once() {
    commitWithB();
    assertThat(leader.replica.lag()).isEqualTo(Map.of(B, 0L, C, 0L));
    assertThat(leader.couldHandOver(C)).isTrue();

    List<Output> outputs = leader.transferTo(C);

    Output stand = ReplicaFixture.send(C, new TimeoutNow(leader.term()));
    assertThat(framesTo(C, outputs)).hasSize(1);
    assertThat(outputs).doesNotContain(stand);
    assertThat(leader.accept(C, 4)).contains(stand);
  }

  @Test
  void a_spared_follower_that_does_not_answer_lags() {
    commitWithB();
    leader.tick();
    commitWithB();

    assertThat(leader.replica.lag()).containsEntry(C, 2L);
    assertThat(leader.couldHandOver(C)).isFalse();
  }

  @Test
  void a_follower_stands_at_once_when_the_leader_is_lost_and_the_other_one_lacks_entries() {
    RaftInput lost = new RaftInput.PeerUnreachable(B);
    RaftInput asked = ReplicaFixture.received(C, 1, new RequestPreVote(1, at(1, 1)));
    ReplicaFixture knew = followerOfB();
    knew.on(lost);
    knew.on(asked);
    assertThat(knew.replica.role()).isEqualTo(RoleKind.CANDIDATE);

    ReplicaFixture learns = followerOfB();
    learns.on(asked);
    assertThat(learns.replica.role()).isEqualTo(RoleKind.FOLLOWER);
    learns.on(lost);
    assertThat(learns.replica.wakeAtNanos()).isEqualTo(learns.nowNanos());
  }

  @Test
  void a_watched_follower_gets_frames_and_a_lone_commit_at_once_until_its_notice_has_expired() {
    commitWithB();
    RaftInput watched = new RaftInput.FollowerWatched(C);
    assertThat(appendsTo(C, leader.on(watched))).map(AppendEntries::commit).containsExactly(4L);

    assertThat(framesTo(C, leader.propose(3, "x"))).hasSize(1);
    leader.sync();
    List<Output> outputs = leader.accept(B, 5);
    assertThat(appendsTo(C, outputs)).map(AppendEntries::commit).containsExactly(5L);
    assertThat(appendsTo(B, outputs)).isEmpty();
    assertThat(leader.accept(C, 5)).isEmpty();

    leader.pass(RaftInput.FollowerWatched.DURATION.toMillis());
    leader.propose(4, "y");
    leader.sync();
    assertThat(appendsTo(C, leader.accept(B, 6))).isEmpty();
  }

  @Test
  void a_watched_follower_is_not_told_of_a_commit_while_a_further_frame_is_under_way() {
    leader.on(new RaftInput.FollowerWatched(C));
    leader.propose(2, "x");
    leader.propose(3, "y");
    leader.sync();

    assertThat(appendsTo(C, leader.accept(B, 4))).isEmpty();
    assertThat(appendsTo(C, leader.accept(B, 5))).hasSize(1);
  }

  private static ReplicaFixture followerOfB() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1));
    follower.receive(B, append(1, at(2, 1), 2));
    return follower;
  }

  /** Proposes a frame that b and this replica store. Returns the outputs of the proposal. */
  private List<Output> commitWithB() {
    List<Output> outputs = leader.propose(2, "x");
    leader.sync();
    leader.pass(1);
    leader.accept(B, leader.last().index());
    return outputs;
  }

  /** Returns the first indexes of the frames in each message to a node that has frames. */
  private List<List<Long>> framesTo(NodeId node, List<Output> outputs) {
    return appendsTo(node, outputs).stream()
        .map(append -> append.frames().stream().map(Frame::firstIndex).toList())
        .filter(frames -> !frames.isEmpty())
        .toList();
  }

  private List<AppendEntries> appendsTo(NodeId node, List<Output> outputs) {
    return leader.only(Output.Send.class, outputs).stream()
        .filter(send -> send.to().equals(node) && send.message() instanceof AppendEntries)
        .map(send -> (AppendEntries) send.message())
        .toList();
  }
}
