package io.troupe.demo.recording;

import io.troupe.demo.recording.RecordedEvent.Delivered;
import io.troupe.demo.recording.RecordedEvent.Lost;
import io.troupe.demo.recording.RecordedEvent.Sent;
import io.troupe.demo.recording.RecordedEvent.Skipped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Leaves routine messages out of a recording, and repeated messages that were lost again. Where
 * nothing else happened for a while, a {@link Skipped} says how many messages were left out.
 */
final class ShortRecording {
  /** A shorter pause is not worth a line. */
  private static final long PAUSE_NANOS = 40_000_000;

  private final List<RecordedEvent> shown = new ArrayList<>();
  private final Deliveries deliveries;
  private final Set<Long> routine = new HashSet<>();
  private long lastShownNanos;
  private int messages;
  private int lost;

  private ShortRecording(Recording recording) {
    this.deliveries = new Deliveries(recording);
  }

  /** Returns the events to show: all of them if {@code withRoutine}. */
  static List<RecordedEvent> of(Recording recording, boolean withRoutine) {
    if (withRoutine || recording.events().isEmpty()) {
      return recording.events();
    }
    ShortRecording result = new ShortRecording(recording);
    recording.events().forEach(result::add);
    result.endPause(recording.events().get(recording.events().size() - 1).atNanos());
    return result.shown;
  }

  private void add(RecordedEvent event) {
    if (!isRoutine(event)) {
      endPause(event.atNanos());
      shown.add(event);
      lastShownNanos = event.atNanos();
    }
  }

  private boolean isRoutine(RecordedEvent event) {
    if (event instanceof Sent sent && isRoutine(sent)) {
      routine.add(sent.message());
      messages++;
      lost += deliveries.lost(sent.message()).isPresent() ? 1 : 0;
      return true;
    }
    return (event instanceof Delivered delivered && routine.contains(delivered.message()))
        || (event instanceof Lost gone && routine.contains(gone.message()));
  }

  private boolean isRoutine(Sent sent) {
    return switch (sent.text().weight()) {
      case NEWS -> false;
      case REPEATED -> deliveries.lost(sent.message()).isPresent();
      case ROUTINE -> true;
    };
  }

  private void endPause(long nanos) {
    if (messages > 0 && nanos - lastShownNanos >= PAUSE_NANOS) {
      shown.add(new Skipped(lastShownNanos, nanos, messages, lost));
      messages = 0;
      lost = 0;
    }
  }
}
