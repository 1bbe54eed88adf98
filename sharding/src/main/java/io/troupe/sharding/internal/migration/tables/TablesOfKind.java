package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.node.job.RefusedIdException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The tables of all journals, all snapshot stores, or all state stores of a source. There is mostly
 * one. The store keeps no note of where an id came from, so the tables are asked. Thread-safe.
 */
public final class TablesOfKind<T extends IdTable> {
  private static final int MAX_TYPES = 1_000;

  private final List<T> all;
  private final Function<String, Optional<String>> pluginOfEntity;
  private final Map<String, T> ofTypes = new ConcurrentHashMap<>();

  /**
   * @param pluginOfEntity gives the plugin that the behavior of an id names; empty text for none
   */
  TablesOfKind(List<T> all, Function<String, Optional<String>> pluginOfEntity) {
    this.all = all;
    this.pluginOfEntity = pluginOfEntity;
  }

  public List<T> all() {
    return all;
  }

  /** Returns the table that has an id, or else the first. */
  public T reading(String id) {
    return only(table -> table.has(id), "it").orElse(all.getFirst());
  }

  /** Returns the table from which the old cluster would recover an id. */
  public T writing(String id) {
    String type = id.substring(0, id.indexOf('|') + 1);
    return only(table -> table.has(id), "it")
        .or(() -> pluginOfEntity.apply(id).flatMap(this::named))
        .or(() -> Optional.ofNullable(ofTypes.get(type)))
        .or(() ->
            only(table -> table.hasAny(type), "ids of its type").map(it -> noteType(type, it)))
        .orElseThrow(() ->
            new RefusedIdException(
                "no plugin has an id of its type, and no behavior names one, so its table is not"
                    + " known"));
  }

  private Optional<T> named(String plugin) {
    return all.stream().filter(it -> plugin.isEmpty() || it.pluginId().equals(plugin)).findFirst();
  }

  private T noteType(String type, T table) {
    if (ofTypes.size() < MAX_TYPES) {
      ofTypes.put(type, table);
    }
    return table;
  }

  /** Returns the one table that has something, and refuses if several have it. */
  private Optional<T> only(Predicate<T> has, String what) {
    List<T> found = all.size() == 1 ? all : all.stream().filter(has).toList();
    if (found.size() > 1) {
      throw new RefusedIdException(
          "both %s and %s have %s, and a cluster has one store"
              .formatted(found.get(0).pluginId(), found.get(1).pluginId(), what));
    }
    return found.stream().findFirst();
  }
}
