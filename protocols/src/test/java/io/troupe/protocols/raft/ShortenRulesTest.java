package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.raft.Output.TakeSnapshot;
import io.troupe.protocols.raft.RaftInput.ShortenLog;
import io.troupe.protocols.raft.RaftInput.SnapshotTaken;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node that needs room has a log compacted early. */
class ShortenRulesTest {
  private static final long FRAME = ReplicaFixture.frame(1, 1).sizeBytes();

  private final LogEvent[] eight = log(1, 1, 1, 1, 1, 1, 1, 1);
  private final ReplicaFixture follower = ReplicaFixture.follower(eight);

  private List<TakeSnapshot> commit(long index) {
    return follower.only(TakeSnapshot.class, follower.receive(B, append(1, at(8, 1), index)));
  }

  @Test
  void a_follower_keeps_what_its_own_leader_names_within_its_limit() {
    ReplicaFixture keeping =
        ReplicaFixture.follower(ReplicaFixture.settings(64 << 20, 0, 256 << 20), eight);
    keeping.receive(B, append(1, at(8, 1), 8));
    keeping.on(new RaftInput.LimitLog(6 * FRAME, 0));
    keeping.receive(B, new RaftMessage.KeepLog(1, 3));
    keeping.receive(B, new RaftMessage.KeepLog(7, 8));
    keeping.on(new SnapshotTaken(at(8, 1), 0));
    assertThat(keeping.replica.log().start()).isEqualTo(at(3, 1));
    assertThat(keeping.term()).isEqualTo(1);

    keeping.on(new RaftInput.LimitLog(4 * FRAME, 0));

    assertThat(keeping.replica.log().start()).isEqualTo(at(8, 1));
  }

  @Test
  void a_follower_whose_machine_is_full_acknowledges_nothing_further_until_it_has_room() {
    commit(5);
    follower.replica.setMachineFull(true);
    assertThat(follower.receive(B, append(1, at(8, 1), 7)))
        .contains(ReplicaFixture.send(B, new RaftMessage.AppendAccepted(1, 0, 5, 0)));

    follower.replica.setMachineFull(false);

    assertThat(follower.receive(B, append(1, at(8, 1), 7)))
        .contains(ReplicaFixture.send(B, new RaftMessage.AppendAccepted(1, 0, 8, 0)));
  }

  @Test
  void nothing_is_dropped_before_its_snapshot_is_durable() {
    commit(8);

    assertThat(follower.on(new ShortenLog(2 * FRAME))).containsExactly(new TakeSnapshot(at(8, 1)));
    follower.on(new SnapshotTaken(at(8, 1), 0));

    assertThat(follower.replica.log().start()).isEqualTo(at(6, 1));
  }

  @Test
  void what_the_last_snapshot_covers_is_dropped_without_another_and_stays_so_after_a_restart() {
    commit(8);
    follower.on(new SnapshotTaken(at(7, 1), 0));

    follower.on(new ShortenLog(3 * FRAME));

    assertThat(follower.all(TakeSnapshot.class)).isEmpty();
    Stream<LogEvent> journal = Stream.concat(Stream.of(eight), follower.journal().stream());
    RaftLog log = ReplicaFixture.follower(journal.toArray(LogEvent[]::new)).replica.log();
    assertThat(List.of(log.start(), log.snapshot(), log.last()))
        .containsExactly(at(5, 1), at(7, 1), at(8, 1));
  }

  @Test
  void a_log_that_is_short_enough_writes_nothing() {
    commit(8);

    assertThat(follower.on(new ShortenLog(8 * FRAME))).isEmpty();
  }

  @Test
  void what_is_not_committed_stays_until_it_is() {
    assertThat(follower.on(new ShortenLog(5 * FRAME))).isEmpty();

    assertThat(commit(3)).containsExactly(new TakeSnapshot(at(3, 1)));
  }

  @Test
  void a_log_is_shortened_once() {
    commit(3);
    follower.on(new ShortenLog(5 * FRAME));
    follower.on(new SnapshotTaken(at(3, 1), 0));

    assertThat(commit(8)).isEmpty();
  }

  @Test
  void a_snapshot_that_failed_is_not_tried_again_with_each_commit() {
    commit(3);
    follower.on(new ShortenLog(5 * FRAME));
    follower.on(new RaftInput.SnapshotFailed());

    assertThat(commit(8)).isEmpty();
  }

  @Test
  void a_leader_keeps_what_a_follower_needs_until_that_has_it() {
    ReplicaFixture leader = ReplicaFixture.servingLeader(log(1, 1, 1, 1));
    leader.on(new SnapshotTaken(leader.last(), 0));
    leader.accept(C, 2);

    leader.on(new ShortenLog(0));

    assertThat(leader.replica.log().start()).isEqualTo(at(2, 1));
    leader.accept(C, leader.last().index());
    leader.tick();
    assertThat(leader.replica.log().frames()).isEmpty();
  }

  /** Returns a leader whose follower C lacks entries, and has been silent for some seconds. */
  private static ReplicaFixture withSilentFollower() {
    ReplicaFixture leader = ReplicaFixture.servingLeader(log(1, 1, 1, 1));
    leader.on(new SnapshotTaken(leader.last(), 0));
    leader.accept(C, 2);
    leader.on(new RaftInput.PeerUnreachable(C));
    for (int beat = 0; beat < 30; beat++) {
      leader.accept(B, leader.last().index());
      leader.sync();
      leader.tickAfterMs(100);
    }
    assertThat(leader.replica.role()).isEqualTo(RoleKind.LEADER);
    return leader;
  }

  @Test
  void a_log_is_emptied_although_a_follower_is_away_and_no_snapshot_is_read_until_that_is_back() {
    ReplicaFixture leader = withSilentFollower();

    leader.on(new ShortenLog(0));
    leader.tickAfterMs(50);
    leader.tickAfterMs(50);

    assertThat(leader.replica.log().frames()).isEmpty();
    assertThat(leader.all(Output.SendSnapshotChunk.class)).isEmpty();
    for (int beat = 0; beat < 30; beat++) {
      leader.accept(B, leader.last().index());
      leader.accept(C, 0);
      leader.sync();
      leader.tickAfterMs(100);
    }
    assertThat(leader.all(Output.SendSnapshotChunk.class)).isNotEmpty();
  }

  @Test
  void a_log_that_is_only_shortened_is_kept_for_a_follower_that_is_away() {
    ReplicaFixture leader = withSilentFollower();

    leader.on(new ShortenLog(FRAME));
    leader.tickAfterMs(100);

    assertThat(leader.replica.log().start()).isEqualTo(at(2, 1));
  }

  @Test
  void a_snapshot_that_covers_too_little_is_followed_by_another() {
    commit(8);
    follower.on(new ShortenLog(2 * FRAME));

    assertThat(follower.on(new SnapshotTaken(at(3, 1), 0))).contains(new TakeSnapshot(at(8, 1)));
  }
}
