package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.shard.client.PassingRefusal;
import java.util.Optional;
import org.apache.pekko.persistence.journal.Tagged;
import org.jspecify.annotations.Nullable;

/**
 * The first event of a write, or a durable state, on its way from an entity to its plugin. The rows
 * travel in the write itself, so that it cannot be stored without them.
 *
 * @param payload the event or the state; null to delete the state
 */
public record WithRows(@Nullable Object payload, Source source) {

  /** The entity's side of a write. The end of the write may come on a thread of consensus. */
  public interface Source {
    /**
     * The write begins. Returns its rows, or empty if it has none.
     *
     * @throws IllegalStateException if the write must not be made, as its actor has given it up
     */
    Optional<Rows> begin();

    /** The write is stored. */
    void stored();

    /** The write is certain not to be stored, and a repeat would fare no better. */
    void rejected(Throwable why);

    /** The write is certain not to be stored, as the store has no room for it at the moment. */
    void rejectedForNow(Throwable why);

    /** The write may be stored or not. */
    void failed(Throwable why);

    /** Ends a write that was meant for the shard. */
    default void end(@Nullable Throwable failure) {
      if (failure == null) {
        stored();
      } else if (Stages.causeOf(failure) instanceof JournalException.Overloaded neverSent) {
        if (PassingRefusal.marks(neverSent)) {
          rejectedForNow(neverSent);
        } else {
          rejected(neverSent);
        }
      } else {
        failed(Stages.causeOf(failure));
      }
    }
  }

  /** Returns the rows of an event, if it has any. The event's tags go with its payload. */
  public static Optional<WithRows> in(Object event) {
    if (event instanceof Tagged tagged && tagged.payload() instanceof WithRows inner) {
      return Optional.of(new WithRows(new Tagged(inner.payload, tagged.tags()), inner.source));
    }
    return event instanceof WithRows rows ? Optional.of(rows) : Optional.empty();
  }
}
