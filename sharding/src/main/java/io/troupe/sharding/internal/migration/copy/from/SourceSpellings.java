package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.persistence.Printable;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.tables.Collation;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Refuses the ids that a source takes for one entity, and Troupe for several. An id is copied only
 * if all rows that the source finds for it are spelled as it is.
 */
final class SourceSpellings {
  private static final int MAX_TYPES = 1_000;

  private final CopySource source;
  private final Collations collations;
  private final Refusals refusals;

  /** One id of each type that is not chosen. */
  private final Map<String, String> ofOtherTypes = new HashMap<>();

  SourceSpellings(CopySource source, Collations collations, Refusals refusals) {
    this.source = source;
    this.collations = collations;
    this.refusals = refusals;
  }

  /** Sees an id of a type that is not chosen. Not thread-safe. */
  void noteLeftOut(String id) {
    if (ofOtherTypes.size() < MAX_TYPES) {
      ofOtherTypes.putIfAbsent(TypeFilter.typeOf(id), id);
    }
  }

  /** Refuses an id of each type that the source takes for a chosen one. */
  void checkTypes() {
    ofOtherTypes.forEach((type, id) ->
        source.types().stream()
            .filter(chosen -> collations.ofIds().anyMatch(it -> areSameType(it, chosen, type)))
            .findFirst()
            .ifPresent(chosen ->
                refuse(
                    id,
                    "the source takes the types %s for one: spell the type of all their ids alike there"
                        .formatted(Collations.shown(Set.of(chosen, type))))));
  }

  private static boolean areSameType(Collation collation, String one, String other) {
    return collation.areSame(one + "|", other + "|");
  }

  /**
   * Checks an id after it was read, so that no row that was read escapes. Thread-safe.
   *
   * @param mayBeGone whether an id that the source has only with another spelling counts as absent
   */
  void check(StagedId.Builder read, boolean mayBeGone) {
    String id = read.getId();
    Set<String> ofHistory = new TreeSet<>();
    if (read.getIsJournalRead()) {
      long from = mayBeGone ? read.getReadFrom() - 1 : 0;
      collations.eventIds().ifPresent(it -> ofHistory.addAll(it.column().spellingsOf(id, from)));
    }
    if (read.getIsSnapshotStoreRead()) {
      ofHistory.addAll(spellingsIn(collations.snapshotIds(), id));
    }
    if (!isOnly(id, ofHistory, mayBeGone)) {
      read.clearHistory().clearEvents().clearSnapshots().clearReadFrom();
    }
    if (read.getIsStateStoreRead()
        && !isOnly(id, spellingsIn(collations.stateIds(), id), mayBeGone)) {
      read.clearOthers();
    }
  }

  private static Set<String> spellingsIn(Optional<Collation> collation, String id) {
    return collation.map(it -> it.column().spellingsOf(id)).orElse(Set.of());
  }

  private boolean isOnly(String id, Set<String> spellings, boolean mayBeGone) {
    if (spellings.stream().allMatch(id::equals)) {
      return true;
    } else if (mayBeGone && !spellings.contains(id)) {
      return false;
    }
    if (spellings.size() == 1) {
      throw new RefusedIdException(
          ("the source stores it as %s, which is another id in Troupe: use that spelling, and"
                  + " remove what was copied under this one with `troupe erase TYPE ID`")
              .formatted(Collations.shown(spellings)));
    }
    String why = mixed(spellings);
    spellings.forEach(spelling -> refuse(spelling, why));
    throw new RefusedIdException(why);
  }

  /** Returns why an entity with several spellings is refused. */
  static String mixed(Set<String> spellings) {
    return ("the source takes %s for one entity, and Troupe would not: let the application use one"
            + " spelling, give it to all of the entity's events and snapshots in the source,"
            + " and copy again")
        .formatted(Collations.shown(spellings));
  }

  private void refuse(String id, String why) {
    refusals.add(id, Printable.of(why));
  }
}
