package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.node.job.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the tags that a chosen type has in common with another type. After the copy, no query would
 * give all events of such a tag. Not thread-safe.
 */
public final class SharedTags {
  private static final int MAX_TAGS = 10_000;
  private static final int MAX_NAMED = 100;

  private final TypeFilter types;

  /** Both give a type that has the tag. */
  private final Map<String, String> ofChosen = new HashMap<>();

  private final Map<String, String> ofOthers = new HashMap<>();

  public SharedTags(TypeFilter types) {
    this.types = types;
  }

  /** Sees a tag of an id of any type, in either store. */
  public void add(String id, String tag) {
    if (types.isAll() || tag.isEmpty()) {
      return;
    }
    Map<String, String> side = types.includes(id) ? ofChosen : ofOthers;
    if (side.size() < MAX_TAGS || ofChosen.containsKey(tag) || ofOthers.containsKey(tag)) {
      side.computeIfAbsent(tag, same -> TypeFilter.typeOf(id));
    }
  }

  /** Throws a {@link Refusal} that names the shared tags, or returns warnings. */
  public List<String> requireNone() {
    List<String> shared =
        ofChosen.keySet().stream()
            .filter(tag -> ofOthers.containsKey(tag) && !types.isSplit(tag))
            .sorted()
            .limit(MAX_NAMED)
            .map(this::described)
            .toList();
    if (!shared.isEmpty()) {
      throw new Refusal(
          "a query by tag reads one store, and these tags would be in two: "
              + String.join(", ", shared)
              + ". Move their types together, or name each tag with --split-tag"
              + " (CopySource.withSplitTags) if no projection depends on it");
    }
    return Math.max(ofChosen.size(), ofOthers.size()) < MAX_TAGS
        ? List.of()
        : List.of(
            "only %s tags were compared: make sure that no other type has a tag of the copied types"
                .formatted(MAX_TAGS));
  }

  private String described(String tag) {
    return "%s (of %s and %s)"
        .formatted(
            JsonLine.shown(tag),
            JsonLine.shown(ofChosen.getOrDefault(tag, "")),
            JsonLine.shown(ofOthers.getOrDefault(tag, "")));
  }
}
