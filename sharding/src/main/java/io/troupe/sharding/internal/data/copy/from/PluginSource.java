package io.troupe.sharding.internal.data.copy.from;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.data.copy.core.Counter;
import io.troupe.sharding.internal.data.copy.core.OrderedTasks;
import io.troupe.sharding.internal.data.copy.core.Refusals;
import io.troupe.sharding.internal.data.copy.core.StagedIds;
import io.troupe.sharding.internal.data.copy.core.Staging;
import io.troupe.sharding.internal.data.copy.store.CopyNotes;
import io.troupe.sharding.internal.data.copy.store.StoreRecords;
import io.troupe.sharding.internal.data.source.SourceIndex;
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
import java.util.function.UnaryOperator;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;

/**
 * Stages what other plugins hold, in three steps. It lists the ids, and notes up to which offsets
 * the source's events are there already. It reads each id. It then scans the events for their tags
 * and their order: that comes last, so that it finds each event that was read.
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
  private final List<String> warnings = new ArrayList<>();

  /** Whether an id lacks events that the scan of what is new would not find. */
  private final AtomicBoolean needsWholeScan = new AtomicBoolean();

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
    starts.forEach(
        (feed, start) -> scanTags(feed, needsWholeScan.get() ? Offset.noOffset() : start, scanned));
    warnings.addAll(index.warnings());
    return warnings;
  }

  /** Returns whether the ids with snapshots are among the listed ones. */
  private boolean list(StagedIds listed, Map<String, Offset> starts) {
    Counter count = new Counter(job::report, "listing ids", 0);
    BiConsumer<String, UnaryOperator<StagedId.Builder>> add =
        (id, mark) -> {
          count.count();
          if (isFit(id)) {
            listed.add(mark.apply(StagedId.newBuilder().setId(id)));
          }
        };
    for (String id : source.ids()) {
      add.accept(id, it -> it.setHasEventsInSource(true).setHasSnapshotInSource(true));
      add.accept(id, it -> it.setHasStateInSource(true));
    }
    starts.forEach(
        (feed, start) ->
            notes.noteCompleteTo(
                feed,
                index.scan(
                    feed,
                    start,
                    (id, number, tag, offset) -> {
                      notes.noteEvent(tag, offset);
                      isOrderedByTime = !(offset instanceof Sequence);
                      if (isWhole && feed.equals(SourceIndex.ALL_EVENTS)) {
                        count.count();
                      } else {
                        add.accept(id, it -> it.setHasEventsInSource(true).addChanged(number));
                      }
                    })));
    long beforeStates = listedIds;
    index.listStates(
        (id, tag, timestamp) ->
            add.accept(
                id,
                it -> it.setHasStateInSource(true).setStateTag(tag).setStateTimestamp(timestamp)));
    boolean hasStates = listedIds > beforeStates || !source.ids().isEmpty();
    boolean listsSnapshots = false;
    if (isWhole) {
      index.listEvents(
          (id, highest) ->
              add.accept(id, it -> it.setHasEventsInSource(true).setListedHighest(highest)));
      listsSnapshots =
          index.listSnapshots(id -> add.accept(id, it -> it.setHasSnapshotInSource(true)));
    }
    boolean isEmpty = isWhole && listedIds == 0;
    if (isEmpty) { // it may be the wrong database, so it deletes nothing
      warnings.add("the source lists no persistence id, so nothing was changed");
    }
    if (isWhole && !isEmpty && source.journal().isPresent()) {
      store.listEvents(id -> add.accept(id, it -> it.setHasEventsInDestination(true)));
    }
    if (hasStates && source.stateStore().isPresent()) {
      store.listStates(id -> add.accept(id, it -> it.setHasStateInDestination(true)));
    } else if (!isEmpty && source.stateStore().isPresent() && hasStatesHere()) {
      warnings.add("the state store lists no state, so none was deleted here: check its settings");
    }
    return listsSnapshots;
  }

  private boolean hasStatesHere() {
    AtomicBoolean hasAny = new AtomicBoolean();
    store.listStates(id -> hasAny.set(true));
    return hasAny.get();
  }

  private boolean isFit(String id) {
    listedIds++;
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
    long firstMissing = Math.max(stored, staged.getHistory().getDeletedTo()) + 1;
    if (!isWhole
        && firstMissing <= staged.getHistory().getHighest()
        && wanted.getChangedList().stream().allMatch(number -> number > firstMissing)) {
      needsWholeScan.set(true);
    }
    staging.ids().add(staged.clearChanged());
  }

  private void scanTags(String feed, Offset after, Counter scanned) {
    index.scan(
        feed,
        after,
        (id, number, tag, offset) -> {
          scanned.count();
          if (!refusals.has(id)) {
            staging
                .ids()
                .add(
                    StagedId.newBuilder()
                        .setId(id)
                        .addRowNumbers(number)
                        .addRowOrders(offset instanceof Sequence it ? Math.max(0, it.value()) : 0)
                        .addRowTags(tag));
          }
        });
  }
}
