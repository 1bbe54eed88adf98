package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/** Carries out what the protocol of one replica asks for. Belongs to the replica actor. */
final class ReplicaOutputs {
  /**
   * Entries that the log has dropped.
   *
   * @param write after which they are gone from the journal
   * @param frees what only they needed
   */
  private record Compaction(long write, SnapshotCommand.Prune frees) {}

  private final GroupContext context;
  private final RaftReplica raft;
  private final ReplicaData data;
  private final PeerSender peers;
  private final Copies copies;
  private final OperatorLog operatorLog;
  private final OldCopyGuard guard;
  private final LeaderWrites writes;
  private final LeaderReads reads;
  private final MembersChange membersChange;
  private final HandOver handOver;
  private final Consumer<Output.RoleChanged> onRoleChanged;
  private final ArrayDeque<Compaction> compactions = new ArrayDeque<>();
  private boolean wasLeader;

  /** The index of the snapshot of the last compaction that is durable. */
  private long compactedIndex;

  /** Whether the last members that this replica knows have it with a log that it had before. */
  private boolean hasOtherLog;

  ReplicaOutputs(
      GroupContext context,
      RaftReplica raft,
      ReplicaData data,
      PeerSender peers,
      Copies copies,
      OperatorLog operatorLog,
      OldCopyGuard guard,
      LeaderWrites writes,
      LeaderReads reads,
      MembersChange membersChange,
      HandOver handOver,
      Consumer<Output.RoleChanged> onRoleChanged) {
    this.context = context;
    this.raft = raft;
    this.compactedIndex = raft.log().snapshot().index();
    this.data = data;
    this.peers = peers;
    this.copies = copies;
    this.operatorLog = operatorLog;
    this.guard = guard;
    this.writes = writes;
    this.reads = reads;
    this.membersChange = membersChange;
    this.handOver = handOver;
    this.onRoleChanged = onRoleChanged;
  }

  void carryOut(List<Output> todo) {
    for (Output output : todo) {
      dispatch(output);
    }
    if (hasOtherLog && !raft.isBehind()) {
      hasOtherLog = false;
      operatorLog.lostLog();
    }
  }

  /** Frees what the compactions up to this write have replaced. */
  void persisted(long write) {
    data.log().persisted(write);
    guard.onPersisted(write);
    while (!compactions.isEmpty() && compactions.element().write <= write) {
      SnapshotCommand.Prune frees = compactions.remove().frees;
      compactedIndex = frees.snapshot();
      archiveOldFrames();
      data.machine().prune(frees);
    }
  }

  void archiveOldFrames() {
    data.log().archive(raft, compactedIndex);
  }

  /** The replica stops: answers those who wait for a proposal to be committed. */
  void giveUp() {
    membersChange.giveUp(
        "the replica stopped; see the group's status for whether the change began");
    writes.giveUp("the replica stopped");
  }

  private void dispatch(Output output) {
    switch (output) {
      case Output.Send send -> peers.send(send.to(), data.log().inMemory(send.message()));
      case Output.Persist persist -> onPersist(persist);
      case Output.Apply apply -> onApply(apply);
      case Output.ProposalAppended appended -> onProposalAppended(appended);
      case Output.ReadReady ready -> reads.onReady(ready);
      case Output.ProposalRefused refused -> onProposalRefused(refused);
      case Output.ReadRefused refused -> reads.onRefused(refused);
      case Output.TakeSnapshot take -> data.machine().takeSnapshot(take.position());
      case Output.SendSnapshotChunk chunk -> onSendSnapshotChunk(chunk);
      case Output.StoreSnapshotChunk chunk -> onStoreSnapshotChunk(chunk);
      case Output.RestoreSnapshot restore -> onRestoreSnapshot(restore);
      case Output.RoleChanged changed -> onRoleChanged(changed);
      case Output.MembersCommitted committed -> onMembersCommitted(committed);
      case Output.OtherGroup other -> operatorLog.otherGroup(other.node());
      case Output.EntriesLost lost -> operatorLog.entriesLost(lost.node());
    }
  }

  private void onPersist(Output.Persist output) {
    for (LogEvent event : output.events()) {
      switch (event) {
        case LogEvent.LogCompacted compacted ->
            frees(output.write(), compacted.snapshot(), compacted.start());
        case LogEvent.SnapshotInstalled installed ->
            frees(output.write(), installed.snapshot(), installed.snapshot());
        case LogEvent.Started _,
            LogEvent.TermStarted _,
            LogEvent.VoteCast _,
            LogEvent.FrameAppended _,
            LogEvent.SuffixTruncated _ -> {}
      }
    }
    guard.onPersist(output);
    data.log().append(output, raft.log());
  }

  private void frees(long write, LogPosition snapshot, LogPosition start) {
    SnapshotCommand.Prune freed = new SnapshotCommand.Prune(snapshot.index(), start.index());
    compactions.add(new Compaction(write, freed));
  }

  private void onSendSnapshotChunk(Output.SendSnapshotChunk output) {
    if (copies.needsReading(output)) {
      data.snapshots().tell(copies.readingOf(output));
    }
  }

  private void onApply(Output.Apply output) {
    data.catchUp().onApply();
    data.machine().apply(output.frames(), writes.takeCommitted(output.frames()));
  }

  private void onRestoreSnapshot(Output.RestoreSnapshot output) {
    data.catchUp().onRestoring();
    data.machine().restore(output.position());
  }

  private void onStoreSnapshotChunk(Output.StoreSnapshotChunk output) {
    data.catchUp().onChunk(context.now());
    data.snapshots().tell(new SnapshotCommand.StoreChunk(output));
  }

  private void onProposalAppended(Output.ProposalAppended output) {
    if (output.id() == MembersChange.ID) {
      membersChange.appended(output);
    } else {
      writes.onAppended(output);
    }
  }

  private void onProposalRefused(Output.ProposalRefused output) {
    if (output.id() == MembersChange.ID) {
      membersChange.refused(output.reason());
    } else {
      writes.onRefused(output);
    }
  }

  private void onMembersCommitted(Output.MembersCommitted output) {
    Members members = output.members();
    operatorLog.members(members);
    if (members.isDestroyed()) {
      data.machine().destroy();
    }
    membersChange.committed(output.index(), members);
    long known = members.logOf(context.self());
    hasOtherLog = known != 0 && known != raft.header().log();
    if (raft.role() == RoleKind.LEADER && !members.quorums().contains(context.self())) {
      handOver.leave();
    }
  }

  private void onRoleChanged(Output.RoleChanged output) {
    boolean isLeader = output.role() == RoleKind.LEADER;
    if (wasLeader && !isLeader) {
      copies.endAll();
      writes.giveUp("leadership was lost before the command was committed");
      membersChange.giveUp(
          "the leader changed; see the group's status for whether the change began");
    }
    operatorLog.role(output, isLeader || wasLeader);
    wasLeader = isLeader;
    onRoleChanged.accept(output);
  }
}
