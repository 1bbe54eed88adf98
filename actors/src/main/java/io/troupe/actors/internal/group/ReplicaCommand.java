package io.troupe.actors.internal.group;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.common.Awaited;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.client.Forwarder;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages to a replica actor. */
public interface ReplicaCommand extends Awaited {

  @Override
  default void giveUp(String why) {}

  /** A protocol message of a peer. */
  record FromPeer(NodeId from, RaftHeader header, RaftMessage message) implements ReplicaCommand {}

  /** A request of a client that another node was asked, and sent here. */
  sealed interface Forwarded extends ReplicaCommand {
    Forwarder from();

    @Override
    default void giveUp(String why) {
      from().refuse(why, Optional.empty());
    }
  }

  /** A client's write, forwarded by the node that the client asked. */
  record ForwardedWrite(Forwarder from, Bytes command) implements Forwarded {}

  /** A client's read, forwarded by the node that the client asked; {@code query} is encoded. */
  record ForwardedRead(Forwarder from, Bytes query) implements Forwarded {}

  /** Reads wait at a node that does not lead: how far has the group committed? */
  record ForwardedReadIndex(Forwarder from) implements Forwarded {}

  /** A change of members, forwarded by the node that was asked; {@code change} is encoded. */
  record ForwardedChange(Forwarder from, Bytes change) implements Forwarded {}

  /** The outcome of a request that this node forwarded to {@code from}. */
  record ForwardedReply(NodeId from, long requestId, CarriedOutcome outcome)
      implements ReplicaCommand {}

  /** The directory of snapshots exists, by which this node knows that it has a replica. */
  record SnapshotsOpened(long newestBytes, List<LogPosition> positions) implements ReplicaCommand {}

  /** The machine has opened its state on disk, which has all up to this index. */
  record StateOpened(long appliedIndex) implements ReplicaCommand {}

  /** The journal was read back. */
  record LogRecovered(PersistentState state) implements ReplicaCommand {}

  /** Writes up to this one are durable. */
  record LogPersisted(long write) implements ReplicaCommand {}

  /** Something that concerns the protocol only. */
  record Happened(RaftInput input) implements ReplicaCommand {}

  /** The state on disk would survive a crash up to this index: the log is not needed before. */
  record StateDurable(long index) implements ReplicaCommand {}

  /** The state was read from a snapshot. */
  record StateRestored() implements ReplicaCommand {}

  /** A chunk of the own snapshot, to be sent. */
  record ChunkRead(NodeId to, RaftMessage.InstallSnapshot message) implements ReplicaCommand {}

  /** Answer a query from this replica's state as it is, however old. */
  record LocalRead(Object query, ReplyTo replyTo) implements ReplicaCommand {
    @Override
    public void giveUp(String why) {
      replyTo.rejected(Reason.STOPPED, why, Optional.empty());
    }
  }

  /** The mailbox was emptied once since requests began to be collected. */
  record Flush() implements ReplicaCommand {}

  record Tick() implements ReplicaCommand {}

  record GetStatus(CompletableFuture<GroupStatus> result) implements ReplicaCommand {
    @Override
    public void giveUp(String why) {
      result.completeExceptionally(new IllegalStateException(why));
    }
  }

  /**
   * Answer nobody any more, if this replica is certain to be no member.
   *
   * @param nodes that have the group now, as far as is known
   */
  record Retire(List<NodeId> nodes, CompletableFuture<Done> done) implements ReplicaCommand {
    @Override
    public void giveUp(String why) {
      done.completeExceptionally(new IllegalStateException(why));
    }
  }

  /** Have a quorum confirm that this replica leads in {@code term}. */
  record ConfirmLeader(long term, CompletableFuture<LeaderConfirmation> result)
      implements ReplicaCommand {
    @Override
    public void giveUp(String why) {
      result.complete(LeaderConfirmation.NO);
    }
  }

  /** People say that the other members are lost. Answered as {@link Request.Change}. */
  record GoOnAlone(ReplyTo replyTo, long askedNanos) implements ReplicaCommand {
    @Override
    public void giveUp(String why) {
      replyTo.rejected(Reason.STOPPED, why, Optional.empty());
    }
  }

  /**
   * If this replica leads, have {@code target} lead, or whoever fits best.
   *
   * @param done when another leads, or that was not possible in time
   */
  record HandOver(Optional<NodeId> target, CompletableFuture<Done> done) implements ReplicaCommand {
    @Override
    public void giveUp(String why) {
      done.complete(Done.getInstance());
    }
  }

  /** The same, but only if {@code target} could lead at once. */
  record OfferLeadership(NodeId target) implements ReplicaCommand {}

  /** Those who relied on this leader when {@code round} began have finished, or one has failed. */
  record UsersFinished(HandOverRound round, boolean hasFailed) implements ReplicaCommand {}

  /**
   * One time that the users of a leader are asked to finish.
   *
   * @param changes the {@link LeadershipUsers#changes} before they were asked
   */
  record HandOverRound(long number, Optional<NodeId> target, boolean mayRefuse, long changes) {}

  /**
   * The log or the machine cannot go on.
   *
   * @param isFinal whether starting the replica again cannot help
   */
  record Failed(String what, Throwable cause, boolean isFinal) implements ReplicaCommand {
    /** Returns the same as the replica's keeper takes it. */
    public SupervisorCommand toKeeper(ActorRef<ReplicaCommand> replica) {
      return new SupervisorCommand.Failed(replica, what, cause, isFinal);
    }
  }
}
