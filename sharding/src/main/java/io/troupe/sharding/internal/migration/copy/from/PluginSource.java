package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.SharedTags;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.core.TagSpellings;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.migration.tables.SnapshotTable;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;

/**
 * Stages what other plugins hold. It lists the ids, reads each id, and finds the tags and the
 * order.
 */
public final class PluginSource {
  private final CopySource source;
  private final SourceIndex index;
  private final EntityReads reads;
  private final TableReads tables;
  private final StoreRecords store;
  private final Staging staging;
  private final Refusals refusals;
  private final Job job;
  private final CopyNotes notes;
  private final TypeFilter types;
  private final Collations collations;
  private final SourceSpellings spellings;
  private final TagSpellings tags;
  private final List<String> warnings = new ArrayList<>();

  public PluginSource(
      CopySource source,
      SourceIndex index,
      EntityReads reads,
      StoreRecords store,
      Staging staging,
      Refusals refusals,
      Job job,
      CopyNotes notes) {
    this.source = source;
    this.index = index;
    this.reads = reads;
    this.tables = reads.tables();
    this.store = store;
    this.staging = staging;
    this.refusals = refusals;
    this.job = job;
    this.notes = notes;
    this.types = new TypeFilter(source);
    this.collations = index.tables().collations();
    this.spellings = new SourceSpellings(source, collations, refusals);
    this.tags = new TagSpellings(collations.eventTags());
  }

  /**
   * Returns sentences that say what may be missing.
   *
   * @param changed empty for all ids; present only for a source whose tables are read
   */
  public List<String> stage(Optional<ChangedIds> changed) {
    try (Listing listing = new Listing(staging, types, refusals, spellings::noteLeftOut, job);
        OrderedTasks tasks = new OrderedTasks(store.pace())) {

      changed.ifPresent(ids -> list(ids, listing));
      boolean listsSnapshots = changed.isPresent() || listAll(listing);
      spellings.checkTypes();
      Counter done = new Counter(job::report, "reading ids", 0);
      listing
          .ids()
          .drain(found -> {
            StagedId wanted = whatToRead(found, listsSnapshots);
            tasks.add(() -> refusals.unlessRefused(wanted.getId(), () -> read(wanted)));
            done.count();
          });
      tasks.awaitAll();
    } catch (IOException e) {
      throw staging.spool().noRoom(e);
    }
    if (tables.events().isEmpty() || !types.isAll()) {
      scan();
    }
    warnings.addAll(notes.requireNoSharedTag());
    if (tags.hasOtherThan(notes.earlierTags()) || changed.isEmpty()) {
      notes.earlierTags().forEach(tag -> tags.add(tag, /* isOfThisCopy= */ false));
      warnings.addAll(tags.requireOneOfEach());
    }
    warnings.addAll(index.warnings());
    warnings.addAll(collations.warnings());
    return warnings;
  }

  /** Comes after the ids were read, as only then does the scan find each event that was read. */
  private void scan() {
    Counter done = new Counter(job::report, "reading tags", 0);
    boolean[] hasOrderings = {false};
    index.scan(
        0,
        (id, number, tag, offset) -> {
          done.count();
          notePlace(id, number, tag, offset);
          hasOrderings[0] |= offset instanceof Sequence;

          if (tables.events().isEmpty() && !refusals.has(id) && types.includes(id)) {
            staging.addPlace(id, number, tag, offset);
          }
        });
    if (!hasOrderings[0]) {
      staging.orderByTime();
    }
  }

  private synchronized void notePlace(String id, long number, String tag, Offset offset) {
    notes.noteEvent(id, number, tag, offset);
    tags.add(tag, types.includes(id));
  }

  private static void list(ChangedIds changed, Listing listing) {
    changed
        .histories()
        .forEach((id, from) ->
            listing.mark(
                id,
                it ->
                    it.setHasSnapshotInSource(true)
                        .setHasEventsInDestination(true)
                        .setReadFrom(from)));
    changed.states().forEach(id -> listing.mark(id, it -> it.setHasStateInSource(true)));
  }

  /** Returns whether the ids with snapshots are among the listed ones. */
  private boolean listAll(Listing listing) {
    for (String id : source.ids()) {
      listing.mark(id, it -> it.setHasEventsInSource(true).setHasSnapshotInSource(true));
      listing.mark(id, it -> index.knowsTags() ? it : it.setHasStateInSource(true));
    }
    CleanedTypes cleaned = new CleanedTypes(index.knowsTags() && notes.movesTypeByType());
    boolean hasStates = listStates(listing, cleaned);
    // A scan would mix the rows of ids that the table takes for one.
    if (collations.eventIds().isPresent()
        || !tables.scanEvents(types, job, this::notePlace, listing)) {
      index.listEvents((id, highest) ->
          listing.mark(id, it -> it.setHasEventsInSource(true).setListedHighest(highest)));
    }
    boolean listsSnapshots =
        (tables.events().isPresent() && tables.scanSnapshots(types, job, listing))
            || index.listSnapshots(id -> listing.mark(id, it -> it.setHasSnapshotInSource(true)));
    types.requireAllMet();
    if (listing.offered() == 0) { // it may be the wrong database, so it deletes nothing
      if (store.isMirror()) {
        throw new Refusal("the database has no event and no state: check its settings");
      }
      warnings.add("the source lists no persistence id, so nothing was changed");
      return listsSnapshots;
    }
    if (source.journal().isPresent()) {
      store.eventIds().forEach(id -> listing.mark(id, it -> it.setHasEventsInDestination(true)));
    }
    if ((hasStates || store.isMirror()) && source.stateStore().isPresent()) {
      store
          .stateIds()
          .filter(id -> types.includes(id) && !cleaned.keeps(id))
          .forEach(id -> listing.mark(id, it -> it.setHasStateInDestination(true)));
      warnings.addAll(cleaned.warnings());
    } else if (source.stateStore().isPresent() && store.stateIds().anyMatch(types::includes)) {
      warnings.add("the state store lists no state, so none was deleted here: check its settings");
    }
    return listsSnapshots;
  }

  /** Lists the durable states of the source, and returns whether it may have any. */
  private boolean listStates(Listing listing, CleanedTypes cleaned) {
    long before = listing.offered();
    SharedTags shared = new SharedTags(types);
    TagSpellings spelled = new TagSpellings(collations.stateTags());
    index.listStates((id, tag, timestamp) -> {
      shared.add(id, tag);
      spelled.add(tag, types.includes(id));
      cleaned.noteInSource(id);
      listing.mark(
          id, it -> it.setHasStateInSource(true).setStateTag(tag).setStateTimestamp(timestamp));
    });
    warnings.addAll(shared.requireNone());
    warnings.addAll(spelled.requireOneOfEach());
    tables.scanStates(types, job, listing);
    return listing.offered() > before || (!index.knowsTags() && !source.ids().isEmpty());
  }

  private StagedId whatToRead(StagedId.Builder found, boolean listsSnapshots) {
    boolean hasEvents =
        source.journal().isPresent()
            && (found.getHasEventsInSource()
                || found.getHasSnapshotInSource()
                || (found.getHasEventsInDestination() && index.findsUnlistedIds()));
    boolean hasState = found.getHasStateInSource() || found.getHasStateInDestination();
    return found
        .setIsJournalRead(hasEvents)
        .setIsSnapshotStoreRead(hasEvents && source.snapshotStore().isPresent())
        .setHasSnapshotInSource(found.getHasSnapshotInSource() || !listsSnapshots)
        .setIsStateStoreRead(hasState && source.stateStore().isPresent())
        .setIsNew(!found.getHasEventsInDestination())
        .build();
  }

  /** A mirror compares from the first number that may have changed, a copy only the last event. */
  private void read(StagedId wanted) {
    boolean isWhole = store.isMirror() && wanted.getReadFrom() <= 1;
    long stored =
        wanted.getIsJournalRead() && !wanted.getIsNew() && !isWhole
            ? store.describe(wanted.getId()).getNewest()
            : 0;
    long from = store.isMirror() ? Math.min(wanted.getReadFrom(), stored + 1) : stored;
    StagedId.Builder staged = reads.read(wanted, from, this::notePlace);
    spellings.check(staged, store.isMirror());
    if (!store.isMirror()) {
      requireSnapshotKept(staged);
    }
    staging.ids().add(staged);
  }

  /** A table without any snapshot of a type may be the wrong one, or may have been cleaned. */
  private void requireSnapshotKept(StagedId.Builder staged) {
    String id = staged.getId();
    Optional<TablesOfKind<SnapshotTable>> table = tables.snapshots();
    if (table.isPresent()
        && !staged.getIsNew()
        && staged.getHistory().getDeletedTo() > 0
        && staged.getSnapshotsCount() == 0
        && store.snapshotFrom(id, 0).isPresent()
        && !table.get().reading(id).hasAny(id.substring(0, id.indexOf('|') + 1))) {
      throw new RefusedIdException(
          "its snapshot here stands for deleted events, and the source has no snapshot of its type:"
              + " check the snapshot store's settings, or remove the entity here with `troupe erase"
              + " TYPE ID`");
    }
  }
}
