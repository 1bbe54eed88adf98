package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Leadership;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.client.Forwarding;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.client.PeerMessage;
import io.troupe.actors.internal.group.client.RemoteReply;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LeaderSearch;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gets the requests that this replica cannot serve to the leader. A replica that hears no leader
 * searches for it: it may be no member, or have been away while the group moved to other nodes.
 * Belongs to the replica actor.
 */
final class RequestRouter {
  /** Election timeouts without a leader after which the group may have moved to other nodes. */
  private static final int TIMEOUTS_BEFORE_SEARCH = 5;

  private final GroupContext context;
  private final RaftReplica raft;
  private final Consumer<RaftInput> step;
  private final Forwarding forwarding;
  private final LeadershipUsers users;
  private final LeaderSearch search = new LeaderSearch(this::candidates, node -> false);

  /** Nodes that may have the group now, beside the members that the replica knows. */
  private List<NodeId> suggested = List.of();

  private boolean hasLeader;

  /** The last time that a leader was known, or this replica's start. */
  private long ledNanos;

  RequestRouter(
      GroupContext context,
      RaftReplica raft,
      Consumer<RaftInput> step,
      Forwarding forwarding,
      LeadershipUsers users) {
    this.context = context;
    this.raft = raft;
    this.step = step;
    this.forwarding = forwarding;
    this.users = users;
    this.ledNanos = context.now();
  }

  /** Gives a request to {@code leader}, or to the node that the search suggests, or holds it. */
  void route(Request request, Optional<NodeId> leader) {
    leader.or(this::guess).ifPresentOrElse(node -> forward(request, node), () -> hold(request));
  }

  /** Gives a request to {@code node}, unless another node has forwarded it. */
  void forward(Request request, NodeId node) {
    if (request.replyTo() instanceof RemoteReply) {
      hold(request);
    } else {
      forwarding.forward(request, node);
    }
  }

  /** Keeps a request until there is a leader, or until its time is over. */
  void hold(Request request) {
    if (request.replyTo() instanceof RemoteReply remote) {
      // The node that was asked holds it: a request is forwarded once, never in a circle.
      remote.rejected(
          Reason.NO_LEADER, context.self() + " does not lead", raft.leader().or(this::guess));
    } else {
      forwarding.hold(request);
    }
  }

  /** Rejects a request that the protocol refused as an overload, and holds any other. */
  void onRefused(Request request, Refusal reason) {
    if (reason instanceof Refusal.Overloaded overloaded) {
      String message = "the leader has reached its limit of " + overloaded.limit();
      request.replyTo().rejected(Reason.OVERLOADED, message, Optional.empty());
    } else {
      hold(request);
    }
  }

  /** Gives the held requests to the leader, if it is known. */
  void forwardHeld() {
    raft.leader().ifPresent(forwarding::forwardHeld);
  }

  List<Request> takeHeld() {
    return forwarding.takeHeld();
  }

  /** Returns whether any request waits, held or forwarded. */
  boolean isBusy() {
    return forwarding.isBusy();
  }

  /** Returns whether to try the held requests at once, because the next leader is known. */
  boolean onReply(PeerMessage.Reply reply) {
    NodeId asked = reply.from();
    boolean refused = forwarding.onReply(reply.requestId(), reply.outcome());
    if (refused && reply.outcome() instanceof CarriedOutcome.Rejected refusal) {
      search.refused(asked, refusal.leader());
      step.accept(new RaftInput.RequestRefused(asked, refusal.leader()));
    } else if (reply.outcome() instanceof CarriedOutcome.Committed
        && isSearching()
        && search.answered(asked)) {
      users.leaderChanged(new Leadership(0, Optional.of(asked)));
    }
    return forwarding.hasHeld() && raft.leader().filter(next -> !next.equals(asked)).isPresent();
  }

  void onReachable(NodeId node) {
    forwarding.onReachable(node, true);
  }

  /** Nobody tells a replica that is no member who leads next: it must not wait for the dead. */
  void onUnreachable(NodeId node) {
    forwarding.onReachable(node, false);
    if (isSearching()) {
      forwarding.onLost(node);
      search.forgetConfirmed();
      search.lost(node);
    }
  }

  void leaderChanged(Optional<NodeId> leader) {
    ledNanos = hasLeader ? context.now() : ledNanos;
    hasLeader = leader.isPresent();
    search.forgetConfirmed();
    if (leader.isPresent()) {
      forwarding.onLeader(leader.get(), context.now());
      search.follow(Optional.empty());
      leader.filter(node -> !node.equals(context.self())).ifPresent(forwarding::forwardHeld);
    }
  }

  /** Answers the requests that have waited too long. */
  void expire(long nowNanos) {
    forwarding.expire(nowNanos);
  }

  /**
   * After long without a leader, the nodes that this replica knows may name one. They are asked
   * with one request only, because mostly nobody leads.
   */
  void onTick(long nowNanos) {
    long timeout = context.electionTimeoutNanos();
    if (!hasLeader && nowNanos - ledNanos >= TIMEOUTS_BEFORE_SEARCH * timeout) {
      forwarding.forwardOneHeld(searchTarget());
    }
    if (forwarding.waitsSince(nowNanos - 2 * timeout)) {
      step.accept(new RaftInput.RequestUnanswered());
    }
  }

  /** Adds nodes to the search that have the group now, as far as is known. */
  void suggest(List<NodeId> nodes) {
    suggested = nodes;
  }

  void askForLeaderAt(NodeId node) {
    if (!hasLeader && search.confirmed().isEmpty()) {
      search.follow(Optional.of(node));
    }
  }

  /** Returns the node to ask for the leader, even if this replica takes itself for a member. */
  NodeId searchTarget() {
    return search.target().orElse(context.self());
  }

  /** A member waits until it hears a leader, unless another node has named one. */
  private boolean isSearching() {
    return !raft.members().voters().contains(context.self()) || search.hint().isPresent();
  }

  private Optional<NodeId> guess() {
    return isSearching() ? Optional.of(searchTarget()) : Optional.empty();
  }

  private List<NodeId> candidates() {
    return Stream.concat(raft.members().all().stream(), suggested.stream())
        .filter(node -> !node.equals(context.self()))
        .distinct()
        .sorted()
        .toList();
  }

  /** Answers all requests that wait. */
  void stop() {
    forwarding.stop();
  }
}
