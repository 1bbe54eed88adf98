package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.transport.history.StaleDiskDetector;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftReplica;

/**
 * Tells the node's {@link StaleDiskDetector} what one life of a replica promises, and says when an
 * old copy of a disk, this node's or another's, ends that life. Belongs to the replica actor.
 */
final class OldCopyGuard {
  private final StaleDiskDetector staleDisks;
  private final GroupId group;
  private final RaftReplica raft;
  private final long firstLogName;
  private long lastPromise;
  private long lastPersisted;

  /**
   * @param firstLogName that of the witness when the log was read
   */
  OldCopyGuard(StaleDiskDetector staleDisks, GroupId group, RaftReplica raft, long firstLogName) {
    this.staleDisks = staleDisks;
    this.group = group;
    this.raft = raft;
    this.firstLogName = firstLogName;
  }

  /** Returns why a replica that is set aside does not run. */
  static ReplicaCommand.Failed setAside() {
    return new ReplicaCommand.Failed(
        "the replica is set aside with its log and its state, because the group may have gone on"
            + " from another node's stale disk; see \"A stale disk\" in docs/operate/recovery.md",
        new SupervisorActor.StoppedFromOutside(),
        true);
  }

  /** The only member of a group promises nobody anything. */
  void onPersist(Output.Persist write) {
    Members members = raft.members();
    if (members.voters().size() > 1 || members.stage() != Members.Stage.SETTLED) {
      for (LogEvent event : write.events()) {
        if (event instanceof LogEvent.FrameAppended
            || event instanceof LogEvent.VoteCast
            || event instanceof LogEvent.SnapshotInstalled) {
          lastPromise = write.write();
          staleDisks.takePart();
          return;
        }
      }
    }
  }

  void onPersisted(long write) {
    if (lastPersisted < lastPromise) {
      staleDisks.takePart();
    }
    lastPersisted = write;
  }

  /** Returns whether the log has got its name because this node was found to be an old copy. */
  boolean isRenamed() {
    return raft.header().log() == firstLogName;
  }

  /** Returns whether the replica must start again, so that its log gets another name. */
  boolean needsNewName() {
    return staleDisks.firstLogName() != firstLogName;
  }

  /** Sets the replica aside, and returns true, if its group may have gone on without its log. */
  boolean setAsideIfOutvoted() {
    Members members = raft.members();
    boolean isOutvoted =
        (staleDisks.isOutvotedAmong(members.voters()) || staleDisks.isOutvotedAmong(members.next()))
            && raft.log().last().index() > 0;
    if (isOutvoted) {
      staleDisks.setAside(group);
    }
    return isOutvoted;
  }
}
