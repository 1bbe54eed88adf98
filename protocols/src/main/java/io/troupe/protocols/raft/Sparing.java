package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Progress.Replicating;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which frames a leader holds back from a follower. Of three voters, the leader and its
 * quicker follower are a quorum. The slower follower is <i>spared</i>: it gets its frames at whole
 * multiples of an interval, so those of all leaders of a node share an envelope and a sync.
 *
 * <p>The held frames leave at once when the quicker follower or the leader's own disk is late. This
 * changes only when frames are sent, and not what counts for a commit, a round or a lease.
 */
final class Sparing {
  /** A write is late after twice the quicker follower's latency, and this. */
  private static final long JITTER_NANOS = 2_000_000;

  /** A follower that takes frames. It is another one after it has fallen behind or restarted. */
  private record Target(Peer peer, Replicating progress) {}

  /** Frames wait for {@code spared} until {@code dueNanos}, while {@code quick} commits them. */
  private record Hold(Target spared, Target quick, long dueNanos, long patienceNanos) {}

  private final RaftContext context;
  private @Nullable Hold hold;
  private int heldFrames;
  private long heldBytes;

  Sparing(RaftContext context) {
    this.context = context;
  }

  /** Returns whether frames are held back from this follower. */
  boolean holds(Peer peer) {
    return hold != null && hold.spared.progress.equals(peer.progress());
  }

  /** Returns whether a follower has acknowledged all frames but those that are held back. */
  boolean lacksOnlyHeldFrames(Peer peer) {
    return hold != null && holds(peer) && hold.spared.progress.inflightFrames() == 0;
  }

  /**
   * Holds a new frame of a settled group back from one of the leader's followers, if that is
   * possible. If not, the caller must {@link #release} what was held before.
   */
  boolean tryHold(Frame frame, Collection<Peer> followers, long nowNanos) {
    long interval = context.spareIntervalNanos;
    boolean hasCompany = context.latencies.noteFrame(nowNanos) > nowNanos - interval;
    if (interval == 0 || !hasCompany || !context.membership.hasThreeVoters()) {
      return false;
    }
    List<Target> targets = followers.stream().flatMap(peer -> targetOf(peer).stream()).toList();
    if (followers.size() != 2 || targets.size() != 2) {
      return false;
    }
    boolean isFirstQuicker = latencyOf(targets.getFirst()) <= latencyOf(targets.getLast());
    Target quick = isFirstQuicker ? targets.getFirst() : targets.getLast();
    Target spared = isFirstQuicker ? targets.getLast() : targets.getFirst();
    long patience = Math.min(2 * latencyOf(quick) + JITTER_NANOS, interval);
    if (spared.peer.isWatched(nowNanos) || quick.progress.nextIndex() != frame.firstIndex()) {
      return false;
    } else if (context.latencies.nanosOf(context.self) >= patience) {
      return false; // the followers commit sooner without this node's disk
    }
    if (hold == null && spared.progress.nextIndex() == frame.firstIndex()) {
      long due = nowNanos - Math.floorMod(nowNanos, interval) + interval;
      hold = new Hold(spared, quick, due, patience);
    }
    heldFrames++;
    heldBytes += frame.sizeBytes();
    RaftSettings settings = context.settings;
    return holds(spared.peer)
        && nowNanos < dueNanos()
        && heldFrames <= settings.maxInflightFrames() / 2
        && heldBytes <= Math.min(settings.maxMessageBytes(), settings.maxInflightBytes()) / 2;
  }

  private Optional<Target> targetOf(Peer peer) {
    return peer.progress() instanceof Replicating progress
            && peer.counts()
            && context.reachable.contains(peer.id)
        ? Optional.of(new Target(peer, progress))
        : Optional.empty();
  }

  private long latencyOf(Target target) {
    return context.latencies.nanosOf(target.peer.id);
  }

  /** Returns when the held frames must be released; {@link Long#MAX_VALUE} if none are held. */
  long dueNanos() {
    if (hold == null) {
      return Long.MAX_VALUE;
    }
    long oldest =
        Math.min(hold.quick.progress.oldestSentNanos(), context.durableLog.oldestPendingNanos());
    return oldest == Long.MAX_VALUE
        ? hold.dueNanos
        : Math.min(hold.dueNanos, oldest + hold.patienceNanos);
  }

  /**
   * Ends the hold, and returns the follower that must get its frames now. If the other follower is
   * late, it counts as the slower one from now on.
   */
  Optional<Peer> release(long nowNanos) {
    Hold ended = hold;
    Optional<Peer> spared =
        Optional.ofNullable(ended).map(it -> it.spared.peer).filter(this::holds);
    hold = null;
    heldFrames = 0;
    heldBytes = 0;
    if (ended != null && ended.quick.progress.oldestSentNanos() <= nowNanos - ended.patienceNanos) {
      long waited = nowNanos - ended.quick.progress.oldestSentNanos();
      long slower = latencyOf(ended.spared) + JITTER_NANOS;
      context.latencies.set(ended.quick.peer.id, Math.max(bounded(waited), slower));
    }
    return spared;
  }

  /** Notes that a node has stored what it was given at {@code sinceNanos}. */
  void onStored(NodeId node, long sinceNanos, long nowNanos) {
    if (context.spareIntervalNanos > 0 && sinceNanos <= nowNanos) {
      context.latencies.record(node, bounded(nowNanos - sinceNanos));
    }
  }

  /** One long pause must not count against a node for long. */
  private long bounded(long nanos) {
    return Math.min(nanos, context.spareIntervalNanos);
  }
}
