package io.troupe.sharding.internal.entity.delivery;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The groups of one kind of call whose last two attempts on this node have failed. A single failure
 * happens to good groups too. A group is also remembered while all its calls are on disk.
 */
final class FailingGroups {
  private static final int MAX_GROUPS = 4_096;

  /** For each group whose last attempt has failed, whether the one before has; the latest last. */
  private final Map<String, Boolean> failedTwice = new LinkedHashMap<>();

  void note(String group, boolean isAnswered) {
    boolean hasFailedBefore = failedTwice.remove(group) != null;
    if (!isAnswered) {
      failedTwice.put(group, hasFailedBefore);
    }
    if (failedTwice.size() > MAX_GROUPS) {
      failedTwice.remove(failedTwice.keySet().iterator().next());
    }
  }

  boolean has(String group) {
    return failedTwice.getOrDefault(group, false);
  }
}
