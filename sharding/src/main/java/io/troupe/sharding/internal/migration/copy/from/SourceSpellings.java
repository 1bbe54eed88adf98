package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.persistence.Printable;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.tables.Collation;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Refuses the ids that a source takes for one entity, and Troupe for several. An id is copied only
 * if all rows that the source finds for it are spelled as it is.
 */
final class SourceSpellings {
  private static final int MAX_TYPES = 1_000;

  private final CopySource source;
  private final Collations collations;
  private final TypeFilter types;
  private final Refusals refusals;

  /** One id of each type that is not chosen. */
  private final Map<String, String> ofOtherTypes = new HashMap<>();

  /** The first of the ids that are new here, and have older events than the changes. */
  private final List<String> renamed = new ArrayList<>();

  private final AtomicBoolean hasRefused = new AtomicBoolean();

  SourceSpellings(CopySource source, Collations collations, TypeFilter types, Refusals refusals) {
    this.source = source;
    this.collations = collations;
    this.types = types;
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
   * @param stored the id's highest number in the destination
   * @param isWhole false if earlier copies have checked the events up to that number
   */
  void check(StagedId wanted, long stored, boolean isWhole) {
    String id = wanted.getId();
    Set<String> ofHistory = new TreeSet<>();
    if (wanted.getIsJournalRead()) {
      collations
          .eventIds()
          .ifPresent(it -> ofHistory.addAll(it.column().spellingsOf(id, isWhole ? 0 : stored)));
    }
    if (wanted.getIsSnapshotStoreRead()) {
      ofHistory.addAll(spellingsIn(collations.snapshotIds(), id));
    }
    requireOnly(id, ofHistory);
    if (wanted.getIsStateStoreRead()) {
      requireOnly(id, spellingsIn(collations.stateIds(), id));
    }
    if (!isWhole
        && stored == 0
        && wanted.getIsJournalRead()
        && !wanted.getChangedList().contains(1L)) {
      collations.eventIds().ifPresent(it -> noteRenamed(id));
    }
  }

  private synchronized void noteRenamed(String id) {
    if (renamed.size() <= Collation.BATCH) {
      renamed.add(id);
    }
  }

  /**
   * Checks the ids of the store that a new id may have replaced: the source may have deleted all
   * rows with the old spelling. Call it after the last {@link #check}.
   */
  synchronized void checkReplaced(StoreRecords store) {
    if (renamed.isEmpty()) {
      return;
    }
    Collation ids = collations.eventIds().orElseThrow();
    List<String> batch = new ArrayList<>();
    store.listEvents(id -> {
      if (types.includes(id) && batch.add(id) && batch.size() == Collation.BATCH) {
        checkReplaced(ids, batch);
      }
    });
    checkReplaced(ids, batch);
  }

  /** Empties the batch. If not all new ids are noted, each id is looked up. */
  private void checkReplaced(Collation ids, List<String> batch) {
    Consumer<String> lookUp =
        id -> refusals.unlessRefused(id, () -> requireOnly(id, ids.column().spellingsOf(id)));
    if (renamed.size() > Collation.BATCH) {
      batch.forEach(lookUp);
    } else {
      ids.divide(
          batch,
          renamed,
          (id, part) -> {
            if (part % 2 == 1) {
              lookUp.accept(id);
            }
          });
    }
    batch.clear();
  }

  private static Set<String> spellingsIn(Optional<Collation> collation, String id) {
    return collation.map(it -> it.column().spellingsOf(id)).orElse(Set.of());
  }

  private void requireOnly(String id, Set<String> spellings) {
    if (spellings.stream().allMatch(id::equals)) {
      return;
    }
    hasRefused.set(true);
    if (spellings.size() == 1) {
      throw new RefusedIdException(
          ("the source stores it as %s, which is another id in Troupe: use that spelling, and"
                  + " remove what a copy has brought under this one with `troupe erase TYPE ID`")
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
    hasRefused.set(true);
    refusals.add(id, Printable.of(why));
  }

  boolean hasRefused() {
    return hasRefused.get();
  }
}
