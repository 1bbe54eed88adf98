package io.troupe.actors.internal.group.client;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/** A message from a {@link GroupHandle} on this node. */
public sealed interface ClientCommand extends ReplicaCommand
    permits Request,
        ClientCommand.LocalRead,
        ClientCommand.GetStatus,
        ClientCommand.GetLag,
        ClientCommand.GetReport,
        ClientCommand.DropLog,
        ClientCommand.Retire,
        ClientCommand.ConfirmLeader,
        ClientCommand.GoOnAlone,
        ClientCommand.HandOver,
        ClientCommand.OfferLeadership,
        ClientCommand.AskForLeaderAt {
  /**
   * Answer a query from this replica's state as it is, however old.
   *
   * @param mayAskLeader whether the leader is to answer while this replica catches up
   */
  record LocalRead(Object query, ReplyTo replyTo, boolean mayAskLeader) implements ClientCommand {
    @Override
    public void giveUp(String why) {
      replyTo.rejected(Reason.STOPPED, why, Optional.empty());
    }
  }

  record GetStatus(CompletableFuture<GroupStatus> result) implements ClientCommand {
    @Override
    public void giveUp(String why) {
      result.completeExceptionally(new IllegalStateException(why));
    }
  }

  record GetLag(CompletableFuture<Map<NodeId, Long>> result) implements ClientCommand {
    @Override
    public void giveUp(String why) {
      result.complete(Map.of());
    }
  }

  /** See {@link io.troupe.actors.spi.HostedGroup#dropLogUpTo}. */
  record DropLog(long index, CompletableFuture<Boolean> isDropped) implements ClientCommand {
    @Override
    public void giveUp(String why) {
      isDropped.completeExceptionally(new IllegalStateException(why));
    }
  }

  record GetReport(
      CompletableFuture<Optional<ReplicaReport>> result,
      AtomicReference<@Nullable ReplicaReport> unchanged)
      implements ClientCommand {
    @Override
    public void giveUp(String why) {
      result.complete(Optional.empty());
    }
  }

  /**
   * Stop answering, if this replica is certain to be no member.
   *
   * @param nodes that have the group now, as far as is known
   */
  record Retire(List<NodeId> nodes, CompletableFuture<Done> done) implements ClientCommand {
    @Override
    public void giveUp(String why) {
      done.completeExceptionally(new IllegalStateException(why));
    }
  }

  /**
   * Confirm that this replica leads in {@code term}.
   *
   * @param byQuorum whether a quorum must be asked also by a leader with a lease
   * @param brought support that replaces the quorum's answers, if each of its entries confirms the
   *     leader by itself
   */
  record ConfirmLeader(
      long term,
      boolean byQuorum,
      Map<NodeId, Long> brought,
      CompletableFuture<LeaderConfirmation> result)
      implements ClientCommand {
    @Override
    public void giveUp(String why) {
      result.complete(LeaderConfirmation.NO);
    }
  }

  /** The operator says that the other members are lost. Answered as {@link Request.Change}. */
  record GoOnAlone(ReplyTo replyTo, long askedNanos) implements ClientCommand {
    @Override
    public void giveUp(String why) {
      replyTo.rejected(Reason.STOPPED, why, Optional.empty());
    }
  }

  /**
   * If this replica leads, have {@code target} lead, or whoever fits best.
   *
   * @param done completes when another leads, or that was not possible in time
   */
  record HandOver(Optional<NodeId> target, CompletableFuture<Done> done) implements ClientCommand {
    @Override
    public void giveUp(String why) {
      done.complete(Done.getInstance());
    }
  }

  /** The same, but only if {@code target} could lead at once. */
  record OfferLeadership(NodeId target) implements ClientCommand {}

  /** See {@link io.troupe.actors.spi.HostedGroup#askForLeaderAt}. */
  record AskForLeaderAt(NodeId node) implements ClientCommand {}
}
