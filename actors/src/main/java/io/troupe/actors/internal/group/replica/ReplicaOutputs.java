package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Leadership;
import io.troupe.actors.internal.group.log.LogCommand;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import io.troupe.protocols.raft.LogEvent.SnapshotInstalled;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries out what the protocol of one replica asks for. Belongs to the replica actor. */
final class ReplicaOutputs implements Output.Handler {
  /** Handles the outputs that only a leader makes: answers to proposals and reads. */
  interface ToLeader {
    void onProposalAppended(Output.ProposalAppended output);

    void onProposalRefused(Output.ProposalRefused output);

    void onReadReady(Output.ReadReady output);

    void onReadRefused(Output.ReadRefused output);
  }

  /**
   * Entries that the log has dropped.
   *
   * @param write after which they are gone from the journal
   * @param frees what only they needed
   */
  private record Compaction(long write, SnapshotCommand.Prune frees) {}

  private final Replica replica;
  private final Replica.Setup setup;
  private final RaftReplica raft;
  private final OperatorLog log;
  private final ArrayDeque<Compaction> compactions = new ArrayDeque<>();
  private @Nullable ToLeader leader;
  private long writesIssued;
  private long writesPersisted;
  private boolean wasLeader;
  private boolean isDestroyed;

  /** Whether the last members that this replica knows have it with a log that it had before. */
  private boolean hasOtherLog;

  /**
   * Whether this replica gets its state anew, and has a place for it: see {@link CatchUpPermits}.
   */
  private boolean isRefilled;

  private boolean isRestoring;

  ReplicaOutputs(Replica replica, RaftReplica raft, OperatorLog log) {
    this.replica = replica;
    this.setup = replica.setup;
    this.raft = raft;
    this.log = log;
  }

  void carryOut(List<Output> todo) {
    for (Output output : todo) {
      output.accept(this);
    }
    if (hasOtherLog && !raft.isBehind()) {
      hasOtherLog = false;
      log.lostLog();
    }
  }

  /** This replica leads: what only a leader's protocol asks for goes to {@code now}. */
  void leaderIs(ToLeader now) {
    leader = now;
  }

  void noLeader() {
    leader = null;
  }

  /** Returns whether the group has ended for ever. */
  boolean isDestroyed() {
    return isDestroyed;
  }

  /** Own journal writes that are not confirmed. */
  long writesInFlight() {
    return writesIssued - writesPersisted;
  }

  void persisted(long write) {
    writesPersisted = Math.max(writesPersisted, write);
    while (!compactions.isEmpty() && compactions.element().write <= write) {
      setup.machine().tell(new MachineCommand.Compacted(compactions.remove().frees));
    }
  }

  /** The machine has read the state from a snapshot. */
  void stateRestored() {
    isRestoring = false;
    endRefill();
  }

  void endRefill() {
    isRefilled = false;
    setup.refills().end(setup.group());
  }

  @Override
  public void onPersist(Output.Persist output) {
    writesIssued = output.write();
    long appendedBytes = 0;
    for (LogEvent event : output.events()) {
      if (event instanceof FrameAppended appended) {
        appendedBytes += appended.frame().sizeBytes();
      } else if (event instanceof LogCompacted compacted) {
        frees(output.write(), compacted.snapshot(), compacted.start());
      } else if (event instanceof SnapshotInstalled installed) {
        frees(output.write(), installed.snapshot(), installed.snapshot());
      }
    }
    setup.log().tell(new LogCommand.Append(output.write(), output.events()));
    setup.overflow().grown(raft.log(), appendedBytes, setup.blocking());
    setup.logShare().update(raft.log().sizeBytes(), raft.log().frames().size());
  }

  private void frees(long write, LogPosition snapshot, LogPosition start) {
    SnapshotCommand.Prune freed = new SnapshotCommand.Prune(snapshot.index(), start.index());
    compactions.add(new Compaction(write, freed));
  }

  @Override
  public void onSend(Output.Send output) {
    if (output.message() instanceof RaftMessage.AppendRejected wish && wish.asksForSnapshot()) {
      // It counts as a voter, so its leader must hear it while it waits for its turn.
      isRefilled = setup.refills().begin(setup.group(), replica.now());
      replica.send(
          output.to(),
          isRefilled ? wish : RaftMessage.AppendRejected.ofAll(wish.term(), wish.round()));
      return;
    }
    boolean asksForAll =
        output.message() instanceof RaftMessage.AppendRejected && raft.log().last().index() == 0;
    if (asksForAll) {
      isRefilled = setup.refills().begin(setup.group(), replica.now());
    }
    if (!asksForAll || isRefilled) {
      replica.send(output.to(), setup.overflow().readBack(output.message()));
    }
  }

  @Override
  public void onSendSnapshotChunk(Output.SendSnapshotChunk output) {
    setup.snapshots().tell(new SnapshotCommand.SendChunk(output));
  }

  @Override
  public void onApply(Output.Apply output) {
    if (isRefilled && !isRestoring) {
      endRefill(); // it got the log, and needs no snapshot
    }
    replica.giveToMachine(
        new MachineCommand.Apply(
            output.frames(), replica.pendingFrames.take(output.frames(), replica.now())));
  }

  @Override
  public void onRestoreSnapshot(Output.RestoreSnapshot output) {
    isRestoring = true;
    setup.refills().restore(setup.group());
    setup.machine().tell(new MachineCommand.Restore(output.position()));
  }

  @Override
  public void onTakeSnapshot(Output.TakeSnapshot output) {
    setup.machine().tell(new MachineCommand.TakeSnapshot(output.position()));
  }

  @Override
  public void onStoreSnapshotChunk(Output.StoreSnapshotChunk output) {
    setup.refills().goOn(setup.group(), replica.now());
    setup.snapshots().tell(new SnapshotCommand.StoreChunk(output));
  }

  @Override
  public void onProposalAppended(Output.ProposalAppended output) {
    if (output.id() == MembersChange.ID) {
      replica.membersChange.appended(output);
    } else {
      leader(output).onProposalAppended(output);
    }
  }

  @Override
  public void onProposalRefused(Output.ProposalRefused output) {
    if (output.id() == MembersChange.ID) {
      replica.membersChange.refused(output.reason());
    } else {
      leader(output).onProposalRefused(output);
    }
  }

  private ToLeader leader(Output output) {
    return Objects.requireNonNull(leader, () -> "only a leader makes this: " + output);
  }

  @Override
  public void onReadReady(Output.ReadReady output) {
    leader(output).onReadReady(output);
  }

  @Override
  public void onReadRefused(Output.ReadRefused output) {
    leader(output).onReadRefused(output);
  }

  @Override
  public void onMembersCommitted(Output.MembersCommitted output) {
    Members members = output.members();
    log.members(members);
    if (members.isDestroyed() && !isDestroyed) {
      isDestroyed = true;
      setup.machine().tell(new MachineCommand.Destroy());
    }
    replica.membersChange.committed(output.index(), members);
    long known = members.logOf(setup.self());
    hasOtherLog = known != 0 && known != raft.header().log();
    if (raft.role() == RoleKind.LEADER && !members.quorums().contains(setup.self())) {
      replica.handOver.leave();
    }
  }

  @Override
  public void onOtherGroup(Output.OtherGroup output) {
    log.otherGroup(output.node());
  }

  @Override
  public void onEntriesLost(Output.EntriesLost output) {
    log.entriesLost(output.node());
  }

  @Override
  public void onRoleChanged(Output.RoleChanged output) {
    boolean isLeader = output.role() == RoleKind.LEADER;
    if (wasLeader && !isLeader) {
      replica.pendingFrames.giveUp("leadership was lost before the command was committed");
      replica.membersChange.giveUp("the leader changed; see there whether the change was begun");
    }
    log.role(output, isLeader || wasLeader);
    wasLeader = isLeader;
    setup.users().leaderChanged(new Leadership(output.term(), output.leader()));
    replica.leaderChanged(output.leader(), isLeader);
  }
}
