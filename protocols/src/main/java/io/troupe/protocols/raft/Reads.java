package io.troupe.protocols.raft;

import io.troupe.protocols.raft.Refusal.NotLeader;
import io.troupe.protocols.raft.Refusal.Overloaded;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * Serves linearizable reads without log entries (read index, {@code readIndex}, diss. §6.4). One
 * quorum round serves all reads that waited when it began. Reads that come meanwhile share the
 * next. Nothing is served before an entry of the own term is committed: until then the commit index
 * may be behind what an earlier leader acknowledged (etcd#7331).
 */
final class Reads {
  private final RaftContext context;
  private final Followers followers;
  private final Replication replication;
  private final LongUnaryOperator lease;
  private List<Long> waiting = new ArrayList<>();
  private List<Long> confirming = List.of();
  private long confirmingRound;
  private long readIndex;

  /**
   * @param lease returns until when this replica is certain to lead, given the present time
   */
  Reads(
      RaftContext context, Followers followers, Replication replication, LongUnaryOperator lease) {
    this.lease = lease;
    this.context = context;
    this.followers = followers;
    this.replication = replication;
  }

  void add(long id, boolean committedInTerm, long nowNanos) {
    int limit = context.settings.maxPendingReads();
    if (waiting.size() + confirming.size() >= limit) {
      context.outbox.emit(
          new Output.ReadRefused(List.of(id), new Overloaded(limit + " pending reads")));
      return;
    }
    waiting.add(id);
    advance(committedInTerm, nowNanos);
  }

  /** Returns whether no read waits. */
  boolean isIdle() {
    return waiting.isEmpty() && confirming.isEmpty();
  }

  /** Serves what a quorum has confirmed and starts the next round if one is wanted. */
  void advance(boolean committedInTerm, long nowNanos) {
    serve(nowNanos);
    if (confirming.isEmpty() && !waiting.isEmpty() && committedInTerm) {
      confirming = waiting;
      waiting = new ArrayList<>();
      readIndex = context.commitIndex();
      confirmingRound = replication.startRound(nowNanos);
      serve(nowNanos); // a group of one needs nobody else
    }
  }

  /** Refuses all reads that wait, because the leader steps down. */
  void refuseAll() {
    List<Long> all = new ArrayList<>(confirming);
    all.addAll(waiting);
    if (!all.isEmpty()) {
      context.outbox.emit(new Output.ReadRefused(all, new NotLeader(Optional.empty())));
    }
  }

  private void serve(long nowNanos) {
    if (!confirming.isEmpty() && followers.answeredByQuorum() >= confirmingRound) {
      context.outbox.emit(new Output.ReadReady(confirming, readIndex, lease.applyAsLong(nowNanos)));
      confirming = List.of();
    }
  }
}
