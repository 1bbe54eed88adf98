package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.core.SharedTags;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.core.TagSpellings;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.migration.tables.Collation;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.migration.tables.SnapshotTable;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Stages what other plugins hold. It lists the ids, and reads each id. What differs between kinds
 * of journals is in a {@link JournalSource}.
 */
public final class PluginSource {
  private final CopySource source;
  private final SourceIndex index;
  private final EntityReads reads;
  private final StoreRecords store;
  private final Staging staging;
  private final Refusals refusals;
  private final Job job;
  private final CopyNotes notes;
  private final TypeFilter types;
  private final Collations collations;
  private final SourceSpellings spellings;
  private final List<String> warnings = new ArrayList<>();

  public PluginSource(
      CopySource source,
      SourceIndex index,
      Collations collations,
      EntityReads reads,
      StoreRecords store,
      Staging staging,
      Refusals refusals,
      Job job,
      CopyNotes notes) {
    this.source = source;
    this.index = index;
    this.reads = reads;
    this.store = store;
    this.staging = staging;
    this.refusals = refusals;
    this.job = job;
    this.notes = notes;
    this.types = new TypeFilter(source);
    this.collations = collations;
    this.spellings = new SourceSpellings(source, collations, types, refusals);
  }

  /** Returns sentences that say what may be missing. */
  public List<String> stage() throws IOException {
    List<String> names = index.feeds();
    warnings.addAll(notes.newTagsAmong(names));
    TagSpellings tags = new TagSpellings(collations.eventTags());
    FeedScans feeds =
        new FeedScans(names, readsAllIds(names), index, notes, staging, refusals, types, tags);
    JournalSource journal = journalWith(names, feeds);
    try (Listing listing = new Listing(staging, types, refusals, spellings::noteLeftOut);
        OrderedTasks tasks = new OrderedTasks(store.pace())) {
      journal.listBeforeScan(listing, tasks);
      boolean listsSnapshots = list(journal, listing, feeds.isWhole());
      notes.earlierTags().forEach(tag -> tags.add(tag, /* isOfThisCopy= */ false));
      warnings.addAll(tags.requireOneOfEach());
      spellings.checkTypes();
      Counter done = new Counter(job::report, "reading ids", 0);
      Consumer<StagedId.Builder> read =
          found -> {
            StagedId wanted = whatToRead(found, listsSnapshots, feeds.isWhole());
            tasks.add(
                List.of(),
                0,
                () -> refusals.unlessRefused(wanted.getId(), () -> read(wanted, journal, feeds)));
            done.count();
          };
      listing.ids().drain(read);
      tasks.awaitAll();
    }
    spellings.checkReplaced(store);
    if (spellings.hasRefused()) {
      notes.forgetProgress();
    }
    journal.stageRows(new Counter(job::report, "reading tags", 0));
    reads
        .tables()
        .events()
        .ifPresent(table -> warnings.addAll(table.listSkipped(notes::noteSkipped)));
    warnings.addAll(index.warnings());
    warnings.addAll(collations.warnings());
    return warnings;
  }

  /** Warns if only the changes were asked for, and they are unknown. */
  private boolean readsAllIds(List<String> feeds) {
    if (!source.isOnlyChanges() || source.journal().isEmpty()) {
      return true;
    }
    Optional<String> obstacle = notes.whyChangesAreUnknown(feeds);
    obstacle.ifPresent(why -> warnings.add("all ids were read, as " + why));
    return obstacle.isPresent();
  }

  private JournalSource journalWith(List<String> names, FeedScans feeds) {
    if (reads.tables().events().isPresent()) {
      return new TableSource(
          feeds, reads.tables(), collations.eventIds().map(Collation::column), types, job);
    } else if (names.isEmpty() || names.contains(SourceIndex.ALL_EVENTS)) {
      return new OrderedSource(feeds, index);
    }
    return new TaggedSource(source, index, feeds, reads, store, refusals, job);
  }

  /** Returns whether the ids with snapshots are among the listed ones. */
  private boolean list(JournalSource journal, Listing listing, boolean isWhole) {
    Listing.Marks marks = new Listing.Marks(listing, new Counter(job::report, "listing ids", 0));
    for (String id : source.ids()) {
      marks.add(id, it -> it.setHasEventsInSource(true).setHasSnapshotInSource(true));
      marks.add(id, it -> index.knowsTags() ? it : it.setHasStateInSource(true));
    }
    journal.scan(marks);
    warnings.addAll(notes.requireNoSharedTag(isWhole));
    CleanedTypes cleaned = new CleanedTypes(index.knowsTags() && notes.movesTypeByType());
    boolean hasStates = listStates(listing, marks, cleaned);
    boolean listsSnapshots = false;
    if (isWhole) {
      journal.listRemainingIds(listing, marks);
      listsSnapshots =
          reads.tables().scanSnapshots(types, job, listing::add)
              || index.listSnapshots(id -> marks.add(id, it -> it.setHasSnapshotInSource(true)));
      types.requireAllMet();
    }
    boolean isEmpty = isWhole && listing.offered() == 0;
    if (isEmpty) { // it may be the wrong database, so it deletes nothing
      warnings.add("the source lists no persistence id, so nothing was changed");
    }
    if (isWhole && !isEmpty && source.journal().isPresent()) {
      store.listEvents(id -> marks.add(id, it -> it.setHasEventsInDestination(true)));
    }
    if (hasStates && source.stateStore().isPresent()) {
      store.listStates(id -> {
        if (types.includes(id) && !cleaned.keeps(id)) {
          marks.add(id, it -> it.setHasStateInDestination(true));
        }
      });
      warnings.addAll(cleaned.warnings());
    } else if (!isEmpty && source.stateStore().isPresent() && hasStatesHere()) {
      warnings.add("the state store lists no state, so none was deleted here: check its settings");
    }
    return listsSnapshots;
  }

  /** Lists the durable states of the source, and returns whether it may have any. */
  private boolean listStates(Listing listing, Listing.Marks marks, CleanedTypes cleaned) {
    long before = listing.offered();
    SharedTags tags = new SharedTags(types);
    TagSpellings spelled = new TagSpellings(collations.stateTags());
    index.listStates((id, tag, timestamp) -> {
      tags.add(id, tag);
      spelled.add(tag, types.includes(id));
      cleaned.noteInSource(id);
      marks.add(
          id, it -> it.setHasStateInSource(true).setStateTag(tag).setStateTimestamp(timestamp));
    });
    warnings.addAll(tags.requireNone());
    warnings.addAll(spelled.requireOneOfEach());
    reads.tables().scanStates(types, job, listing::add);
    return listing.offered() > before || (!index.knowsTags() && !source.ids().isEmpty());
  }

  private boolean hasStatesHere() {
    AtomicBoolean hasAny = new AtomicBoolean();
    store.listStates(id -> hasAny.compareAndSet(false, types.includes(id)));
    return hasAny.get();
  }

  private StagedId whatToRead(StagedId.Builder found, boolean listsSnapshots, boolean isWhole) {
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
        .setIsNew(isWhole && !found.getHasEventsInDestination())
        .build();
  }

  private void read(StagedId wanted, JournalSource journal, FeedScans feeds) {
    long stored =
        wanted.getIsJournalRead() && !wanted.getIsNew()
            ? store.describe(wanted.getId()).getNewest()
            : 0;
    StagedId.Builder staged = reads.read(wanted, stored, feeds.isOrderedByTime());
    spellings.check(wanted, stored, feeds.isWhole());
    requireSnapshotKept(staged);
    journal.noteRead(wanted, stored, staged);
    staging.ids().add(staged.clearChanged());
  }

  /** A table without any snapshot of a type may be the wrong one, or may have been cleaned. */
  private void requireSnapshotKept(StagedId.Builder staged) {
    String id = staged.getId();
    Optional<SnapshotTable> table = reads.tables().snapshots();
    if (table.isPresent()
        && !staged.getIsNew()
        && staged.getHistory().getDeletedTo() > 0
        && staged.getSnapshotsCount() == 0
        && store.snapshotFrom(id, 0).isPresent()
        && !table.get().hasAny(id.substring(0, id.indexOf('|') + 1))) {
      throw new RefusedIdException(
          "its snapshot here stands for deleted events, and the source has no snapshot of its type:"
              + " check the snapshot store's settings, or remove the entity here with `troupe erase"
              + " TYPE ID`");
    }
  }
}
