package io.troupe.actors.internal.group.client;

import io.troupe.actors.Codec;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.ClientRequest.Kind;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Requests that this node cannot serve itself: held while no leader is known, forwarded to it when
 * one is. How many there can be is bounded where they enter, see {@link Callers}.
 */
public final class Forwarding {
  private final GroupId group;
  private final Codec<Object> queries;
  private final Gateway gateway;
  private final int maxBytes;
  private final long timeoutNanos;

  /** The time for which a write that went to an earlier leader still waits for its answer. */
  private final long graceNanos;

  private final ArrayDeque<Request> held = new ArrayDeque<>();
  private final Map<Long, Forwarded> forwarded = new LinkedHashMap<>();
  private @Nullable NodeId lost;
  private long lastId;

  /**
   * @param firstId far from all ids of earlier runs of this node, whose answers may be late
   */
  public Forwarding(GroupContext context, Codec<Object> queries, Gateway gateway, long firstId) {
    this.group = context.group();
    this.queries = queries;
    this.gateway = gateway;
    this.maxBytes = context.settings().requests().maxRequestBytes();
    this.timeoutNanos = context.requestTimeoutNanos();
    this.graceNanos = context.electionTimeoutNanos();
    this.lastId = firstId;
  }

  /** Keeps a request that is in no log until there is someone to give it to. */
  public void hold(Request request) {
    held.add(request);
  }

  public boolean hasHeld() {
    return !held.isEmpty();
  }

  /** Whether any request waits, held or forwarded. */
  public boolean isBusy() {
    return hasHeld() || !forwarded.isEmpty();
  }

  /** Returns whether a request was asked before {@code nanos}, forwarded and not answered. */
  public boolean waitsSince(long nanos) {
    return !forwarded.isEmpty()
        && forwarded.values().iterator().next().request.askedNanos() - nanos < 0;
  }

  public void forward(Request request, NodeId leader) {
    Bytes encoded;
    try {
      encoded = encoded(request);
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error thrown) {
      request.replyTo().unknown("the codec cannot encode the query: " + thrown);
      return;
    }
    if (encoded.size() > maxBytes) {
      String message =
          "the query takes "
              + encoded.size()
              + " bytes; troupe.client.max-command-bytes is "
              + maxBytes;
      request.replyTo().rejected(Reason.TOO_LARGE, message, none());
      return;
    }
    long id = ++lastId;
    forwarded.put(id, new Forwarded(request, leader, request.askedNanos() + timeoutNanos, false));
    Kind kind = kindOf(request);
    gateway.tell(new GatewayCommand.Send(leader, new ClientRequest(id, group, kind, encoded)));
  }

  private Bytes encoded(Request request) {
    return switch (request) {
      case Request.Write write -> write.command();
      case Request.Read read -> Bytes.wrap(queries.encode(read.query()));
      case Request.ReadIndex index -> index.encoded();
      case Request.Change change -> change.encoded();
    };
  }

  private static Kind kindOf(Request request) {
    return switch (request) {
      case Request.Write _ -> Kind.WRITE;
      case Request.Read _ -> Kind.READ;
      case Request.ReadIndex _ -> Kind.READ_INDEX;
      case Request.Change _ -> Kind.CHANGE_MEMBERS;
    };
  }

  /**
   * Expects no late answers from earlier leaders. One that handed over has answered all, but the
   * news of {@code leader} may arrive before its answers.
   */
  public void onLeader(NodeId leader, long nowNanos) {
    if (lost != null && !lost.equals(leader)) {
      onLost(lost);
    }
    holdReads(asked -> !asked.equals(leader));
    forwarded.replaceAll(
        (id, next) -> next.leader.equals(leader) ? next : next.dueBy(nowNanos + graceNanos));
  }

  /** Remembers whether {@code node} can be reached. */
  public void onReachable(NodeId node, boolean isReachable) {
    if (!isReachable) {
      lost = node;
    } else if (node.equals(lost)) {
      lost = null;
    }
  }

  /** Gives up what went to {@code node}, which is not expected to answer. */
  public void onLost(NodeId node) {
    holdReads(node::equals);
    for (Iterator<Forwarded> all = forwarded.values().iterator(); all.hasNext(); ) {
      Forwarded next = all.next();
      if (next.leader.equals(node)) {
        all.remove();
        next.request.replyTo().unknown("the connection to " + node + " was lost");
      }
    }
  }

  /** Gives what is held to {@code leader}. */
  public void forwardHeld(NodeId leader) {
    takeHeld().forEach(request -> forward(request, leader));
  }

  /** Gives the request that is held longest to {@code node}, if there is any. */
  public void forwardOneHeld(NodeId node) {
    if (!held.isEmpty()) {
      forward(held.remove(), node);
    }
  }

  /** All that is held: this replica leads now, or tries again. */
  public List<Request> takeHeld() {
    List<Request> all = new ArrayList<>(held);
    held.clear();
    return all;
  }

  /** Returns whether the request is held again, because whoever was asked does not lead. */
  public boolean onReply(long id, CarriedOutcome outcome) {
    Forwarded known = forwarded.remove(id);
    if (known == null) {
      return false; // given up already
    }
    return switch (outcome) {
      case CarriedOutcome.Committed committed -> {
        known.request.replyTo().committedEncoded(committed.reply(), committed.index());
        yield false;
      }
      case CarriedOutcome.Rejected rejected -> onRejected(known.request, rejected);
      case CarriedOutcome.Unknown unknown -> {
        known.request.replyTo().unknown(unknown.text());
        yield false;
      }
    };
  }

  /** Handles a refusal, which may be that the node does not lead, or not any more. */
  private boolean onRejected(Request request, CarriedOutcome.Rejected rejected) {
    switch (rejected.reason()) {
      case OVERLOADED -> request.replyTo().rejected(Reason.OVERLOADED, rejected.text(), none());
      case TOO_LARGE -> request.replyTo().rejected(Reason.TOO_LARGE, rejected.text(), none());
      case DESTROYED -> request.replyTo().rejected(Reason.DESTROYED, rejected.text(), none());
      case NOT_LEADER, TRANSFER_IN_PROGRESS, STOPPING -> {
        hold(request);
        return true;
      }
    }
    return false;
  }

  /** Answers what has waited too long. Returns whether any of it had been forwarded. */
  public boolean expire(long nowNanos) {
    long deadline = nowNanos - timeoutNanos;
    for (Iterator<Request> all = held.iterator(); all.hasNext(); ) {
      Request next = all.next(); // not in the order of asking: some were tried in between
      if (next.askedNanos() - deadline <= 0) {
        all.remove();
        next.replyTo().rejected(Reason.NO_LEADER, "no leader was found in time", none());
      }
    }
    int before = forwarded.size();
    for (Iterator<Forwarded> all = forwarded.values().iterator(); all.hasNext(); ) {
      Forwarded next = all.next();
      if (next.dueNanos - nowNanos <= 0) {
        all.remove();
        next.request.replyTo().unknown(next.why());
      }
    }
    return forwarded.size() < before;
  }

  /** The replica stops. */
  public void stop() {
    takeHeld()
        .forEach(
            request -> request.replyTo().rejected(Reason.STOPPED, "the replica stopped", none()));
    forwarded.values().forEach(next -> next.request.replyTo().unknown("the replica stopped"));
    forwarded.clear();
  }

  /** Reading twice does no harm, so that reads can be given to another node. */
  private void holdReads(Predicate<NodeId> asked) {
    for (Iterator<Forwarded> all = forwarded.values().iterator(); all.hasNext(); ) {
      Forwarded next = all.next();
      boolean isRead =
          next.request instanceof Request.Read || next.request instanceof Request.ReadIndex;
      if (isRead && asked.test(next.leader)) {
        all.remove();
        hold(next.request);
      }
    }
  }

  private static Optional<NodeId> none() {
    return Optional.empty();
  }

  private record Forwarded(Request request, NodeId leader, long dueNanos, boolean isDeposed) {
    private Forwarded dueBy(long nanos) {
      return nanos - dueNanos < 0 ? new Forwarded(request, leader, nanos, true) : this;
    }

    private String why() {
      return isDeposed
          ? "the leader changed before " + leader + " answered"
          : "leader " + leader + " did not answer in time";
    }
  }
}
