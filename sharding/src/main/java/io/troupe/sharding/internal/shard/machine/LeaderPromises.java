package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Preface;
import io.troupe.sharding.internal.shard.machine.records.Reservation;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Lets the leader of an idle shard promise, without a write, that the shard gives out no further
 * offset up to some offset (I34).
 *
 * <p>The leader promises only when it has applied all that it has proposed. So each later command
 * is either proposed in the same term, behind a preface with the promise, or in a later term, whose
 * first preface passes the whole {@link Reservation}. A promise therefore holds even if its node
 * leads no more, and needs neither a clock nor a majority. Thread-safe.
 */
public final class LeaderPromises {
  private long proposedTerm;
  private long proposedIndex;
  private long promised;

  private long appliedTerm;
  private long appliedIndex;
  private long passed;
  private long reserved;

  /** Notes the state of this node's replica, which has applied whole frames up to an index. */
  synchronized void onApplied(long index, long passedOffset, Reservation reservation) {
    appliedTerm = reservation.term();
    appliedIndex = index;
    passed = passedOffset;
    reserved = reservation.upTo();
  }

  /**
   * Notes that this node proposes a frame, and returns the preface that the frame needs. A frame
   * may be refused, so a preface is repeated until it is applied.
   */
  public synchronized Optional<Command> preface(long term, long firstIndex) {
    proposedTerm = term;
    proposedIndex = firstIndex;
    return term == appliedTerm && promised <= passed
        ? Optional.empty()
        : Optional.of(
            Command.newBuilder()
                .setPreface(Preface.newBuilder().setTerm(term).setPromised(promised))
                .build());
  }

  /**
   * Promises that the shard never has an offset beyond the returned one and up to {@code offset}.
   * Returns empty if this node cannot promise that.
   */
  public synchronized OptionalLong promise(long offset) {
    boolean isIdleLeader =
        proposedIndex > 0 && proposedTerm == appliedTerm && proposedIndex <= appliedIndex;
    if (!isIdleLeader || offset > reserved) {
      return OptionalLong.empty();
    }
    promised = Math.max(promised, offset);
    return OptionalLong.of(passed);
  }
}
