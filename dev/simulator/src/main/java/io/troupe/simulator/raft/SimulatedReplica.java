package io.troupe.simulator.raft;

import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.CatchUpPermit;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RaftSettings;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.protocols.raft.WriteLatencies;
import io.troupe.protocols.support.Promises;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A replica as the simulation runs it: a {@link RaftReplica}, or one in which a test has planted a
 * bug.
 */
public interface SimulatedReplica {
  List<Output> start(long incarnation, long nowNanos);

  /** See {@link RaftReplica#startWithoutState}. */
  default List<Output> startWithoutState(long incarnation, long nowNanos) {
    throw new UnsupportedOperationException("this replica cannot start without its state");
  }

  /** See {@link RaftReplica#lacksState}. */
  default boolean lacksState() {
    return false;
  }

  /** See {@link RaftReplica#stop}. */
  default List<Output> stop(long nowNanos) {
    return List.of();
  }

  /** Has the replica ask {@code permit} from now on before it fetches a whole state. */
  default void limitCatchUp(CatchUpPermit permit) {}

  /** See {@link RaftReplica#spareFollowers}. */
  default void spareFollowers(long intervalNanos) {}

  /** See {@link RaftReplica#setMachineFull}. */
  default void setMachineFull(boolean isFull) {}

  /** See {@link RaftReplica#archiveOldFrames}. */
  default void archiveOldFrames() {}

  List<Output> on(RaftInput input, long nowNanos);

  long wakeAtNanos();

  RoleKind role();

  long term();

  long commitIndex();

  /** Returns the end of the replica's log. */
  LogPosition last();

  Members members();

  RaftHeader header();

  /** Returns until when the replica is certain to be the only leader. */
  long leaseUntilNanos(long nowNanos);

  /** Builds the replica of one life of one node. */
  interface Factory {
    SimulatedReplica create(
        RaftSettings settings,
        NodeId self,
        Members configured,
        PersistentState state,
        RandomGenerator random,
        Promises promises);
  }

  /** Returns production's replica. */
  static SimulatedReplica real(
      RaftSettings settings,
      NodeId self,
      Members configured,
      PersistentState state,
      RandomGenerator random,
      Promises promises) {
    return new SimulatedReplica() {
      private CatchUpPermit permit = CatchUpPermit.ALWAYS;
      private final RaftReplica replica =
          new RaftReplica(
              settings,
              self,
              configured,
              true,
              state,
              random,
              promises,
              now -> permit.tryAcquire(now));

      @Override
      public List<Output> startWithoutState(long incarnation, long nowNanos) {
        return replica.startWithoutState(incarnation, nowNanos);
      }

      @Override
      public boolean lacksState() {
        return replica.lacksState();
      }

      @Override
      public List<Output> stop(long nowNanos) {
        return replica.stop(nowNanos);
      }

      @Override
      public void spareFollowers(long intervalNanos) {
        replica.spareFollowers(intervalNanos, new WriteLatencies());
      }

      @Override
      public void setMachineFull(boolean isFull) {
        replica.setMachineFull(isFull);
      }

      @Override
      public void archiveOldFrames() {
        replica.archiveOldFrames(Long.MAX_VALUE, frames -> () -> frames);
      }

      @Override
      public void limitCatchUp(CatchUpPermit newPermit) {
        permit = newPermit;
      }

      @Override
      public List<Output> start(long incarnation, long nowNanos) {
        return replica.start(incarnation, nowNanos);
      }

      @Override
      public List<Output> on(RaftInput input, long nowNanos) {
        return replica.on(input, nowNanos);
      }

      @Override
      public long wakeAtNanos() {
        return replica.wakeAtNanos();
      }

      @Override
      public RoleKind role() {
        return replica.role();
      }

      @Override
      public long term() {
        return replica.term();
      }

      @Override
      public long commitIndex() {
        return replica.commitIndex();
      }

      @Override
      public LogPosition last() {
        return replica.log().last();
      }

      @Override
      public Members members() {
        return replica.members();
      }

      @Override
      public RaftHeader header() {
        return replica.header();
      }

      @Override
      public long leaseUntilNanos(long nowNanos) {
        return replica.leaseUntilNanos(nowNanos);
      }
    };
  }
}
