package io.troupe.demo.recording;

import io.troupe.demo.recording.RecordedEvent.Delivered;
import io.troupe.demo.recording.RecordedEvent.Lost;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Knows which messages of a recording arrived, and which were lost. */
final class Deliveries {
  private final Map<Long, Delivered> delivered = new HashMap<>();
  private final Map<Long, Lost> lost = new HashMap<>();

  Deliveries(Recording recording) {
    for (RecordedEvent event : recording.events()) {
      switch (event) {
        case Delivered arrival -> delivered.put(arrival.message(), arrival);
        case Lost loss -> lost.put(loss.message(), loss);
        default -> {}
      }
    }
  }

  /** Returns when a message arrived; empty if it was lost, or on its way at the end. */
  Optional<Delivered> delivered(long message) {
    return Optional.ofNullable(delivered.get(message));
  }

  Optional<Lost> lost(long message) {
    return Optional.ofNullable(lost.get(message));
  }
}
