package io.troupe.persistence.plugin;

import io.troupe.persistence.internal.tracing.Trace;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * One answer to a persistent actor that recovers: its snapshot, or its events. A supervised actor
 * keeps its {@code ActorRef} when it restarts, and Pekko cannot tell for which incarnation a
 * replayed event is meant. So once this is abandoned, it sends the actor nothing. Thread-safe.
 */
@InternalApi
public final class Recovery {
  /** The way in which an actor has taken over its persistence id. Only its plugin reads it. */
  public interface Takeover {}

  /**
   * A snapshot that was sent to the actor.
   *
   * @param takeover before the snapshot was read
   * @param sequenceNr 0 if there was no snapshot
   */
  public record LoadedSnapshot(Takeover takeover, long sequenceNr) {}

  private final ActorRef actor;
  private final Trace trace = Trace.current();
  private final boolean isOfSnapshot;
  private final OptionalLong earlierSnapshot;
  private @Nullable LoadedSnapshot loaded;
  private boolean hasSent;
  private boolean isAbandoned;

  /**
   * @param earlierSnapshot the sequence number of a snapshot that was sent to an earlier
   *     incarnation, and that this one may find in its mailbox
   */
  Recovery(ActorRef actor, boolean isOfSnapshot, OptionalLong earlierSnapshot) {
    this.actor = actor;
    this.isOfSnapshot = isOfSnapshot;
    this.earlierSnapshot = earlierSnapshot;
  }

  /** Sends the actor a message, unless this is abandoned. */
  public synchronized void tell(Object message) {
    if (!isAbandoned) {
      hasSent = true;
      trace.tell(actor, message, ActorRef.noSender());
    }
  }

  /** Sends the actor its snapshot, unless this is abandoned. */
  public synchronized void tell(Object message, LoadedSnapshot snapshot) {
    if (!isAbandoned) {
      loaded = snapshot;
    }
    tell(message);
  }

  /** Nothing is sent after this has returned. */
  synchronized void abandon() {
    isAbandoned = true;
  }

  public synchronized boolean isAbandoned() {
    return isAbandoned;
  }

  synchronized Optional<LoadedSnapshot> loaded() {
    return Optional.ofNullable(loaded);
  }

  /**
   * Returns whether an actor that asks for its events now may have taken what was meant for an
   * earlier incarnation, if this is the last that it asked for before.
   */
  synchronized boolean mayMislead(long fromSequenceNr) {
    if (!isOfSnapshot) {
      return hasSent;
    }
    long taken = fromSequenceNr - 1;
    return !hasSent
        || (earlierSnapshot.equals(OptionalLong.of(taken))
            && (loaded == null || loaded.sequenceNr() != taken));
  }
}
