package io.troupe.actors.internal.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output.SendSnapshotChunk;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import io.troupe.protocols.raft.SnapshotFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** The snapshots that a node sends share a budget, here of 16 chunks. */
class OutgoingSnapshotTest {
  private static final NodeId PEER = new NodeId("peer");
  private static final LogPosition POSITION = new LogPosition(5, 2);
  private static final int CHUNK_BYTES = 64;
  private static final int WINDOW_BYTES = 50 * CHUNK_BYTES;

  private final ByteBudget budget = new ByteBudget(16 * CHUNK_BYTES);

  @Test
  void transfers_stay_within_the_budget_and_each_has_a_chunk_beside_it() throws IOException {
    List<Integer> chunks = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      chunks.add(send(begin(), 0));
    }

    assertThat(chunks).containsExactly(9, 5, 3, 2, 1, 1);
  }

  @Test
  void a_transfer_that_came_late_gets_its_share_as_the_first_goes_on() throws IOException {
    OutgoingSnapshot first = begin();
    OutgoingSnapshot second = begin();
    int ofFirst = send(first, 0);
    int ofSecond = send(second, 0);

    assertThat(List.of(send(first, ofFirst), send(second, ofSecond))).containsExactly(7, 6);
  }

  @Test
  void chunks_that_may_be_lost_count_until_the_transfer_ends() throws IOException {
    OutgoingSnapshot slow = begin();
    send(slow, 0);
    assertThat(send(slow, 0)).isOne();
    try (OutgoingSnapshot beside = begin()) {
      assertThat(send(beside, 0)).isEqualTo(5);
    }

    slow.close();

    assertThat(send(begin(), 0)).isEqualTo(9);
  }

  @Test
  void what_was_lost_in_large_chunks_is_sent_again_in_small_ones() throws IOException {
    byte[] state = new byte[1_000];
    new Random(1).nextBytes(state);
    FrozenSnapshot frozen =
        new FrozenSnapshot(POSITION, () -> new ByteArrayInputStream(state), 1, 0);
    byte[] all = frozen.newStream().readAllBytes();
    SnapshotSource source = frozen.newSource();
    source.readChunk(0, 400);
    source.readChunk(400, 400);

    for (int offset = 0; source.has(offset); ) {
      source.forgetBefore(offset);
      byte[] chunk = source.readChunk(offset, CHUNK_BYTES);
      assertThat(chunk)
          .hasSizeBetween(1, CHUNK_BYTES)
          .isEqualTo(Arrays.copyOfRange(all, offset, offset + chunk.length));
      offset += chunk.length;
    }

    CRC32C crc = new CRC32C();
    crc.update(all);
    Members members = Members.of(List.of(PEER));
    assertThat(source.file(POSITION, members))
        .isEqualTo(new SnapshotFile(POSITION, members, all.length, (int) crc.getValue(), 1, false));
  }

  private OutgoingSnapshot begin() throws IOException {
    FrozenSnapshot state =
        new FrozenSnapshot(
            POSITION, () -> new ByteArrayInputStream(new byte[2 * WINDOW_BYTES]), 1, 0);
    return new OutgoingSnapshot(POSITION, state.newSource(), budget);
  }

  /** Returns how many chunks are sent to a follower that holds so many. */
  private static int send(OutgoingSnapshot transfer, long heldChunks) throws IOException {
    List<InstallSnapshot> sent = new ArrayList<>();
    SendSnapshotChunk wanted =
        new SendSnapshotChunk(
            PEER, 2, POSITION, Members.of(List.of(PEER)), heldChunks * CHUNK_BYTES, 0);
    transfer.send(wanted, CHUNK_BYTES, WINDOW_BYTES, sent::add);
    return sent.size();
  }
}
