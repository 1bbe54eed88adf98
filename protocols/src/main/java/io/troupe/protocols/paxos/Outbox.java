package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;
import java.util.List;

/**
 * Holds messages until what they rely on is durable; in its former package.
 *
 * @deprecated Use {@link io.troupe.protocols.Outbox}.
 */
@Deprecated
public final class Outbox<E, M, O> {
  public static final int MAX_HELD_MESSAGES = io.troupe.protocols.Outbox.MAX_HELD_MESSAGES;

  /** Makes the output that persists. */
  public interface Persisting<E, O> {
    O persist(long write, List<E> events);
  }

  /** Makes the output that sends. */
  public interface Sending<M, O> {
    O send(NodeId to, M message);
  }

  private final io.troupe.protocols.Outbox<E, M, O> outbox;

  public Outbox(Persisting<E, O> persisting, Sending<M, O> sending) {
    this.outbox = new io.troupe.protocols.Outbox<>(persisting::persist, sending::send);
  }

  public void persist(E event) {
    outbox.persist(event);
  }

  public void emit(O output) {
    outbox.emit(output);
  }

  public void send(NodeId to, M message) {
    outbox.send(to, message);
  }

  public List<O> drain() {
    return outbox.drain();
  }

  public void persisted(long write) {
    outbox.persisted(write);
  }

  public boolean isDurable() {
    return outbox.isDurable();
  }
}
