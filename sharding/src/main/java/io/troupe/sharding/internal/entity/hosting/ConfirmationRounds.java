package io.troupe.sharding.internal.entity.hosting;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/**
 * Holds each message until a quorum has confirmed, since the message came, that this node still
 * leads. So an entity that answers from memory answers with what was true after the question was
 * asked, also on a node that was cut off or frozen and does not know yet that it was replaced.
 * Messages that wait at the same time share a round. Belongs to the {@link HostActor}.
 */
final class ConfirmationRounds {
  private final HostTasks tasks;
  private final EntityLease lease;
  private final int maxMessages;
  private final LongSupplier clock;
  private final Function<List<ToHost>, CompletionStage<LeaderConfirmation>> confirm;
  private final ObjLongConsumer<List<ToHost>> deliver;

  /** The messages of the round that is under way; empty if there is none. */
  private List<ToHost> current = new ArrayList<>();

  private List<ToHost> next = new ArrayList<>();

  /** The times at which the first messages of these two rounds came. */
  private long currentSinceNanos;

  private long nextSinceNanos;

  /**
   * @param confirm asks a quorum, for these messages
   * @param deliver takes the messages of a round that has succeeded, and how many nanoseconds the
   *     first has waited
   */
  ConfirmationRounds(
      HostTasks tasks,
      EntityLease lease,
      int maxMessages,
      LongSupplier clock,
      Function<List<ToHost>, CompletionStage<LeaderConfirmation>> confirm,
      ObjLongConsumer<List<ToHost>> deliver) {
    this.tasks = tasks;
    this.lease = lease;
    this.maxMessages = maxMessages;
    this.clock = clock;
    this.confirm = confirm;
    this.deliver = deliver;
  }

  /** Holds a message, or returns false if too many wait. */
  boolean add(ToHost message) {
    if (current.size() + next.size() >= maxMessages) {
      return false;
    }
    if (next.isEmpty()) {
      nextSinceNanos = clock.getAsLong();
    }
    next.add(message);
    if (current.isEmpty()) {
      beginRound();
    }
    return true;
  }

  private void beginRound() {
    current = next;
    currentSinceNanos = nextSinceNanos;
    next = new ArrayList<>();
    if (!current.isEmpty()) {
      ask();
    }
  }

  private void ask() {
    tasks.whenDone(confirm.apply(current), this::onAnswer);
  }

  /** If this node does not lead any more, the region hears that and has the host leave. */
  private void onAnswer(Optional<LeaderConfirmation> answer) {
    if (lease.extend(answer.orElse(LeaderConfirmation.NO))) {
      deliver.accept(current, clock.getAsLong() - currentSinceNanos);
      beginRound();
    } else {
      tasks.retry(this::ask);
    }
  }

  /** Returns whether the round that is under way has a message for an entity. */
  boolean isConfirming(String entityId) {
    return current.stream().anyMatch(sent -> sent.message().entityId().equals(entityId));
  }

  /** Returns all messages that wait, in order, and forgets them. */
  List<ToHost> takeAll() {
    List<ToHost> all = current;
    all.addAll(next);
    current = new ArrayList<>();
    next = new ArrayList<>();
    return all;
  }
}
