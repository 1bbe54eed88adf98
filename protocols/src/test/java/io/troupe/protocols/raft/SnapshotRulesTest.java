package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.ABC;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static io.troupe.protocols.raft.ReplicaFixture.append;
import static io.troupe.protocols.raft.ReplicaFixture.at;
import static io.troupe.protocols.raft.ReplicaFixture.bytes;
import static io.troupe.protocols.raft.ReplicaFixture.entry;
import static io.troupe.protocols.raft.ReplicaFixture.log;
import static io.troupe.protocols.raft.ReplicaFixture.persist;
import static io.troupe.protocols.raft.ReplicaFixture.role;
import static io.troupe.protocols.raft.ReplicaFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import io.troupe.protocols.raft.LogEvent.SnapshotInstalled;
import io.troupe.protocols.raft.Output.SendSnapshotChunk;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendRejected;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import io.troupe.protocols.raft.RaftMessage.SnapshotChunkAccepted;
import io.troupe.protocols.raft.Vote.VotedFor;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("Raft-7")
class SnapshotRulesTest {
  private static final LogPosition FIVE = at(5, 2);
  private static final SnapshotFile FILE = new SnapshotFile(FIVE, ABC, 2, 7);
  private static final SnapshotFile OTHER_FILE = new SnapshotFile(FIVE, ABC, 3, 8);

  @Test
  void a_leader_sends_its_snapshot_to_a_follower_that_lacks_what_was_compacted() {
    ReplicaFixture leader = leaderThatCompactedTo(3);

    List<Output> outputs =
        leader.receive(B, new AppendRejected(leader.term(), 0, 3, LogPosition.ORIGIN));

    assertThat(outputs).containsExactly(new SendSnapshotChunk(B, 2, at(3, 1), ABC, 0, 0));
  }

  @Test
  void a_chunk_goes_out_when_the_follower_holds_all_before_it() {
    ReplicaFixture leader = leaderSendingSnapshot();

    List<Output> next = leader.receive(B, new SnapshotChunkAccepted(2, 0, at(3, 1), 100));
    List<Output> again = leader.receive(B, new SnapshotChunkAccepted(2, 0, at(3, 1), 100));

    assertThat(next).containsExactly(new SendSnapshotChunk(B, 2, at(3, 1), ABC, 100, 0));
    assertThat(again).isEmpty();
  }

  @Test
  void a_lost_chunk_is_sent_again_after_an_election_timeout() {
    ReplicaFixture leader = leaderSendingSnapshot();
    List<SendSnapshotChunk> sent = List.of();

    for (int beat = 0; beat < 6; beat++) {
      leader.receive(B, new AppendAccepted(2, 0, 0, 0));
      leader.receive(C, new AppendAccepted(2, 0, 4, 0));
      sent = leader.only(SendSnapshotChunk.class, leader.tick());
    }

    assertThat(sent).containsExactly(new SendSnapshotChunk(B, 2, at(3, 1), ABC, 0, 0));
  }

  @Test
  void no_snapshot_is_read_for_a_follower_that_is_silent() {
    ReplicaFixture leader = leaderSendingSnapshot();

    for (int beat = 0; beat < 20; beat++) {
      leader.receive(C, new AppendAccepted(2, 0, 4, 0));
      assertThat(leader.only(SendSnapshotChunk.class, leader.tick())).isEmpty();
    }
  }

  @Test
  void
      a_follower_that_waits_for_a_permit_gets_no_snapshot_until_it_asks_although_the_log_moves_on() {
    ReplicaFixture leader = leaderThatCompactedTo(3);
    leader.on(new RaftInput.PeerReachable(B));
    leader.pass(1_000);
    compactToFive(leader);

    assertThat(leader.only(SendSnapshotChunk.class, leader.tick())).isEmpty();
    assertThat(leader.receive(B, new AppendRejected(2, 0, 5, LogPosition.ORIGIN)))
        .containsExactly(new SendSnapshotChunk(B, 2, FIVE, ABC, 0, 0));
  }

  @Test
  void a_follower_that_installed_the_snapshot_gets_the_log_that_follows() {
    ReplicaFixture leader = leaderSendingSnapshot();

    List<Output> outputs = leader.accept(B, 3);

    assertThat(outputs).first().isEqualTo(send(B, append(2, at(3, 1), 4, noOp(4, 2))));
  }

  @Test
  void what_follows_a_snapshot_on_its_way_is_kept_until_it_has_arrived() {
    ReplicaFixture leader = leaderSendingSnapshot();
    compactToFive(leader);

    List<Output> outputs = leader.accept(B, 3);

    assertThat(outputs).first().isEqualTo(send(B, append(2, at(3, 1), 5, noOp(4, 2), x())));
  }

  @Test
  void it_is_not_kept_for_a_follower_that_takes_nothing_of_the_snapshot_for_long() {
    ReplicaFixture leader = leaderSendingSnapshot();
    leader.pass(30_000);
    compactToFive(leader);

    assertThat(leader.replica.log().start()).isEqualTo(FIVE);
  }

  @ParameterizedTest
  @CsvSource({"true, 3", "false, 5"})
  void it_is_kept_for_as_long_as_a_large_state_is_being_read(boolean isRead, long start) {
    ReplicaFixture leader = leaderSendingSnapshot();
    leader.pass(3_600_000);
    leader.accept(B, 0);
    if (isRead) {
      leader.on(new RaftInput.SnapshotBeingRead());
    }
    compactToFive(leader);

    assertThat(leader.replica.log().start().index()).isEqualTo(start);
  }

  /** Else two copies of one shard would make each other begin again, without end. */
  @Test
  void it_is_kept_for_a_copy_that_pauses_while_the_state_is_read_for_another_follower() {
    ReplicaFixture leader = leaderSendingSnapshot();
    leader.receive(B, new SnapshotChunkAccepted(2, 0, at(3, 1), 100));
    leader.pass(3_600_000);
    leader.accept(B, 0);
    leader.on(new RaftInput.SnapshotBeingRead());
    compactToFive(leader);

    assertThat(leader.replica.log().start().index()).isEqualTo(3);
  }

  @Test
  void a_large_state_is_not_read_before_the_follower_says_that_its_turn_has_come() {
    ReplicaFixture leader = leaderThatCompactedTo(3);
    leader.on(new RaftInput.LimitLog(0, 0));
    sendingSnapshot(leader);
    leader.receive(B, AppendRejected.ofAll(2, 0));
    assertThat(leader.all(SendSnapshotChunk.class)).isEmpty();

    leader.accept(B, 0);

    assertThat(leader.all(SendSnapshotChunk.class)).hasSize(1);
  }

  @Test
  void a_copy_of_a_large_state_that_no_log_follows_any_more_is_given_up_for_a_newer_one() {
    ReplicaFixture leader = leaderSendingSnapshot();
    leader.on(new RaftInput.LimitLog(0, 0));
    leader.pass(30_000);
    compactToFive(leader);

    leader.receive(B, new SnapshotChunkAccepted(2, 0, at(3, 1), 10));
    List<Output> outputs = leader.accept(B, 0);

    assertThat(leader.only(SendSnapshotChunk.class, outputs))
        .extracting(SendSnapshotChunk::position)
        .containsExactly(FIVE);
  }

  /** Else a replica that was just filled would need the next snapshot at once. */
  @Test
  void what_a_follower_lacks_is_kept_after_its_snapshot_has_arrived() {
    ReplicaFixture leader = leaderSendingSnapshot();
    leader.accept(B, 3);

    compactToFive(leader);

    assertThat(leader.replica.log().start()).isEqualTo(at(3, 1));
  }

  /** The leader compacted again meanwhile, and had no room for the log after the old snapshot. */
  @Test
  void a_follower_that_installed_a_snapshot_which_is_behind_the_log_gets_the_newest() {
    ReplicaFixture leader = sendingSnapshot(leaderThatCompactedTo(3, 64 << 20));
    compactToFive(leader);

    List<Output> outputs = leader.accept(B, 3);

    assertThat(outputs).containsExactly(new SendSnapshotChunk(B, 2, FIVE, ABC, 0, 0));
  }

  @Test
  void a_snapshot_that_was_deleted_is_replaced_by_the_newest() {
    ReplicaFixture leader = leaderSendingSnapshot();
    leader.propose(1, "x");
    leader.sync();
    leader.accept(C, 5);
    leader.on(new RaftInput.SnapshotTaken(FIVE, 0));

    List<Output> outputs = leader.on(new RaftInput.SnapshotUnavailable(B, at(3, 1)));

    assertThat(outputs).containsExactly(new SendSnapshotChunk(B, 2, FIVE, ABC, 0, 0));
  }

  @Test
  void a_newest_snapshot_that_cannot_be_read_is_replaced_by_another() {
    ReplicaFixture leader = leaderSendingSnapshot();

    List<Output> outputs = leader.on(new RaftInput.SnapshotUnavailable(B, at(3, 1)));
    List<Output> repeated = leader.on(new RaftInput.SnapshotUnavailable(B, at(3, 1)));

    assertThat(outputs).containsExactly(new Output.TakeSnapshot(at(4, 2)));
    assertThat(repeated).isEmpty();
  }

  @Test
  void a_follower_stores_chunks_and_asks_for_what_follows() {
    ReplicaFixture follower = ReplicaFixture.follower(new LogEvent.TermStarted(2));

    List<Output> stored = follower.receive(B, chunk(0));
    List<Output> asked = follower.on(new RaftInput.SnapshotChunkStored(FILE, 1, false));

    assertThat(stored)
        .containsExactly(
            new Output.StoreSnapshotChunk(FILE, 0, bytes("s")),
            role(RoleKind.FOLLOWER, 2, B, "b leads"));
    assertThat(asked).containsExactly(send(B, new SnapshotChunkAccepted(2, 0, FIVE, 1)));
  }

  @Test
  void r37_how_much_is_kept_of_one_leader_s_file_is_not_told_to_the_next() {
    ReplicaFixture follower = ReplicaFixture.follower(new LogEvent.TermStarted(2));
    follower.receive(B, chunk(0));
    follower.receive(C, new InstallSnapshot(3, OTHER_FILE, 0, bytes("s"), 0));
    follower.sync();

    List<Output> late = follower.on(new RaftInput.SnapshotChunkStored(FILE, 1, false));
    List<Output> asked = follower.on(new RaftInput.SnapshotChunkStored(OTHER_FILE, 1, false));

    assertThat(late).isEmpty();
    assertThat(asked).containsExactly(send(C, new SnapshotChunkAccepted(3, 0, FIVE, 1)));
  }

  @Test
  void r37_a_snapshot_of_an_earlier_leader_that_is_complete_is_installed_under_the_next() {
    ReplicaFixture follower = ReplicaFixture.follower(new LogEvent.TermStarted(2));
    follower.receive(B, chunk(1));
    follower.receive(C, new InstallSnapshot(3, OTHER_FILE, 0, bytes("s"), 0));
    follower.sync();

    follower.on(new RaftInput.SnapshotChunkStored(FILE, 2, true));

    assertThat(follower.sync()).containsExactly(send(C, new AppendAccepted(3, 0, 5, 0)));
  }

  @Test
  void a_complete_snapshot_replaces_a_log_that_is_shorter_and_is_acknowledged_when_durable() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1, 2));
    follower.receive(B, chunk(1));

    List<Output> installed = follower.on(new RaftInput.SnapshotChunkStored(FILE, 1, true));
    List<Output> durable = follower.sync();

    assertThat(installed)
        .containsExactly(
            persist(2, new SnapshotInstalled(FIVE, ABC, 2, Vote.NOT_VOTED, 1, 1)),
            new Output.RestoreSnapshot(FIVE),
            new Output.MembersCommitted(5, ABC));
    assertThat(durable).containsExactly(send(B, new AppendAccepted(2, 0, 5, 0)));
    assertThat(follower.replica.commitIndex()).isEqualTo(5);
    assertThat(follower.last()).isEqualTo(FIVE);
  }

  @Test
  @Tag("I12")
  void a_snapshot_that_is_not_durable_yet_takes_back_what_the_replaced_log_made_durable() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1, 2));
    follower.receive(B, chunk(1));
    follower.on(new RaftInput.SnapshotChunkStored(FILE, 1, true));

    List<Output> outputs = follower.receive(B, append(2, FIVE, 5));

    assertThat(outputs).containsExactly(send(B, new AppendAccepted(2, 0, 0, 0)));
  }

  @Test
  void a_complete_snapshot_leaves_the_entries_after_it_if_the_log_holds_its_position() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1, 2, 2, 2, 2));
    follower.receive(B, chunk(1));

    List<Output> installed = follower.on(new RaftInput.SnapshotChunkStored(FILE, 1, true));

    assertThat(installed)
        .containsExactly(
            persist(2, new LogCompacted(FIVE, FIVE, ABC, 2, Vote.NOT_VOTED, 1, 1)),
            new Output.RestoreSnapshot(FIVE),
            new Output.MembersCommitted(5, ABC));
    assertThat(follower.last()).isEqualTo(at(6, 2));
  }

  @Test
  void a_snapshot_behind_the_commit_index_is_not_installed() {
    ReplicaFixture follower = ReplicaFixture.follower(log(1, 1, 2, 2, 2, 2));
    follower.receive(B, append(2, at(6, 2), 6));

    List<Output> received = follower.receive(B, chunk(1));
    List<Output> stored = follower.on(new RaftInput.SnapshotChunkStored(FILE, 1, true));

    assertThat(received).containsExactly(send(B, new AppendAccepted(2, 0, 6, 0)));
    assertThat(stored).isEmpty();
    assertThat(follower.replica.commitIndex()).isEqualTo(6);
  }

  @Test
  void a_chunk_of_an_older_term_is_refused() {
    ReplicaFixture follower = ReplicaFixture.follower(log(3));

    assertThat(follower.receive(B, chunk(1)))
        .containsExactly(send(B, new AppendRejected(3, 0, 0, LogPosition.ORIGIN)));
  }

  @Test
  void what_is_restated_with_a_compaction_is_the_latest_vote() {
    ReplicaFixture leader = ReplicaFixture.servingLeader(log(1, 1));

    List<Output> outputs = leader.on(new RaftInput.SnapshotTaken(at(2, 1), 0));

    assertThat(outputs)
        .containsExactly(
            persist(
                leader.issued(),
                new LogCompacted(at(2, 1), LogPosition.ORIGIN, ABC, 2, new VotedFor(A), 1, 1)));
  }

  private static void compactToFive(ReplicaFixture leader) {
    leader.propose(1, "x");
    leader.sync();
    leader.accept(C, 5);
    leader.on(new RaftInput.SnapshotTaken(FIVE, 0));
  }

  private static Frame x() {
    return Frame.commands(2, 5, 1, bytes("x"));
  }

  private static Frame noOp(long index, long term) {
    return Frame.noOp(term, index);
  }

  private static InstallSnapshot chunk(long offset) {
    return new InstallSnapshot(2, FILE, offset, bytes("s"), 0);
  }

  /** A leader of term 2 whose snapshot covers its first {@code index} entries of term 1. */
  private static ReplicaFixture leaderThatCompactedTo(long index) {
    return leaderThatCompactedTo(index, 256 << 20);
  }

  private static ReplicaFixture leaderThatCompactedTo(long index, long maxLogBytes) {
    return ReplicaFixture.leader(
        ReplicaFixture.settings(64 << 20, 0, maxLogBytes),
        new LogEvent.TermStarted(1),
        entry(1, 1),
        entry(2, 1),
        entry(3, 1),
        new LogCompacted(at(index, 1), at(index, 1), ABC, 1, Vote.NOT_VOTED, 0, 0));
  }

  private static ReplicaFixture leaderSendingSnapshot() {
    return sendingSnapshot(leaderThatCompactedTo(3));
  }

  private static ReplicaFixture sendingSnapshot(ReplicaFixture leader) {
    leader.receive(B, new AppendRejected(2, 0, 3, LogPosition.ORIGIN));
    leader.accept(C, 4);
    return leader;
  }
}
