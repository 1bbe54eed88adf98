package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.export.JsonLine;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the types that have durable states here, and none in the source. Such a type may have
 * moved, and its old rows been removed, so a copy must not delete its states. Not thread-safe.
 */
final class CleanedTypes {
  private static final int MAX_TYPES = 100_000;
  private static final int MAX_NAMED = 100;

  private final boolean isOn;
  private final Set<String> inSource = new HashSet<>();
  private final Set<String> kept = new TreeSet<>();

  /**
   * @param isOn whether types move one at a time, from a source that lists all its states
   */
  CleanedTypes(boolean isOn) {
    this.isOn = isOn;
  }

  void noteInSource(String id) {
    if (isOn && inSource.size() < MAX_TYPES) {
      inSource.add(TypeFilter.typeOf(id));
    }
  }

  /** Returns whether a state of the store must stay. Call it when the source's states are noted. */
  boolean keeps(String id) {
    String type = TypeFilter.typeOf(id);
    boolean isKept = isOn && !inSource.contains(type);
    if (isKept && kept.size() < MAX_NAMED) {
      kept.add(JsonLine.shown(type));
    }
    return isKept;
  }

  List<String> warnings() {
    return kept.isEmpty()
        ? List.of()
        : List.of(
            "the state store lists no state of these types, so none of theirs was deleted here: "
                + String.join(", ", kept));
  }
}
