package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.migration.tables.Collation;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.node.job.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tags that a database takes for one. After a copy, a query by such a tag would give
 * other events or states than before. Not thread-safe.
 */
public final class TagSpellings {
  private static final int MAX_TAGS = 100_000;
  private static final int MAX_NAMED = 20;

  private final @Nullable Collation collation;
  private final Map<String, Boolean> isCopied = new HashMap<>();

  public TagSpellings(Optional<Collation> collation) {
    this.collation = collation.orElse(null);
  }

  /**
   * Sees a tag in either store.
   *
   * @param isOfThisCopy false for a tag of another type, or of an earlier copy
   */
  public void add(String tag, boolean isOfThisCopy) {
    if (collation != null
        && !tag.isEmpty()
        && (isCopied.size() < MAX_TAGS || isCopied.containsKey(tag))) {
      isCopied.merge(tag, isOfThisCopy, Boolean::logicalOr);
    }
  }

  /** Returns whether a tag was seen that is not among these. */
  public boolean hasOtherThan(Set<String> known) {
    return !known.containsAll(isCopied.keySet());
  }

  /** Throws a {@link Refusal} that names such tags, or returns warnings. Blocks. */
  public List<String> requireOneOfEach() {
    String named =
        Optional.ofNullable(collation).stream()
            .flatMap(it -> it.groupsAmong(isCopied.keySet()).stream())
            .filter(group -> group.stream().anyMatch(tag -> isCopied.getOrDefault(tag, false)))
            .limit(MAX_NAMED)
            .map(Collations::shown)
            .collect(Collectors.joining("; "));
    if (!named.isEmpty()) {
      throw new Refusal(
          "the database takes these tags for one, and Troupe does not, so a query by tag would"
              + " change: "
              + named
              + ". In the database, give each the spelling that Troupe has, or one of its spellings"
              + " if Troupe has none; or give the column of tags a binary collation without"
              + " padding");
    }
    return isCopied.size() < MAX_TAGS
        ? List.of()
        : List.of("the spellings of only %s tags were compared".formatted(MAX_TAGS));
  }
}
