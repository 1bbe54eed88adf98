package io.troupe.sharding.internal.entity.hosting;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Holds each message until a quorum has confirmed, since the message was sent, that this node still
 * leads. So an entity that answers from memory answers with what was true after the question was
 * asked, also on a node that was cut off or frozen and does not know yet that it was replaced.
 * Messages that wait at the same time share a round.
 *
 * <p>A message from another node brings that node's support. If all messages of a round do, and
 * each of their nodes is a quorum with this one, only this node's replica is asked.
 *
 * <p>A message under the lease needs no round while the lease lasts, unless an earlier one for its
 * entity waits. A round that has only such messages asks for the lease, not for a quorum. Belongs
 * to the {@link HostActor}.
 */
final class ConfirmationRounds {
  /** The host's part in a round. */
  interface Host {
    /**
     * Asks whether this node leads: a quorum, or else its own replica, for the lease.
     *
     * @param brought the support of each node whose messages need a quorum; empty unless each of
     *     these messages has brought it
     */
    CompletionStage<LeaderConfirmation> confirm(
        List<ToHost> messages, boolean byQuorum, Map<NodeId, Long> brought);

    /** Takes the messages of a round that has succeeded, and how long the first has waited. */
    void deliver(List<ToHost> messages, long waitedNanos);
  }

  private static final class Round {
    private final List<ToHost> messages = new ArrayList<>();

    /**
     * The entities of the first {@link #indexed} messages. Most rounds are never asked for them.
     */
    private final Set<String> entityIds = new HashSet<>();

    private int indexed;
    private long sinceNanos;
    private boolean needsQuorum;

    /** Empty once a message needs a quorum, and has not brought its own node's entry. */
    private Map<NodeId, Long> brought = Map.of();

    /** Whether messages were added after the question was asked, so that its answer is too old. */
    private boolean isOutdated;

    /** Support confirms only the message that has brought it: a later one may be too late. */
    private void requireQuorum(ToHost message) {
      if (message.support() == 0) {
        forgetSupport();
      } else if (!needsQuorum) {
        brought = new HashMap<>(Map.of(message.origin().node(), message.support()));
      } else if (!brought.isEmpty()
          && brought.computeIfAbsent(message.origin().node(), node -> message.support())
              != message.support()) {
        forgetSupport();
      }
      needsQuorum = true;
    }

    private void forgetSupport() {
      brought = Map.of();
    }

    private boolean hasMessageFor(String entityId) {
      for (; indexed < messages.size(); indexed++) {
        entityIds.add(messages.get(indexed).message().entityId());
      }
      return indexed > 0 && entityIds.contains(entityId);
    }
  }

  private final HostTasks tasks;
  private final EntityLease lease;
  private final int maxMessages;
  private final LongSupplier clock;
  private final Host host;

  /** The round that is under way; empty if there is none. */
  private Round current = new Round();

  private Round next = new Round();

  ConfirmationRounds(
      HostTasks tasks, EntityLease lease, int maxMessages, LongSupplier clock, Host host) {
    this.tasks = tasks;
    this.lease = lease;
    this.maxMessages = maxMessages;
    this.clock = clock;
    this.host = host;
  }

  /** Returns whether a message under the lease may go to this entity now, without a round. */
  boolean letsPass(String entityId) {
    return !current.hasMessageFor(entityId) && !next.hasMessageFor(entityId) && lease.isOpen();
  }

  /** Holds a message, or returns false if too many wait. */
  boolean add(ToHost message, boolean needsQuorum) {
    if (current.messages.size() + next.messages.size() >= maxMessages) {
      return false;
    }
    if (next.messages.isEmpty()) {
      next.sinceNanos = clock.getAsLong();
    }
    next.messages.add(message);
    if (needsQuorum) {
      next.requireQuorum(message);
    }
    if (current.messages.isEmpty()) {
      beginRound();
    }
    return true;
  }

  /** Holds messages that must reach their entity before all that wait. */
  void addFirst(List<ToHost> messages) {
    Round longer = new Round();
    longer.messages.addAll(messages);
    longer.messages.addAll(current.messages);
    longer.needsQuorum = true;
    longer.isOutdated = !current.messages.isEmpty();
    longer.sinceNanos = longer.isOutdated ? current.sinceNanos : clock.getAsLong();
    current = longer;
    if (!longer.isOutdated) {
      ask();
    }
  }

  private void beginRound() {
    current = next;
    next = new Round();
    if (!current.messages.isEmpty()) {
      ask();
    }
  }

  private void ask() {
    current.isOutdated = false;
    tasks.whenDone(
        host.confirm(current.messages, current.needsQuorum, current.brought), this::onAnswer);
  }

  /** If this node does not lead any more, the region hears that and has the host leave. */
  private void onAnswer(Optional<LeaderConfirmation> answer) {
    if (current.isOutdated) {
      ask();
    } else if (lease.extend(answer.orElse(LeaderConfirmation.NO))) {
      host.deliver(current.messages, clock.getAsLong() - current.sinceNanos);
      beginRound();
    } else {
      tasks.retry(this::ask);
    }
  }

  /** Returns whether the round that is under way has a message for an entity. */
  boolean isConfirming(String entityId) {
    return current.hasMessageFor(entityId);
  }

  /** Returns all messages that wait, in order, and forgets them. */
  List<ToHost> takeAll() {
    List<ToHost> all = current.messages;
    all.addAll(next.messages);
    current = new Round();
    next = new Round();
    return all;
  }
}
