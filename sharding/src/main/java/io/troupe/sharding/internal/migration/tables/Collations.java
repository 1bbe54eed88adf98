package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.migration.export.JsonLine;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns of a copy's plugins that take different names for the same one. A component is empty
 * if its column compares as Troupe does, or if Troupe does not know its table.
 */
public record Collations(
    Optional<Collation> eventIds,
    Optional<Collation> snapshotIds,
    Optional<Collation> stateIds,
    Optional<Collation> eventTags,
    Optional<Collation> stateTags) {

  /** Asks the databases. Blocks. */
  static Collations of(Tables tables) {
    return new Collations(
        ofIds(tables, PluginKind.JOURNAL),
        ofIds(tables, PluginKind.SNAPSHOTS),
        ofIds(tables, PluginKind.STATES),
        tables.all(EventTable.class).stream()
            .findFirst()
            .flatMap(EventTable::tags)
            .flatMap(Collation::of),
        tables.all(StateTable.class).stream()
            .findFirst()
            .map(StateTable::tags)
            .flatMap(Collation::of));
  }

  private static Optional<Collation> ofIds(Tables tables, PluginKind kind) {
    return tables.all(kind).stream().findFirst().map(IdTable::ids).flatMap(Collation::of);
  }

  public Stream<Collation> ofIds() {
    return Stream.of(eventIds, snapshotIds, stateIds).flatMap(Optional::stream);
  }

  /** No table shows by which spellings an application asks for an entity. */
  public List<String> warnings() {
    return ofIds()
        .map(it ->
            ("the database ignores %s in ids, and Troupe does not: make sure that the"
                    + " application always spells an id as it is stored")
                .formatted(it.ignored()))
        .distinct()
        .toList();
  }

  /** Returns some names for a message. */
  public static String shown(Collection<String> spellings) {
    return spellings.stream()
        .sorted()
        .limit(5)
        .map(JsonLine::shown)
        .collect(Collectors.joining(" and "));
  }
}
