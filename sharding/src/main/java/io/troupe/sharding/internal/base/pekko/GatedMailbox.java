package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ChildActorPath;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.LocalActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.dispatch.DequeBasedMessageQueueSemantics;
import org.apache.pekko.dispatch.Dispatcher;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Starts actors whose mailbox gives them no message while a {@link Gate} is closed. The messages
 * stay in the queue that the actor's own {@link Props} chose, so its order, priorities and bound
 * hold, and to the actor a closed gate looks like a busy dispatcher. Timers, {@code Terminated} and
 * stop messages wait like all others. System messages do not: the actor can be created, restarted
 * and stopped. The store's own messages bypass that queue if it could lose them; see {@link
 * LosslessQueue}.
 *
 * <p>A mailbox type in the configuration could not do this, as it would replace the user's, with
 * its requirements and its {@code stash-capacity}. Mailboxes and actor cells are internal to Pekko.
 */
public final class GatedMailbox {
  /** Decides when actors may take messages. Called on their threads. */
  public interface Gate {
    /** Returns whether an actor may take a message now. Called before each one. */
    boolean isOpen();

    /**
     * Returns whether the gate is closed for good. An actor that has a message is then stopped, as
     * its parent may be waiting for room in its mailbox.
     */
    boolean hasEnded();

    /** Runs {@code resume} once, on any thread, when the gate has opened again or has ended. */
    void whenOpen(Runnable resume);
  }

  private GatedMailbox() {}

  /**
   * Starts a child as {@code parent.actorOf} does, and changes its mailbox before anybody knows it.
   * Call it on the parent's thread.
   *
   * @param name valid for an actor
   */
  public static ActorRef actorOf(
      ActorContext parent, Props props, String name, Gate gate, RecoveryListener recoveries) {
    ActorCell cell = (ActorCell) parent;
    cell.reserveChild(name);
    InternalActorRef child;
    try {
      child =
          cell.provider()
              .actorOf(
                  cell.systemImpl(),
                  props,
                  cell.self(),
                  new ChildActorPath(cell.self().path(), name, ActorCell.newUid()),
                  /* systemService= */ false,
                  /* deploy= */ Option.empty(),
                  /* lookupDeploy= */ true,
                  /* async= */ false);
    } catch (RuntimeException thrown) {
      cell.unreserveChild(name);
      throw thrown;
    }
    if (isGated(child)) {
      install(((LocalActorRef) child).underlying(), gate, recoveries);
    } else {
      recoveries.unwatched();
    }
    cell.initChild(child);
    child.start();
    return child;
  }

  /**
   * Returns whether an actor obeys its gate. Routers, actors on other nodes and those on the test
   * kit's {@code CallingThreadDispatcher} do not.
   */
  public static boolean isGated(ActorRef actor) {
    return actor instanceof LocalActorRef local
        && local.underlying().dispatcher() instanceof Dispatcher;
  }

  // Null is Pekko's empty list of system messages, and a mailbox is a Future only to its pool.
  @SuppressWarnings({"NullAway", "FutureReturnValueIgnored"})
  private static void install(ActorCell actor, Gate gate, RecoveryListener recoveries) {
    Mailbox first = actor.mailbox();
    MessageQueue lossless = LosslessQueue.around(first.messageQueue(), actor.parent());
    MessageQueue queue =
        first.messageQueue() instanceof DequeBasedMessageQueueSemantics
            ? new GatedDeque(actor, lossless, gate, recoveries)
            : new GatedQueue(actor, lossless, gate, recoveries);
    Mailbox gated = actor.dispatcher().createMailbox(actor, (owner, system) -> queue);
    gated.setActor(actor);
    for (SystemMessage next = first.systemDrain(null); next != null; ) {
      SystemMessage message = next;
      next = message.next();
      message.unlink();
      gated.systemEnqueue(actor.self(), message);
    }
    actor.swapMailbox(gated);
  }

  private static class GatedQueue implements MessageQueue {
    private final ActorCell actor;
    private final MessageQueue queue;
    private final Gate gate;
    private final RecoveryWatch watch;
    private volatile boolean isWaiting;

    GatedQueue(ActorCell actor, MessageQueue queue, Gate gate, RecoveryListener recoveries) {
      this.actor = actor;
      this.queue = queue;
      this.gate = gate;
      this.watch = new RecoveryWatch(actor, recoveries);
    }

    /** Asks the gate only when a message is there, so an idle actor never waits for it. */
    @Override
    public @Nullable Envelope dequeue() {
      watch.polls();
      if (!hasMessages()) {
        return null;
      } else if (gate.isOpen()) {
        Envelope next = queue.dequeue();
        if (next != null) {
          watch.takes(next.message());
        }
        return next;
      }
      isWaiting = true;
      if (gate.hasEnded()) {
        actor.self().stop();
      } else {
        gate.whenOpen(this::resume);
      }
      return null;
    }

    private void resume() {
      isWaiting = false;
      actor.dispatcher().registerForExecution(actor.mailbox(), false, false);
    }

    /** The dispatcher would run a mailbox again and again that says it has messages. */
    @Override
    public boolean hasMessages() {
      return !isWaiting && queue.hasMessages();
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope message) {
      watch.gets(message.message());
      queue.enqueue(receiver, message);
    }

    @Override
    public int numberOfMessages() {
      return queue.numberOfMessages();
    }

    @Override
    public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
      queue.cleanUp(owner, deadLetters);
      watch.ended();
    }
  }

  /** A classic stash puts messages back at the front of its actor's queue. */
  private static final class GatedDeque extends GatedQueue
      implements DequeBasedMessageQueueSemantics {
    private final DequeBasedMessageQueueSemantics deque;

    GatedDeque(ActorCell actor, MessageQueue queue, Gate gate, RecoveryListener recoveries) {
      super(actor, queue, gate, recoveries);
      this.deque = (DequeBasedMessageQueueSemantics) queue;
    }

    @Override
    public void enqueueFirst(ActorRef receiver, Envelope message) {
      deque.enqueueFirst(receiver, message);
    }
  }
}
