package io.troupe.protocols;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Persist before send, in one place and for every protocol. An outbox collects the events that one
 * input causes and the messages that follow from them. It holds each message back until the events
 * that the message relies on are durable. So a node remembers after a crash whatever it has said
 * (I16), whoever writes the next role.
 *
 * <p>A message normally waits for every event persisted so far. A leader may also write its own log
 * in parallel with sending it to its followers (Raft, diss. §10.2.1): a message of {@link
 * #sendInParallel} does not wait for events of {@link #persistInParallel}.
 *
 * <p>Not thread-safe.
 *
 * @param <E> the events
 * @param <M> the messages
 * @param <O> the outputs of the role
 */
@InternalApi
public final class Outbox<E, M, O> {
  /**
   * The number of messages that are held for a stalled disk. Beyond it the oldest are dropped, as
   * if lost.
   */
  public static final int MAX_HELD_MESSAGES = 4096;

  /** Makes the output that persists. */
  public interface Persisting<E, O> {
    O persist(long write, List<E> events);
  }

  /** Makes the output that sends. */
  public interface Sending<M, O> {
    O send(NodeId to, M message);
  }

  private record Sent<O>(O output, boolean inParallel) {}

  private record Held<O>(long write, O output) {}

  private final Persisting<E, O> persisting;
  private final Sending<M, O> sending;
  private final ArrayDeque<Held<O>> held = new ArrayDeque<>();
  private final List<E> events = new ArrayList<>();
  private final List<O> outputs = new ArrayList<>();
  private final List<Sent<O>> sends = new ArrayList<>();
  private boolean binds;
  private long lastWrite;
  private long lastBindingWrite;
  private long durableWrite;

  public Outbox(Persisting<E, O> persisting, Sending<M, O> sending) {
    this.persisting = persisting;
    this.sending = sending;
  }

  /** Adds {@code event} to this step's write. Every message waits for it. */
  public void persist(E event) {
    events.add(event);
    binds = true;
  }

  /** Adds {@code event} to this step's write. Messages sent in parallel do not wait for it. */
  public void persistInParallel(E event) {
    events.add(event);
  }

  /** Emits an output that promises nothing. */
  public void emit(O output) {
    outputs.add(output);
  }

  /** Sends {@code message} when all events up to the end of this step are durable. */
  public void send(NodeId to, M message) {
    sends.add(new Sent<>(sending.send(to, message), false));
  }

  /** Sends {@code message} when all events are durable but those persisted in parallel. */
  public void sendInParallel(NodeId to, M message) {
    sends.add(new Sent<>(sending.send(to, message), true));
  }

  /** Ends the step. Returns its write, if it has one, and then all that may leave now. */
  public List<O> drain() {
    List<O> result = new ArrayList<>(1 + outputs.size() + sends.size());
    if (!events.isEmpty()) {
      lastWrite++;
      if (binds) {
        lastBindingWrite = lastWrite;
      }
      result.add(persisting.persist(lastWrite, List.copyOf(events)));
    }
    result.addAll(outputs);
    for (Sent<O> sent : sends) {
      long write = sent.inParallel ? lastBindingWrite : lastWrite;
      if (write <= durableWrite) {
        result.add(sent.output);
      } else {
        hold(new Held<>(write, sent.output));
      }
    }
    discardStep();
    return result;
  }

  /** Forgets the events, outputs and messages of a step that was not ended. */
  public void discardStep() {
    events.clear();
    outputs.clear();
    sends.clear();
    binds = false;
  }

  /** The journal has confirmed all writes up to {@code write}: what waited for them may leave. */
  public void persisted(long write) {
    if (write > lastWrite) {
      throw new IllegalStateException(
          "write " + write + " was confirmed, but the last write issued is " + lastWrite);
    }
    durableWrite = Math.max(durableWrite, write);
    for (Iterator<Held<O>> all = held.iterator(); all.hasNext(); ) {
      Held<O> next = all.next();
      if (next.write <= durableWrite) {
        all.remove();
        outputs.add(next.output);
      }
    }
  }

  /** Drops the messages that still wait, as if they were lost. */
  public void dropHeld() {
    held.clear();
  }

  /** Returns the number of the latest write; 0 before the first. */
  public long lastWrite() {
    return lastWrite;
  }

  /** Returns whether everything persisted so far is durable. */
  public boolean isDurable() {
    return events.isEmpty() && lastWrite <= durableWrite;
  }

  /** Returns whether everything is durable but what was persisted in parallel. */
  public boolean isBindingDurable() {
    return !binds && lastBindingWrite <= durableWrite;
  }

  private void hold(Held<O> message) {
    if (held.size() == MAX_HELD_MESSAGES) {
      held.remove();
    }
    held.add(message);
  }
}
