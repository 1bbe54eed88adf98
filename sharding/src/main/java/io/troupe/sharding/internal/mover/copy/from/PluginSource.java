package io.troupe.sharding.internal.mover.copy.from;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.mover.copy.core.Counter;
import io.troupe.sharding.internal.mover.copy.core.OrderedTasks;
import io.troupe.sharding.internal.mover.copy.core.Refusals;
import io.troupe.sharding.internal.mover.copy.core.RefusedIdException;
import io.troupe.sharding.internal.mover.copy.core.SharedTags;
import io.troupe.sharding.internal.mover.copy.core.StagedIds;
import io.troupe.sharding.internal.mover.copy.core.Staging;
import io.troupe.sharding.internal.mover.copy.core.TypeFilter;
import io.troupe.sharding.internal.mover.copy.store.CopyNotes;
import io.troupe.sharding.internal.mover.copy.store.StoreRecords;
import io.troupe.sharding.internal.mover.source.SourceIndex;
import io.troupe.sharding.internal.mover.source.TimeOffsets;
import io.troupe.sharding.internal.mover.tables.SnapshotTable;
import io.troupe.sharding.internal.plugins.journal.Names;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;

/**
 * Stages what other plugins hold. It lists the ids, scans the events for their tags and their
 * order, and reads each id. If it has read an event that the scan may not have seen, it scans
 * again.
 *
 * <p>Queries by tag do not give the events without a tag. So before such a scan, each id is asked
 * for its highest number. That number tells which ids have changed, and which events the scan saw.
 *
 * <p>Tables that give the stored bytes have tags and order beside the events, and need no second
 * scan.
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
  private final List<String> warnings = new ArrayList<>();

  /** Whether an id lacks events that the scan of what is new would not find. */
  private final AtomicBoolean needsWholeScan = new AtomicBoolean();

  /** Whether an event was read that may be newer than the first scan. */
  private final AtomicBoolean needsSecondScan = new AtomicBoolean();

  private boolean isByTags;
  private boolean isWhole = true;
  private boolean isOrderedByTime = true;
  private long listedIds;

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
    this.store = store;
    this.staging = staging;
    this.refusals = refusals;
    this.job = job;
    this.notes = notes;
    this.types = new TypeFilter(source);
  }

  /** Returns sentences that say what may be missing. */
  public List<String> stage() throws IOException {
    List<String> feeds = index.feeds();
    warnings.addAll(notes.newTagsAmong(feeds));
    if (source.isOnlyChanges() && source.journal().isPresent()) {
      Optional<String> obstacle = notes.whyChangesAreUnknown(feeds);
      obstacle.ifPresent(why -> warnings.add("all ids were read, as " + why));
      isWhole = obstacle.isPresent();
    }
    Map<String, Offset> starts = new HashMap<>();
    feeds.forEach(feed -> starts.put(feed, isWhole ? Offset.noOffset() : notes.completeTo(feed)));
    try (StagedIds listed = staging.newIds();
        OrderedTasks tasks = new OrderedTasks()) {
      isByTags = !feeds.isEmpty() && !feeds.contains(SourceIndex.ALL_EVENTS);
      needsSecondScan.set(!isByTags);
      if (isByTags) {
        listHighestNumbers(listed, tasks);
      }
      boolean listsSnapshots = list(listed, starts);
      Counter done = new Counter(job::report, "reading ids", 0);
      listed.drain(
          found -> {
            StagedId wanted = whatToRead(found, listsSnapshots);
            tasks.add(
                List.of(), 0, () -> refusals.unlessRefused(wanted.getId(), () -> read(wanted)));
            done.count();
          });
      tasks.awaitAll();
    }
    Counter scanned = new Counter(job::report, "reading tags", 0);
    if (needsWholeScan.get()) {
      starts.replaceAll((feed, start) -> Offset.noOffset());
    }
    if (reads.tables().events().isEmpty() && (needsWholeScan.get() || needsSecondScan.get())) {
      index.scanAll(
          starts,
          (id, number, tag, offset) -> {
            scanned.count();
            stageRow(id, number, tag, offset);
          });
    }
    warnings.addAll(index.warnings());
    return warnings;
  }

  /** Lists the ids with their highest numbers: all ids, or those whose numbers have changed. */
  private void listHighestNumbers(StagedIds listed, OrderedTasks tasks) throws IOException {
    try (StagedIds all = staging.newIds()) {
      Consumer<String> add =
          id -> add(all, StagedId.newBuilder().setId(id).setHasEventsInSource(true));
      source.ids().forEach(add);
      index.listEvents((id, highest) -> add.accept(id));
      if (listedIds > 0) {
        store.listEvents(id -> add(all, StagedId.newBuilder().setId(id)));
      }
      Counter done = new Counter(job::report, "reading sequence numbers", 0);
      all.drain(
          found -> {
            tasks.add(
                List.of(),
                0,
                () ->
                    refusals.unlessRefused(found.getId(), () -> listHighestNumber(found, listed)));
            done.count();
          });
      tasks.awaitAll();
    }
  }

  private void listHighestNumber(StagedId.Builder found, StagedIds listed) {
    long highest = reads.highest(found.getId());
    if (isWhole) {
      listed.add(found.setHighestBeforeScan(highest));
    } else if (highest > store.describe(found.getId()).getNewest()) {
      listed.add(found.setHighestBeforeScan(highest).setHasEventsInSource(true));
    }
  }

  /**
   * Returns whether the ids with snapshots are among the listed ones.
   *
   * @param starts of the first scan; they are changed into those of the second
   */
  private boolean list(StagedIds listed, Map<String, Offset> starts) {
    Counter count = new Counter(job::report, "listing ids", 0);
    BiConsumer<String, UnaryOperator<StagedId.Builder>> add =
        (id, mark) -> {
          count.count();
          add(listed, mark.apply(StagedId.newBuilder().setId(id)));
        };
    for (String id : source.ids()) {
      add.accept(id, it -> it.setHasEventsInSource(true).setHasSnapshotInSource(true));
      add.accept(id, it -> index.knowsTags() ? it : it.setHasStateInSource(true));
    }
    Map<String, Offset> ends =
        index.scanAll(
            starts,
            (id, number, tag, offset) -> {
              notes.noteEvent(id, number, tag, offset);
              isOrderedByTime = !(offset instanceof Sequence);
              if (isWhole && !isByTags) {
                count.count();
              } else {
                add.accept(id, it -> it.setHasEventsInSource(true).addChanged(number));
              }
              if (isByTags) {
                stageRow(id, number, tag, offset);
              }
            });
    ends.forEach(notes::noteCompleteTo);
    if (isByTags) {
      starts.putAll(ends);
    }
    warnings.addAll(notes.requireNoSharedTag(isWhole));
    CleanedTypes cleaned = new CleanedTypes(index.knowsTags() && notes.movesTypeByType());
    long beforeStates = listedIds;
    SharedTags ofStates = new SharedTags(types);
    index.listStates(
        (id, tag, timestamp) -> {
          ofStates.add(id, tag);
          cleaned.noteInSource(id);
          add.accept(
              id, it -> it.setHasStateInSource(true).setStateTag(tag).setStateTimestamp(timestamp));
        });
    warnings.addAll(ofStates.requireNone());
    TableReads tables = reads.tables();
    tables.scanStates(types, job, found -> add(listed, found));
    boolean hasStates = listedIds > beforeStates || (!index.knowsTags() && !source.ids().isEmpty());
    boolean listsSnapshots = false;
    if (isWhole && !isByTags && !tables.scanEvents(types, job, found -> add(listed, found))) {
      index.listEvents(
          (id, highest) ->
              add.accept(id, it -> it.setHasEventsInSource(true).setListedHighest(highest)));
    }
    if (isWhole) {
      listsSnapshots =
          tables.scanSnapshots(types, job, found -> add(listed, found))
              || index.listSnapshots(id -> add.accept(id, it -> it.setHasSnapshotInSource(true)));
      types.requireAllMet();
    }
    boolean isEmpty = isWhole && listedIds == 0;
    if (isEmpty) { // it may be the wrong database, so it deletes nothing
      warnings.add("the source lists no persistence id, so nothing was changed");
    }
    if (isWhole && !isEmpty && source.journal().isPresent()) {
      store.listEvents(id -> add.accept(id, it -> it.setHasEventsInDestination(true)));
    }
    if (hasStates && source.stateStore().isPresent()) {
      store.listStates(
          id -> {
            if (types.includes(id) && !cleaned.keeps(id)) {
              add.accept(id, it -> it.setHasStateInDestination(true));
            }
          });
      warnings.addAll(cleaned.warnings());
    } else if (!isEmpty && source.stateStore().isPresent() && hasStatesHere()) {
      warnings.add("the state store lists no state, so none was deleted here: check its settings");
    }
    return listsSnapshots;
  }

  private boolean hasStatesHere() {
    AtomicBoolean hasAny = new AtomicBoolean();
    store.listStates(id -> hasAny.compareAndSet(false, types.includes(id)));
    return hasAny.get();
  }

  private void add(StagedIds listed, StagedId.Builder found) {
    listedIds++;
    if (types.includes(found.getId()) && isFit(found.getId())) {
      types.meet(found.getId());
      listed.add(found);
    }
  }

  private boolean isFit(String id) {
    try {
      Names.require("persistence id", id);
      return true;
    } catch (IllegalArgumentException unfit) {
      refusals.add(id, Job.reasonOf(unfit));
      return false;
    }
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
        .setIsNew(isWhole && !found.getHasEventsInDestination())
        .build();
  }

  private void read(StagedId wanted) {
    long stored =
        wanted.getIsJournalRead() && !wanted.getIsNew()
            ? store.describe(wanted.getId()).getNewest()
            : 0;
    StagedId.Builder staged = reads.read(wanted, stored, isOrderedByTime);
    requireSnapshotKept(staged);
    long firstMissing = Math.max(stored, staged.getHistory().getDeletedTo()) + 1;
    long highest = staged.getHistory().getHighest();
    long scannedTo = isByTags ? wanted.getHighestBeforeScan() : highest;
    if (!isWhole
        && (firstMissing <= scannedTo || wanted.getChangedCount() > 0)
        && firstMissing <= highest
        && wanted.getChangedList().stream().allMatch(number -> number > firstMissing)) {
      needsWholeScan.set(true);
    }
    if (highest > Math.max(stored, scannedTo)) {
      needsSecondScan.set(true);
    }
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

  private void stageRow(String id, long number, String tag, Offset offset) {
    long order = offset instanceof Sequence it ? it.value() : TimeOffsets.ticksOf(offset);
    if (!refusals.has(id) && types.includes(id)) {
      staging
          .ids()
          .add(
              StagedId.newBuilder()
                  .setId(id)
                  .addRowNumbers(number)
                  .addRowOrders(Math.max(0, order))
                  .addRowTags(tag));
    }
  }
}
