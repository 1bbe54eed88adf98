package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Finds the ids that the user has named, and of which the store has nothing after a copy. They do
 * not count as the refusals that stop a copy: a list of customers may have many without an entity.
 */
public record UnmatchedIds(SortedMap<String, String> refused, List<String> warnings) {
  private static final int MAX_LISTED = 10_000;

  /** Returns such ids together with those that the copy has refused. Blocks. */
  public static UnmatchedIds find(
      List<String> named, SortedMap<String, String> byCopy, StoreRecords store) {
    Set<String> unmatched = new ConcurrentSkipListSet<>();
    try (OrderedTasks tasks = new OrderedTasks(store.pace())) {
      for (String id : named) {
        tasks.add(() -> {
          if (!byCopy.containsKey(id) && hasNothing(store, id)) {
            unmatched.add(id);
          }
        });
      }
      tasks.awaitAll();
    }
    SortedMap<String, String> refused = new TreeMap<>(byCopy);
    unmatched.stream().limit(MAX_LISTED).forEach(id -> refused.put(id, reasonFor(id)));
    String cut =
        "%d named ids match nothing, and only the first %d are listed"
            .formatted(unmatched.size(), MAX_LISTED);
    return new UnmatchedIds(refused, unmatched.size() > MAX_LISTED ? List.of(cut) : List.of());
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
