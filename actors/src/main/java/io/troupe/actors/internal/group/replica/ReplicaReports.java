package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a {@link ReplicaReport} from the protocol's state, and shows it to other threads for as
 * long as it is true. Belongs to the replica.
 */
final class ReplicaReports {
  private record Shown(ReplicaReport report, AtomicReference<@Nullable ReplicaReport> place) {}

  private final OldCopyGuard guard;
  private @Nullable Shown shown;

  ReplicaReports(OldCopyGuard guard) {
    this.guard = guard;
  }

  /** A report is not shown while the machine has work, as it may fall behind without a message. */
  void answer(ClientCommand.GetReport get, NodeId self, RaftReplica raft, ReplicaMachine machine) {
    boolean isIdle = machine.isIdle();
    Optional<ReplicaReport> report =
        shown == null ? of(self, raft, machine.answersSoon()) : Optional.of(shown.report());
    if (isIdle && report.isPresent()) {
      shown = new Shown(report.get(), get.unchanged());
      get.unchanged().set(report.get());
    }
    get.result().complete(report);
  }

  /** Call it before each message: all but questions may change the replica. */
  void before(ReplicaCommand command) {
    if (shown != null
        && !(command instanceof ClientCommand.GetReport
            || command instanceof ClientCommand.GetStatus
            || command instanceof ClientCommand.GetLag)) {
      withdraw();
    }
  }

  void withdraw() {
    if (shown != null) {
      shown.place().set(null);
      shown = null;
    }
  }

  /** Returns empty if the group was destroyed. */
  private Optional<ReplicaReport> of(NodeId self, RaftReplica raft, boolean keepsUp) {
    Members latest = raft.members();
    if (latest.isDestroyed()) {
      return Optional.empty();
    }
    // If the leader stops before a change is committed, the others may go by the members before.
    Members committed = raft.role() == RoleKind.LEADER ? raft.committedMembers() : latest;
    return Optional.of(
        new ReplicaReport(
            condition(self, raft),
            raft.term(),
            raft.leader(),
            Math.min(raft.commitIndex(), raft.durableIndex()),
            keepsUp,
            Stream.concat(majorities(committed), majorities(latest)).distinct().toList(),
            latest.next()));
  }

  private static Stream<List<NodeId>> majorities(Members members) {
    return members.stage() == Members.Stage.JOINT
        ? Stream.of(members.voters(), members.next())
        : Stream.of(members.voters());
  }

  private Condition condition(NodeId self, RaftReplica raft) {
    long knownLog = raft.members().logOf(self);
    if (raft.log().last().index() == 0) {
      return Condition.EMPTY;
    } else if (!raft.members().quorums().contains(self)) {
      return Condition.NO_VOTER;
    } else if (knownLog != 0 && knownLog != raft.header().log()) {
      return guard.isRenamed() ? Condition.OLD_COPY : Condition.LOST_LOG;
    }
    return raft.lacksState() ? Condition.LACKS_STATE : Condition.COUNTS;
  }
}
