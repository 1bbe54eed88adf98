package io.troupe.actors.internal.paxos;

import java.util.List;
import java.util.function.LongConsumer;

/** A running role of Paxos, as its actor drives it. Calls never overlap. */
public interface Role {
  /** Writes that the journal has not confirmed, before an acceptor drops messages. */
  int MAX_WRITES_IN_FLIGHT = 1024;

  /** Takes a message to the role. */
  void receive(Object message);

  /** All writes up to this one are durable. */
  void persisted(long write);

  /** The time that it asked for has come. */
  void tick();

  /** It is over: whoever waits is answered. */
  void end(String why);

  /** The services of the actor for its role. */
  interface Shell<E> {
    /** Writes events, all or nothing, after those before; confirmed by {@link Role#persisted}. */
    void persist(long write, List<E> events);

    /** Writes an event of the actor's own; {@code confirmed} gets its sequence number. */
    void persistAside(E event, LongConsumer confirmed);

    /** Lets the journal delete the events before this number. */
    void deleteBefore(long sequenceNr);

    /** Calls {@link Role#tick} then, or earlier; {@link Long#MAX_VALUE} for never. */
    void wakeAt(long nanos);

    /** Writes that are not confirmed. */
    int writesInFlight();
  }
}
