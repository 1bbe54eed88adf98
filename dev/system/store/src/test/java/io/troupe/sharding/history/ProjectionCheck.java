package io.troupe.sharding.history;

import io.troupe.sharding.history.Projector.Projected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares projections with what clients were answered, and with each other. The version in an
 * answer is the sequence number of the event that has its value, and no value is written twice.
 */
final class ProjectionCheck {
  private record Event(String entity, long sequenceNr) {}

  private final Map<String, String> entityOfValue = new HashMap<>();
  private final Map<Event, String> answered = new HashMap<>();
  private final Map<String, Long> lastAnswered = new HashMap<>();
  private final Map<Event, String> projectedAnywhere = new HashMap<>();

  ProjectionCheck(List<Note> notes) {
    for (Note note : notes) {
      String[] words = note.event().split(" ", -1);
      if (note.isInvocation() && !words[1].equals("get")) {
        entityOfValue.put(words[words.length - 1], words[2]);
      } else if (!note.isInvocation() && note.version() > 0) {
        String entity = entityOfValue.getOrDefault(note.value(), "unknown");
        answered.put(new Event(entity, note.version()), note.value());
        lastAnswered.merge(entity, note.version(), Math::max);
      }
    }
  }

  /** Returns the answered events that are not deleted, and that a projection lacks. */
  List<String> missingIn(List<Projected> projection) {
    Set<Event> found =
        projection.stream()
            .map(each -> new Event(each.entity(), each.sequenceNr()))
            .collect(Collectors.toSet());
    return answered.keySet().stream()
        .filter(event -> isKept(event) && !found.contains(event))
        .map(Event::toString)
        .toList();
  }

  private boolean isKept(Event event) {
    return RegisterEntity.keepsEvents(event.entity())
        || event.sequenceNr() == lastAnswered.getOrDefault(event.entity(), 0L);
  }

  /** Returns what is wrong in a projection, also against those that were checked before. */
  List<String> errorsIn(List<Projected> projection) {
    List<String> errors = new ArrayList<>();
    Map<String, Long> last = new HashMap<>();
    for (Projected each : projection) {
      Event event = new Event(each.entity(), each.sequenceNr());
      long before = last.getOrDefault(each.entity(), 0L);
      last.put(each.entity(), each.sequenceNr());
      boolean isGap = each.sequenceNr() > before + 1 && RegisterEntity.keepsEvents(each.entity());
      if (each.sequenceNr() <= before || isGap) {
        errors.add(each + " follows sequence number " + before);
      }
      if (!each.entity().equals(entityOfValue.get(each.value()))) {
        errors.add(each + " was not written to this entity");
      }
      if (!answered.getOrDefault(event, each.value()).equals(each.value())) {
        errors.add(each + ", but a client was answered " + answered.get(event));
      }
      if (!projectedAnywhere.computeIfAbsent(event, first -> each.value()).equals(each.value())) {
        errors.add(each + ", but elsewhere " + projectedAnywhere.get(event));
      }
    }
    return errors;
  }
}
