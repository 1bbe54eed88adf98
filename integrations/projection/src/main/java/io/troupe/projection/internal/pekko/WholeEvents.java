package io.troupe.projection.internal.pekko;

import io.troupe.persistence.plugin.EventParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Lets a projection that is at most once treat the parts of a split event as one event. No offset
 * lies between two parts. So the offset of the whole event is stored before its first part, and an
 * orderly stop comes only after its last part. Thread-safe.
 */
final class WholeEvents {
  private final SharedKillSwitch betweenEvents = KillSwitches.shared("between-events");
  private final boolean isOn;
  private volatile boolean hasSource;

  /**
   * @param isOn must be false for a source that may leave out the last part of an event
   */
  WholeEvents(boolean isOn) {
    this.isOn = isOn;
  }

  /** Returns the same envelopes, in a source that {@link #end} completes between two events. */
  <E> Source<E, NotUsed> of(Source<E, NotUsed> envelopes, Function<E, ?> offsetOf) {
    if (!isOn) {
      return envelopes;
    }
    hasSource = true;
    return envelopes
        .<List<E>, List<E>>statefulMap(
            ArrayList::new,
            (parts, envelope) -> {
              parts.add(envelope);
              return EventParts.of(offsetOf.apply(envelope)).filter(it -> !it.isLast()).isPresent()
                  ? Pair.create(parts, List.of())
                  : Pair.create(new ArrayList<>(), parts);
            },
            unfinished -> Optional.empty())
        .via(betweenEvents.flow())
        .mapConcat(parts -> parts);
  }

  /** Returns the offset to store before the handler gets the envelope that has this offset. */
  Object toStore(Object offset) {
    return EventParts.of(offset)
        .filter(part -> isOn)
        .<Object>map(part -> Offset.sequence(part.eventOffset()))
        .orElse(offset);
  }

  /** Lets no further event begin. Returns whether the stream will therefore complete. */
  boolean end() {
    betweenEvents.shutdown();
    return hasSource;
  }
}
