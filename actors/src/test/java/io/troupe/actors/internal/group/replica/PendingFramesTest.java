package io.troupe.actors.internal.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.group.client.MembersReply;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.Members;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingFramesTest {
  private final PendingFrames frames = new PendingFrames();

  private void commit(long index, long tookNanos) {
    frames.add(1, index, List.of(), 0);
    frames.take(List.of(Frame.commands(1, index, 1, Bytes.EMPTY)), tookNanos);
  }

  @Test
  void what_every_frame_takes_to_far_nodes_and_back_is_no_queueing() {
    commit(1, 50);
    commit(2, 50);

    assertThat(frames.queueingNanos()).isZero();
  }

  @Test
  void what_a_frame_takes_longer_than_the_quickest_is_queueing() {
    commit(1, 50);
    commit(2, 70);

    assertThat(frames.queueingNanos()).isEqualTo(20);
  }

  @Test
  void the_next_leadership_measures_anew() {
    commit(1, 50);
    commit(2, 70);

    frames.giveUp("another one leads");
    commit(3, 70);

    assertThat(frames.queueingNanos()).isZero();
  }

  @Test
  void a_request_that_waited_for_a_leader_is_answered_in_time_also_behind_younger_ones() {
    CompletableFuture<Members> young = propose(1, 100);
    CompletableFuture<Members> old = propose(2, 10);

    frames.expire(50, "too late");

    assertThat(old).isCompletedExceptionally();
    assertThat(young).isNotDone();
  }

  private CompletableFuture<Members> propose(long index, long askedNanos) {
    CompletableFuture<Members> result = new CompletableFuture<>();
    ReplyTo caller = new MembersReply(new GroupId("ledger"), result);
    frames.add(1, index, List.of(new Request.Write(Bytes.EMPTY, caller, askedNanos)), 100);
    return result;
  }
}
