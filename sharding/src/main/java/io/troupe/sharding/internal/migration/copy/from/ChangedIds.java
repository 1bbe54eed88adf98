package io.troupe.sharding.internal.migration.copy.from;

import java.util.Map;
import java.util.Set;

/**
 * The ids that a round of a migration reads.
 *
 * @param histories those whose events or snapshots have changed, each with the sequence number from
 *     which on its events may have
 * @param states those whose durable states have changed
 */
public record ChangedIds(Map<String, Long> histories, Set<String> states) {
  public boolean has(String id) {
    return histories.containsKey(id) || states.contains(id);
  }

  public boolean isEmpty() {
    return histories.isEmpty() && states.isEmpty();
  }
}
