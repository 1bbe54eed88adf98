package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.pekko.RememberedByPekko;
import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Picks the persistence ids of the chosen types, and notes which types it has met. Not thread-safe.
 */
public final class TypeFilter {
  private final CopySource chosen;
  private final Set<String> notMet;

  public TypeFilter(CopySource chosen) {
    this.chosen = chosen;
    this.notMet = new TreeSet<>(chosen.types());
  }

  public static String typeOf(String id) {
    return RememberedByPekko.typeOf(id).orElseGet(() -> EntityTypes.of(id));
  }

  public boolean isAll() {
    return chosen.types().isEmpty();
  }

  public boolean includes(String id) {
    return isAll() || chosen.types().contains(typeOf(id));
  }

  public boolean isSplit(String tag) {
    return chosen.splitTags().contains(tag);
  }

  /** Returns the same text for the same types. */
  public String key() {
    return String.join("|", new TreeSet<>(chosen.types()));
  }

  /** Returns texts with one of which each included id begins. Other ids may do so, too. */
  public List<String> beginnings() {
    return isAll() || chosen.types().contains("")
        ? List.of("")
        : Stream.concat(Stream.of("/sharding/"), chosen.types().stream().map(type -> type + "|"))
            .toList();
  }

  /** Returns a warning if the user has named ids of other types, whose type may be misspelled. */
  public List<String> warningsOfNamedIds() {
    List<String> others =
        chosen.ids().stream().filter(id -> id.contains("|") && !includes(id)).toList();
    return others.isEmpty()
        ? List.of()
        : List.of(
            "left out, as their types are not chosen: %s of the named ids, such as %s"
                .formatted(others.size(), JsonLine.shown(others.getFirst())));
  }

  /** Notes that the source has an id. */
  public void meet(String id) {
    if (!notMet.isEmpty()) {
      notMet.remove(typeOf(id));
    }
  }

  /** Throws a {@link Refusal} if the source has nothing of a chosen type. */
  public void requireAllMet() {
    if (!notMet.isEmpty()) {
      throw new Refusal(
          "the source has nothing of the type %s: name a type as it stands before the | of its persistence ids, and all plugins that hold its data"
              .formatted(String.join(" and ", notMet.stream().map(JsonLine::shown).toList())));
    }
  }
}
