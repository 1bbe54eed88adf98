package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Finds the ids that the user has named, and of which the store has nothing after a copy. They do
 * not count as the refusals that stop a copy: a list of customers may have many without an entity.
 */
public final class UnmatchedIds {
  private static final int MAX_LISTED = 10_000;

  private UnmatchedIds() {}

  /** Returns the result of a copy, with such ids among the refused ones. Blocks. */
  public static Copied addTo(Copied copied, List<String> named, StoreRecords store) {
    Set<String> unmatched = new ConcurrentSkipListSet<>();
    try (OrderedTasks tasks = new OrderedTasks(store.pace())) {
      for (String id : named) {
        tasks.add(() -> {
          if (!copied.refused().containsKey(id) && hasNothing(store, id)) {
            unmatched.add(id);
          }
        });
      }
      tasks.awaitAll();
    }
    SortedMap<String, String> refused = new TreeMap<>(copied.refused());
    unmatched.stream().limit(MAX_LISTED).forEach(id -> refused.put(id, reasonFor(id)));
    List<String> warnings = new ArrayList<>(copied.warnings());
    if (unmatched.size() > MAX_LISTED) {
      warnings.add(
          "%d named ids match nothing, and only the first %d are listed"
              .formatted(unmatched.size(), MAX_LISTED));
    }
    return new Copied(
        copied.ids(),
        copied.events(),
        copied.snapshots(),
        copied.states(),
        refused,
        copied.sends(),
        copied.timers(),
        copied.keys(),
        warnings);
  }

  private static boolean hasNothing(StoreRecords store, String id) {
    return store.describe(id).getNewest() == 0
        && store.state(id).isEmpty()
        && store.snapshotFrom(id, 0).isEmpty();
  }

  private static String reasonFor(String id) {
    return "it matches nothing in the source: "
        + (id.contains("|") ? "correct it" : "write it with its type, as in TYPE|ID")
        + ", or take it off the list of ids";
  }
}
