package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.Outbox;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import io.troupe.protocols.raft.LogEvent.SnapshotInstalled;
import io.troupe.protocols.raft.LogEvent.Started;
import io.troupe.protocols.raft.LogEvent.SuffixTruncated;
import io.troupe.protocols.raft.LogEvent.TermStarted;
import io.troupe.protocols.raft.LogEvent.VoteCast;
import io.troupe.protocols.support.Promises;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds what all roles of a replica need: who it is, what it remembers, and how far it has
 * committed (Figure 2, "volatile state on all servers"). There is one for the life of a {@link
 * RaftReplica}.
 */
final class RaftContext {
  /** Keeps the number of a group short, as it stands in every message. */
  private static final long MAX_GROUPS = 1L << 48;

  final RaftSettings settings;
  final NodeId self;
  final PersistentState state;
  final DurableLog durableLog;
  final Outbox<LogEvent, RaftMessage, Output> outbox =
      new Outbox<>(Output.Persist::new, Output.Send::new);
  final Membership membership;
  final LogCompaction compaction;

  /** The nodes that this one has mutual support with. */
  final Set<NodeId> reachable = new HashSet<>();

  /** The number of times that this replica has asked for votes since a node appeared. */
  int timesAsked;

  final Promises promises;

  final CatchUpPermit catchUpPermit;
  CopyPermit copyPermit = CopyPermit.ALWAYS;

  /** See {@link RaftReplica#spareFollowers}; 0 if no follower is spared. */
  long spareIntervalNanos;

  WriteLatencies latencies = new WriteLatencies();

  /** See {@link RaftReplica#setMachineFull}. */
  long acknowledgesUpTo = Long.MAX_VALUE;

  /** See {@link RaftReplica#startWithoutState}. The commit index stands still meanwhile. */
  boolean lacksState;

  private final RandomGenerator random;

  /** The leader that may rely on this replica. */
  private @Nullable NodeId reliedOnBy;

  /** The term of that leader. */
  private long reliedOnInTerm;

  /** The time until which earlier leaders may rely on it, also if it led itself. */
  private long promisedUntilNanos = Long.MIN_VALUE;

  private long commitIndex;
  private String why = "started";

  RaftContext(
      RaftSettings settings,
      NodeId self,
      Members configured,
      boolean mayBegin,
      PersistentState state,
      RandomGenerator random,
      Promises promises,
      CatchUpPermit catchUpPermit) {
    this.promises = promises;
    this.catchUpPermit = catchUpPermit;
    this.settings = settings;
    this.self = self;
    this.state = state;
    this.membership = new Membership(self, state, configured, mayBegin);
    this.durableLog = new DurableLog(state.log().last().index());
    this.random = random;
    this.commitIndex = state.log().snapshot().index();
    this.compaction = new LogCompaction(this);
  }

  /** This life knows nothing of what an earlier one let leaders rely on. */
  void forgetPromises() {
    promisedUntilNanos = promises.withdrawAll();
  }

  /**
   * Lets {@code leader} rely on this replica as long as its node is supported. Returns the number
   * of that support.
   */
  long promise(NodeId leader, long nowNanos) {
    if (reliedOnBy != null && !reliedOnBy.equals(leader)) {
      withdraw();
    }
    reliedOnBy = leader;
    reliedOnInTerm = term();
    return promises.given(leader, nowNanos);
  }

  /**
   * This replica leads no more, but others may rely on its lease. It was a part of that lease's
   * quorum, so its votes must say so. A quarter is added for clocks that differ in speed.
   */
  void promiseToOwnLease(long untilNanos, long nowNanos) {
    if (untilNanos > nowNanos) {
      promisedUntilNanos = Math.max(promisedUntilNanos, untilNanos + (untilNanos - nowNanos) / 4);
    }
  }

  private void withdraw() {
    if (reliedOnBy != null) {
      promisedUntilNanos = Math.max(promisedUntilNanos, promises.withdraw(reliedOnBy));
      reliedOnBy = null;
    }
  }

  /** Returns whether leaders can be certain to be the only one. */
  boolean hasLeases() {
    return !promises.equals(Promises.NONE);
  }

  /**
   * This replica helps another one to lead. Returns for how long earlier leaders may still rely on
   * it.
   *
   * @param isTransfer whether the leader of the term before has handed over, and relies on nobody
   *     any more
   */
  long helpOther(boolean isTransfer, long nowNanos) {
    if (isTransfer && reliedOnInTerm < term()) {
      reliedOnBy = null;
    } else {
      withdraw();
    }
    return promisedUntilNanos > nowNanos ? promisedUntilNanos - nowNanos : 0;
  }

  RaftLog log() {
    return state.log();
  }

  long term() {
    return state.term();
  }

  long commitIndex() {
    return commitIndex;
  }

  /** Returns whether an entry of the current term is committed. */
  boolean hasCommittedInTerm() {
    return commitIndex > log().start().index()
        ? log().termAt(commitIndex) == term()
        : log().start().term() == term();
  }

  /** Returns a number for a new group, which no other has. */
  long newGroup() {
    return 1 + random.nextLong(MAX_GROUPS);
  }

  /**
   * Changes the state now and writes {@code event} with this step's write. The messages of a term
   * that is over are not sent any more; to their receivers they are lost.
   */
  void persist(LogEvent event) {
    long before = state.term();
    state.apply(event);
    if (state.term() > before) {
      outbox.dropHeld();
    }
    if (event instanceof Started || event instanceof TermStarted || event instanceof VoteCast) {
      outbox.persist(event);
      return;
    }
    outbox.persistInParallel(event);
    if (!(event instanceof FrameAppended appended)
        || appended.frame().kind() == Frame.Kind.MEMBERS
        || appended.frame().firstIndex() == 1) {
      membership.read();
    }
    if (event instanceof SuffixTruncated truncated) {
      durableLog.truncated(truncated.fromIndex());
    } else if (event instanceof SnapshotInstalled) {
      durableLog.truncated(1);
    }
  }

  /** The journal has confirmed all writes up to {@code write}. */
  void persisted(long write) {
    outbox.persisted(write);
    durableLog.persisted(write);
  }

  /** Ends a step. Returns what the shell must do, in order. */
  List<Output> drain(long nowNanos) {
    long before = outbox.lastWrite();
    List<Output> outputs = outbox.drain();
    if (outbox.lastWrite() > before) {
      durableLog.writing(outbox.lastWrite(), log().last().index(), nowNanos);
    }
    return outputs;
  }

  /** Draws a wait between once and twice the election timeout (§5.2). */
  long randomElectionTimeoutNanos() {
    return settings.electionTimeoutNanos() + random.nextLong(settings.electionTimeoutNanos());
  }

  /**
   * Returns how long this replica waits when all but {@code lost} learn of its death at once. Each
   * stands half a heartbeat interval after the one before it, and a little, so that the first has
   * been elected before the next would stand. Who is the first differs from group to group, so that
   * no node comes to lead all groups of a node that died.
   */
  long turnNanos(NodeId lost) {
    long slot = settings.heartbeatIntervalNanos() / 2;
    return turn(self, lost) * slot + random.nextLong(slot / 4 + 1);
  }

  /** Returns how many voters stand before {@code voter} when {@code lost} has died. */
  int turn(NodeId voter, NodeId lost) {
    List<NodeId> others =
        membership.quorums().members().stream().filter(other -> !other.equals(lost)).toList();
    int turns = Math.max(1, others.size());
    int first = Math.floorMod(membership.members().group(), turns);
    return Math.floorMod(others.indexOf(voter) - first, turns);
  }

  /**
   * Returns how much longer than an election timeout a replica is waited for in an election. One
   * whose node is known to live is rather busy than dead, and another election would add to its
   * work.
   */
  long patienceNanos(NodeId peer) {
    return reachable.contains(peer) ? settings.patienceNanos() : 0;
  }

  /**
   * Returns how much longer than an election timeout a leader and its follower wait for each other,
   * before the one steps down or the other stands. A peer whose node is known to live is busy, or
   * waits for its disk. An election would add to its work, and leave writes without an answer.
   */
  long stallNanos(NodeId peer) {
    return reachable.contains(peer)
        ? Math.max(settings.diskStallTimeoutNanos(), settings.patienceNanos())
        : 0;
  }

  /**
   * Advances {@code commitIndex} to {@code index}, which ends a frame, and hands the newly
   * committed frames to the machine.
   */
  void commitTo(long index) {
    if (index <= commitIndex) {
      return;
    }
    List<Frame> committed = List.copyOf(log().between(commitIndex, index));
    commitIndex = index;
    outbox.emit(new Output.Apply(committed));
    for (Frame frame : committed) {
      if (frame.kind() == Frame.Kind.MEMBERS) {
        announceMembers(frame.firstIndex());
      }
    }
    compaction.committed(committed);
  }

  /** Tells the shell who the members are as of {@code index}, if the log names them. */
  void announceMembers(long index) {
    log()
        .membersAt(index)
        .ifPresent(known -> outbox.emit(new Output.MembersCommitted(index, known)));
  }

  /**
   * Answers a leader of an older term, which only needs to see that the term is over. Names no
   * round: the rounds of its term mean nothing in this one, and the sender may lead this term by
   * the time it gets the answer.
   */
  void answerOlderTerm(NodeId leader) {
    outbox.sendInParallel(leader, RaftMessage.AppendRejected.ofAll(term(), 0));
  }

  /** Says why the role is about to change. */
  void because(String reason) {
    why = reason;
  }

  String why() {
    return why;
  }

  /** Counts the entries up to a committed index as such, and has none of them applied. */
  void awaitSnapshotFrom(long index) {
    commitIndex = index;
    lacksState = true;
  }

  /** Returns whether a leader's snapshot at {@code position} would bring this replica forward. */
  boolean needsSnapshot(LogPosition position) {
    return lacksState ? position.index() >= commitIndex : position.index() > commitIndex;
  }

  /**
   * Adopts a leader's snapshot, complete and durable, that it {@linkplain #needsSnapshot needs}.
   */
  void installSnapshot(SnapshotFile file) {
    LogPosition position = file.position();
    boolean held = position.index() <= log().last().index() && log().contains(position);
    if (held) {
      persist(
          new LogCompacted(
              position,
              position,
              file.members(),
              state.term(),
              state.vote(),
              state.incarnation(),
              state.logName()));
    } else {
      persist(
          new SnapshotInstalled(
              position,
              file.members(),
              state.term(),
              state.vote(),
              state.incarnation(),
              state.logName()));
    }
    commitIndex = position.index();
    lacksState = false;
    compaction.snapshotInstalled();
    restoreSnapshot();
  }

  /** Has the state read back, unless the group was destroyed: then there is none. */
  void restoreSnapshot() {
    LogPosition position = log().snapshot();
    if (!membership.at(position.index()).isDestroyed()) {
      outbox.emit(new Output.RestoreSnapshot(position));
    }
    announceMembers(position.index());
  }
}
