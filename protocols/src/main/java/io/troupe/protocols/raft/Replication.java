package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Progress.Probing;
import io.troupe.protocols.raft.Progress.Replicating;
import io.troupe.protocols.raft.Progress.Snapshotting;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.AppendRejected;
import io.troupe.protocols.raft.RaftMessage.SnapshotChunkAccepted;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Does a leader's part of log replication (§5.3). It feeds every follower as its {@link Progress}
 * allows.
 */
final class Replication {
  /** A disk may take long to make a large snapshot durable. */
  private static final int STALLS_UNTIL_FORGOTTEN = 6;

  private final RaftContext context;
  private final Followers followers;
  private final Sparing sparing;

  Replication(RaftContext context, Followers followers) {
    this.context = context;
    this.followers = followers;
    this.sparing = new Sparing(context);
  }

  /** Tells the followers that they may rest, again and again until they have agreed. */
  void rest(long nowNanos) {
    followers.beginRest();
    heartbeat(nowNanos);
  }

  /** Starts a new round: its answers prove that this replica still led after this call. */
  long startRound(long nowNanos) {
    long round = followers.nextRound();
    heartbeat(nowNanos);
    return round;
  }

  /**
   * Makes the leader heard, repeats probes that got no answer and chunks that got lost. For a
   * follower that is silent no snapshot is read.
   */
  void heartbeat(long nowNanos) {
    followers.dropFormerMembers(nowNanos);
    followers.all().forEach(peer -> heartbeat(peer, nowNanos));
  }

  /**
   * Does the same for those who must hear the leader now. A follower whose node is known to live,
   * and which takes the log, may miss it for {@link RaftSettings#silenceNanos}.
   *
   * @return when the next of them must hear it, if nothing is sent there before
   */
  long beat(long nowNanos) {
    long silence = context.settings.silenceNanos();
    long next = nowNanos + silence;
    followers.dropFormerMembers(nowNanos);
    for (Peer peer : followers.all()) {
      boolean isPatient =
          peer.progress() instanceof Replicating && context.reachable.contains(peer.id);
      if (!isPatient || nowNanos - peer.sentNanos() >= silence) {
        heartbeat(peer, nowNanos);
      }
      next =
          Math.min(
              next,
              isPatient
                  ? peer.sentNanos() + silence
                  : nowNanos + context.settings.heartbeatIntervalNanos());
    }
    return next;
  }

  /** Does the same for one follower. */
  void heartbeat(Peer peer, long nowNanos) {
    if (sparing.holds(peer)) {
      sendHeld(nowNanos);
    }
    switch (peer.progress()) {
      case Probing probing -> {
        long next =
            isCompacted(probing.nextIndex()) && mayWaitForPermit(peer, nowNanos)
                ? context.log().last().index() + 1
                : probing.nextIndex();
        peer.become(new Probing(next, true));
        if (isCompacted(next)) {
          startSnapshot(peer, nowNanos);
        } else {
          send(peer, context.log().before(next), List.of(), nowNanos);
        }
      }
      case Replicating replicating -> {
        if (isCompacted(replicating.nextIndex())) {
          startSnapshot(peer, nowNanos);
        } else {
          send(peer, context.log().before(replicating.nextIndex()), List.of(), nowNanos);
        }
      }
      case Snapshotting snapshotting -> {
        send(peer, LogPosition.ORIGIN, List.of(), nowNanos);
        long patience = context.settings.electionTimeoutNanos();
        if (!isSilent(peer, nowNanos) && nowNanos - snapshotting.sentNanos() >= patience) {
          sendSnapshot(peer, snapshotting.sent(nowNanos));
        }
      }
      default -> send(peer, LogPosition.ORIGIN, List.of(), nowNanos);
    }
  }

  /**
   * Sends every follower what it may take now.
   *
   * @param maySpare whether the new frame may be held back from a follower
   */
  void onAppended(Frame frame, boolean maySpare, long nowNanos) {
    if (!maySpare || !sparing.tryHold(frame, followers.all(), nowNanos)) {
      sendHeld(nowNanos);
    }
    for (Peer peer : followers.all()) {
      feed(peer, nowNanos);
    }
  }

  /** Returns when {@link #sendHeld} is due; {@link Long#MAX_VALUE} if nothing is held back. */
  long heldUntilNanos() {
    return sparing.dueNanos();
  }

  /** Sends the frames that are held back. They are no copy, also if they are committed by now. */
  void sendHeld(long nowNanos) {
    Peer spared = sparing.release(nowNanos).orElse(null);
    if (spared != null && spared.progress() instanceof Replicating replicating) {
      fillWindow(spared, replicating, CopyPermit.ALWAYS, nowNanos);
    }
  }

  /**
   * Tells the watched followers that the whole log is committed. While it is not, the next commit
   * or the next frame follows soon.
   */
  void tellWatchedFollowers(long nowNanos) {
    long commit = context.commitIndex();
    for (Peer peer : followers.all()) {
      if (peer.isWatched(nowNanos) && peer.progress() instanceof Replicating) {
        if (sparing.holds(peer)) {
          sendHeld(nowNanos);
        }
        if (commit == context.log().last().index() && peer.sentCommit() < commit) {
          heartbeat(peer, nowNanos);
        }
      }
    }
  }

  void onOwnWrite(long issuedNanos, long nowNanos) {
    sparing.onStored(context.self, issuedNanos, nowNanos);
  }

  /** Returns how many committed entries a follower lacks, unless they are only held back. */
  long lagOf(Peer peer) {
    return sparing.lacksOnlyHeldFrames(peer) ? 0 : peer.lag(context.commitIndex());
  }

  /** Returns whether a follower has all committed entries that are not held back from it. */
  boolean hasAllCommitted(Peer peer) {
    return peer.matchIndex() >= context.commitIndex() || sparing.lacksOnlyHeldFrames(peer);
  }

  void onAccepted(Peer peer, AppendAccepted reply, long nowNanos) {
    if (reply.match() > context.log().last().index()) {
      throw new IllegalStateException(
          "I12: "
              + peer.id
              + " accepted up to "
              + reply.match()
              + ", which is beyond the end of the leader's log");
    }
    peer.matched(reply.match());
    peer.supports(reply.support());
    switch (peer.progress()) {
      case Replicating replicating -> {
        int inflight = replicating.inflightFrames();
        long sentNanos = replicating.oldestSentNanos();
        replicating.acknowledged(peer.matchIndex());
        if (replicating.inflightFrames() < inflight) {
          sparing.onStored(peer.id, sentNanos, nowNanos);
        }
      }
      case Probing probing ->
          peer.become(new Replicating(Math.max(probing.nextIndex(), peer.matchIndex() + 1)));
      case Snapshotting _, Progress.AwaitingTurn _
          when peer.matchIndex() >= context.log().start().index() ->
          peer.become(new Replicating(peer.matchIndex() + 1));
      case Snapshotting snapshotting when peer.matchIndex() >= snapshotting.position().index() ->
          startSnapshot(peer, nowNanos); // what follows the one installed was compacted meanwhile
      case Progress.AwaitingTurn _ when reply.match() == 0 ->
          startSnapshot(peer, context.log().snapshot(), nowNanos);
      case Snapshotting _, Progress.AwaitingTurn _ -> {}
    }
    feed(peer, nowNanos);
  }

  /** Goes back to where the logs may agree; an answer that is out of date changes nothing (R12). */
  void onRejected(Peer peer, AppendRejected reply, long nowNanos) {
    // A follower loses its state between two lives, and accepts nothing until it has one again.
    if (reply.rejected() == 0 && peer.matchIndex() == 0) {
      onRejectedAll(peer, reply, nowNanos);
      return;
    }
    boolean current =
        reply.rejected() > peer.matchIndex()
            && (peer.progress() instanceof Probing probing
                ? reply.rejected() == probing.nextIndex() - 1
                : peer.progress() instanceof Replicating replicating
                    && reply.rejected() < replicating.nextIndex());
    if (!current) {
      feed(peer, nowNanos);
      return;
    }
    if (peer.hasLost(reply.rejected())) {
      context.outbox.emit(new Output.EntriesLost(peer.id));
    }
    RaftLog log = context.log();
    LogPosition agreed = log.contains(reply.hint()) ? reply.hint() : log.lastNotAfter(reply.hint());
    long next = Math.max(agreed.index(), peer.matchIndex()) + 1;
    if (context.compaction.hasLargeState() && reply.rejected() > log.start().index()) {
      // A hint skips a whole term. The follower may well have the entry before the first here.
      next = Math.max(next, log.start().index() + 1);
    }
    peer.become(new Probing(next, false));
    feed(peer, nowNanos);
  }

  /**
   * Sends the state as it is now to a follower that asks for it. What that follower knows to be
   * committed is so, also if this leader cannot find a quorum that takes entries. For one that does
   * not ask yet, no log is kept and no snapshot begun.
   */
  private void onRejectedAll(Peer peer, AppendRejected reply, long nowNanos) {
    boolean isSent =
        peer.progress() instanceof Snapshotting sent
            && sent.position().index() >= reply.hint().index();
    if (isSent) {
      return;
    }
    if (reply.asksForSnapshot() && !context.lacksState && context.log().contains(reply.hint())) {
      context.commitTo(reply.hint().index());
      startSnapshot(peer, context.log().before(context.commitIndex() + 1), nowNanos);
    } else if (peer.progress() instanceof Probing) {
      peer.forgetEarlierLives();
      peer.become(new Probing(context.log().last().index() + 1, true));
    }
  }

  /**
   * Goes on behind what the follower holds. Answers overtake each other, so that it holds less than
   * it did is believed only when it has not answered for a while.
   */
  void onChunkAccepted(Peer peer, SnapshotChunkAccepted reply, long nowNanos) {
    if (peer.progress() instanceof Snapshotting snapshotting
        && snapshotting.position().equals(reply.position())
        && (snapshotting.offset() < reply.nextOffset()
            || (snapshotting.offset() > reply.nextOffset() && snapshotting.isRepeated()))) {
      if (context.compaction.hasLargeState() && isCompacted(reply.position().index() + 1)) {
        startSnapshot(peer, nowNanos); // no log would follow this one
      } else {
        sendSnapshot(peer, snapshotting.grown(reply.nextOffset(), nowNanos));
      }
    }
  }

  /** Counts the reading of a state as progress of all copies: none gets a chunk meanwhile. */
  void onSnapshotBeingRead(long nowNanos) {
    for (Peer peer : followers.all()) {
      if (peer.progress() instanceof Snapshotting waiting && !isAway(peer, nowNanos)) {
        peer.become(waiting.grown(waiting.offset(), nowNanos));
      }
    }
  }

  /**
   * Returns behind which indexes the followers need the log: that of the snapshot on its way to
   * one, or where it is. One that takes nothing for {@value #STALLS_UNTIL_FORGOTTEN} disk stall
   * timeouts is not being filled. One that is away while the log is being emptied needs nothing.
   */
  List<LogNeed> needs(long nowNanos) {
    long since = nowNanos - STALLS_UNTIL_FORGOTTEN * context.settings.diskStallTimeoutNanos();
    return followers.all().stream()
        .filter(peer -> !(context.compaction.isEmptying() && isAway(peer, nowNanos)))
        .flatMap(peer -> needOf(peer, since).stream())
        .toList();
  }

  private boolean isAway(Peer peer, long nowNanos) {
    return !context.reachable.contains(peer.id) && isSilent(peer, nowNanos);
  }

  /** An empty replica is silent until it has a {@link CatchUpPermit}, and must get no snapshot. */
  private boolean mayWaitForPermit(Peer peer, long nowNanos) {
    return peer.matchIndex() == 0
        && context.reachable.contains(peer.id)
        && isSilent(peer, nowNanos);
  }

  private boolean isSilent(Peer peer, long nowNanos) {
    return nowNanos - peer.heardNanos() >= context.settings.electionTimeoutNanos();
  }

  private Optional<LogNeed> needOf(Peer peer, long sinceNanos) {
    if (peer.progress() instanceof Snapshotting sent) {
      return Optional.of(new LogNeed(sent.position().index(), true))
          .filter(need -> sent.grownNanos() - sinceNanos > 0);
    }
    boolean isHeard = peer.log() != 0 && peer.heardNanos() - sinceNanos > 0;
    return Stream.of(new LogNeed(peer.heldIndex(), isHeard), new LogNeed(peer.presumedIndex, false))
        .limit(peer.heldIndex() == 0 && peer.progress() instanceof Probing ? 2 : 1)
        .filter(need -> !isCompacted(need.index() + 1))
        .findFirst();
  }

  void onSnapshotUnavailable(NodeId to, LogPosition position, long nowNanos) {
    if (position.equals(context.log().snapshot())) {
      context.compaction.wantSnapshot(nowNanos);
      return;
    }
    Peer peer = followers.find(to).orElse(null);
    if (peer != null
        && peer.progress() instanceof Snapshotting snapshotting
        && snapshotting.position().equals(position)) {
      startSnapshot(peer, nowNanos);
    }
  }

  /** Assumes that all messages under way to {@code peer} are lost. */
  void onUnreachable(Peer peer) {
    peer.noteAway();
    if (peer.progress() instanceof Replicating) {
      peer.become(new Probing(peer.matchIndex() + 1, false));
    }
  }

  /** Sends one follower what it may take now. */
  void feed(Peer peer, long nowNanos) {
    switch (peer.progress()) {
      case Probing probing when !probing.waiting() -> {
        if (isCompacted(probing.nextIndex())) {
          startSnapshot(peer, nowNanos);
        } else {
          peer.become(new Probing(probing.nextIndex(), true));
          List<Frame> probe = permittedFrames(peer, probing.nextIndex(), 1, context.copyPermit);
          send(peer, context.log().before(probing.nextIndex()), probe, nowNanos);
        }
      }
      case Replicating replicating -> {
        if (!sparing.holds(peer)) {
          fillWindow(peer, replicating, context.copyPermit, nowNanos);
        }
      }
      case Probing _, Snapshotting _, Progress.AwaitingTurn _ -> {}
    }
  }

  private void fillWindow(Peer peer, Replicating replicating, CopyPermit permit, long nowNanos) {
    if (isCompacted(replicating.nextIndex())) {
      startSnapshot(peer, nowNanos);
      return;
    }
    RaftSettings settings = context.settings;
    while (replicating.nextIndex() <= context.log().last().index()
        && replicating.inflightFrames() < settings.maxInflightFrames()
        && replicating.inflightBytes() < settings.maxInflightBytes()) {
      int room = settings.maxInflightFrames() - replicating.inflightFrames();
      List<Frame> frames = permittedFrames(peer, replicating.nextIndex(), room, permit);
      if (frames.isEmpty()) {
        return;
      }
      send(peer, context.log().before(replicating.nextIndex()), frames, nowNanos);
      for (Frame frame : frames) {
        replicating.sent(frame.lastIndex(), frame.sizeBytes(), nowNanos);
      }
    }
  }

  /** Returns the frames for one message; none if they must wait for the {@link CopyPermit}. */
  private List<Frame> permittedFrames(Peer peer, long next, int maxFrames, CopyPermit permit) {
    List<Frame> frames = context.log().read(next, maxFrames, context.settings.maxMessageBytes());
    boolean isPermitted =
        next > context.commitIndex()
            || permit.tryAcquire(peer.id, frames.stream().mapToLong(Frame::sizeBytes).sum());
    return isPermitted ? List.copyOf(frames) : List.of();
  }

  /**
   * Sends frames in parallel with the write to the leader's own disk (diss. §10.2.1). The leader's
   * term is durable before it is elected.
   */
  private void send(Peer peer, LogPosition prev, List<Frame> frames, long nowNanos) {
    peer.sent(context.commitIndex(), nowNanos);
    context.outbox.sendInParallel(
        peer.id,
        new AppendEntries(
            context.term(),
            prev,
            frames,
            context.commitIndex(),
            followers.round(),
            followers.areToldToRest()));
  }

  /** Returns whether the entry before {@code next} is not kept any more. */
  private boolean isCompacted(long next) {
    return next <= context.log().start().index();
  }

  private void startSnapshot(Peer peer, long nowNanos) {
    if (context.lacksState) {
      return;
    }
    if (context.compaction.hasLargeState()) {
      peer.become(new Progress.AwaitingTurn());
      send(peer, LogPosition.ORIGIN, List.of(), nowNanos);
    } else {
      startSnapshot(peer, context.log().snapshot(), nowNanos);
    }
  }

  private void startSnapshot(Peer peer, LogPosition position, long nowNanos) {
    Members members = context.membership.at(position.index());
    Snapshotting first = new Snapshotting(position, members, 0, nowNanos, nowNanos);
    if (isAway(peer, nowNanos)) {
      peer.become(first); // a heartbeat sends the first chunk once the follower answers
    } else {
      sendSnapshot(peer, first);
    }
  }

  private void sendSnapshot(Peer peer, Snapshotting next) {
    peer.become(next);
    context.outbox.emit(
        new Output.SendSnapshotChunk(
            peer.id,
            context.term(),
            next.position(),
            next.members(),
            next.offset(),
            followers.round()));
  }
}
