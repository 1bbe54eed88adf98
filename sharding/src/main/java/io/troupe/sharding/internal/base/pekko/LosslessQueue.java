package io.troupe.sharding.internal.base.pekko;

import java.util.Deque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.dispatch.ControlAwareMessageQueueSemantics;
import org.apache.pekko.dispatch.ControlMessage;
import org.apache.pekko.dispatch.DequeBasedMessageQueueSemantics;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.NodeMessageQueue;
import org.apache.pekko.dispatch.UnboundedControlAwareMailbox;
import org.apache.pekko.dispatch.UnboundedDequeBasedMailbox;
import org.apache.pekko.dispatch.UnboundedMailbox;
import org.apache.pekko.dispatch.UnboundedMessageQueueSemantics;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the store's messages out of a user's queue that may drop, block or reorder them.
 *
 * <ul>
 *   <li>{@link StoreMessages} come in order, before the user's messages. They answer what the actor
 *       has asked for, which bounds them.
 *   <li>A stop message comes after as many messages as were waiting. The host sends one.
 *   <li>What a classic stash puts back comes first. The stash's capacity bounds it.
 * </ul>
 */
final class LosslessQueue implements MessageQueue, DequeBasedMessageQueueSemantics {
  /** The queues that keep all of the store's messages, and their order. */
  private static final Set<Class<?>> LOSSLESS =
      Set.of(
          NodeMessageQueue.class,
          UnboundedMailbox.MessageQueue.class,
          UnboundedDequeBasedMailbox.MessageQueue.class,
          UnboundedControlAwareMailbox.MessageQueue.class);

  private static final int UNCOUNTED = -1;

  private final MessageQueue users;
  private final ActorRef host;
  private final Deque<Envelope> first = new ConcurrentLinkedDeque<>();
  private final Queue<Envelope> stops = new ConcurrentLinkedQueue<>();

  /** The number of messages that come before the stop message. Only the actor uses it. */
  private int beforeStop = UNCOUNTED;

  private LosslessQueue(MessageQueue users, ActorRef host) {
    this.users = users;
    this.host = host;
  }

  /**
   * Returns a queue that loses nothing of the store: the user's own, if that will do.
   *
   * @param host the sender of stop messages
   */
  static MessageQueue around(MessageQueue users, ActorRef host) {
    return LOSSLESS.contains(users.getClass()) ? users : new LosslessQueue(users, host);
  }

  @Override
  public void enqueue(ActorRef receiver, Envelope envelope) {
    if (StoreMessages.includes(envelope.message())) {
      first.add(envelope);
    } else if (!host.equals(envelope.sender()) || users instanceof UnboundedMessageQueueSemantics) {
      users.enqueue(receiver, envelope);
    } else if (envelope.message() instanceof ControlMessage
        && users instanceof ControlAwareMessageQueueSemantics) {
      first.add(envelope);
    } else {
      stops.add(envelope);
    }
  }

  @Override
  public void enqueueFirst(ActorRef receiver, Envelope envelope) {
    first.addFirst(envelope);
  }

  @Override
  public @Nullable Envelope dequeue() {
    Envelope next = first.poll();
    if (next != null) {
      return next;
    } else if (stops.isEmpty()) {
      return users.dequeue();
    }
    if (beforeStop == UNCOUNTED) {
      beforeStop = users.numberOfMessages();
    }
    next = beforeStop > 0 ? users.dequeue() : null;
    beforeStop = next == null ? UNCOUNTED : beforeStop - 1;
    return next == null ? stops.poll() : next;
  }

  @Override
  public boolean hasMessages() {
    return !first.isEmpty() || users.hasMessages() || !stops.isEmpty();
  }

  @Override
  public int numberOfMessages() {
    return first.size() + users.numberOfMessages() + stops.size();
  }

  @Override
  public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
    drain(first, owner, deadLetters);
    users.cleanUp(owner, deadLetters);
    drain(stops, owner, deadLetters);
  }

  private static void drain(Queue<Envelope> queue, ActorRef owner, MessageQueue deadLetters) {
    for (Envelope next = queue.poll(); next != null; next = queue.poll()) {
      deadLetters.enqueue(owner, next);
    }
  }
}
