package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.cycle.CyclePool;
import io.troupe.actors.internal.cycle.Step;
import io.troupe.actors.internal.wire.Envelope;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.jspecify.annotations.Nullable;

/**
 * Lets three take turns at the gateway's state: its actor; the end of the node's cycle, which sends
 * what has gathered; and a thread of the direct connections, which delivers what it has read. So an
 * item costs no message to the gateway. Neither a sender nor a thread of the connections ever waits
 * for a turn. Thread-safe.
 */
public final class GatewayTurns implements Gateway {
  /** The work of the gateway, which is called in turns only. */
  interface Work {
    void handle(Object message);

    /** Takes an envelope on the thread that has read it; returns false for an unknown sender. */
    boolean receiveDirect(Envelope envelope);

    void flush();
  }

  /** Asks for a flush from outside the node's cycle. */
  private record Flush() implements DeadLetterSuppression, NoSerializationVerificationNeeded {}

  /** An envelope that the thread of the connections has left to the actor. */
  private record Left(Envelope envelope)
      implements DeadLetterSuppression, NoSerializationVerificationNeeded {}

  /** A turn outside the actor has thrown, which stops the actor. */
  private record Failed(RuntimeException cause) implements NoSerializationVerificationNeeded {}

  /**
   * @param cycle of the actor's dispatcher; null if that has another executor
   */
  private record Started(Work work, Consumer<Object> actor, @Nullable CyclePool cycle) {}

  private final ReentrantLock turn = new ReentrantLock();

  /** The windows and budgets of the senders bound this queue. */
  private final Queue<GatewayCommand> commands = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean isFlushDue = new AtomicBoolean();
  private final AtomicInteger leftEnvelopes = new AtomicInteger();
  private volatile @Nullable Started started;
  private volatile boolean isStopped;

  /**
   * Called by the actor.
   *
   * @param actor sends it a message, which it passes to {@link #onMessage}
   */
  void start(Work work, Consumer<Object> actor) {
    started = new Started(work, actor, CyclePool.ofThisThread().orElse(null));
    flushSoon();
  }

  void stop() {
    isStopped = true;
    commands.clear();
  }

  @Override
  public void tell(GatewayCommand command) {
    if (!isStopped) {
      commands.add(command);
      flushSoon();
    }
  }

  boolean isFlushDue() {
    return isFlushDue.get();
  }

  /** Only the node's own cycle flushes: another dispatcher may wait for a disk or a user's code. */
  void flushSoon() {
    Started now = started;
    if (now == null || isFlushDue.get() || isFlushDue.getAndSet(true)) {
      return;
    }
    if (now.cycle() != null && now.cycle().isCurrent()) {
      CyclePool.at(Step.SEND, () -> flush(now));
    } else {
      now.actor().accept(new Flush());
    }
  }

  private void flush(Started now) {
    turn.lock();
    try {
      isFlushDue.set(false);
      if (!isStopped) {
        handleCommands(now);
        now.work().flush();
      }
    } catch (RuntimeException thrown) {
      now.actor().accept(new Failed(thrown));
    } finally {
      turn.unlock();
    }
  }

  /** Handles only those that wait now, or busy senders would keep the turn from ending. */
  private void handleCommands(Started now) {
    for (int left = commands.size(); left > 0; left--) {
      GatewayCommand command = commands.poll();
      if (command != null) {
        now.work().handle(command);
      }
    }
  }

  /** Takes a message of the actor. */
  void onMessage(Object message) {
    Started now = Objects.requireNonNull(started);
    if (message instanceof Failed failed) {
      throw failed.cause();
    } else if (message instanceof Flush) {
      CyclePool.at(Step.SEND, () -> flush(now));
      return;
    }
    turn.lock();
    try {
      handleCommands(now);
      if (message instanceof Left left) {
        now.work().handle(left.envelope());
        leftEnvelopes.decrementAndGet();
      } else {
        now.work().handle(message);
      }
    } finally {
      turn.unlock();
    }
  }

  /**
   * Takes an envelope on the thread of the connections. It goes to the actor if another has the
   * turn, or if its sender's hello or its recipient's registration may still wait. Later envelopes
   * follow it there, to keep their order.
   */
  void receiveDirect(Envelope envelope) {
    Started now = Objects.requireNonNull(started);
    if (!isStopped && !tryToReceive(now, envelope)) {
      leftEnvelopes.incrementAndGet();
      now.actor().accept(new Left(envelope));
    }
  }

  private boolean tryToReceive(Started now, Envelope envelope) {
    if (leftEnvelopes.get() > 0 || !commands.isEmpty() || !turn.tryLock()) {
      return false;
    }
    try {
      return now.work().receiveDirect(envelope);
    } catch (RuntimeException thrown) {
      now.actor().accept(new Failed(thrown));
      return true;
    } finally {
      turn.unlock();
    }
  }
}
