package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.StagedIds;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A journal that is read through its plugin, and scanned by queries for tags. These do not give the
 * events without a tag. So before the scan, each id is asked for its highest number. That number
 * tells which ids have changed, and which events the scan saw.
 */
final class TaggedSource implements JournalSource {
  private final CopySource source;
  private final SourceIndex index;
  private final FeedScans feeds;
  private final EntityReads reads;
  private final StoreRecords store;
  private final Refusals refusals;
  private final Job job;

  /** Whether an event was read that may be newer than the first scan. */
  private final AtomicBoolean hasReadNewer = new AtomicBoolean();

  TaggedSource(
      CopySource source,
      SourceIndex index,
      FeedScans feeds,
      EntityReads reads,
      StoreRecords store,
      Refusals refusals,
      Job job) {
    this.source = source;
    this.index = index;
    this.feeds = feeds;
    this.reads = reads;
    this.store = store;
    this.refusals = refusals;
    this.job = job;
  }

  /** Lists the ids with their highest numbers: all ids, or those whose numbers have changed. */
  @Override
  public void listBeforeScan(Listing listing, OrderedTasks tasks) throws IOException {
    try (StagedIds all = listing.newCandidates()) {
      Consumer<String> add =
          id -> listing.addTo(all, StagedId.newBuilder().setId(id).setHasEventsInSource(true));
      source.ids().forEach(add);
      index.listEvents((id, highest) -> add.accept(id));
      if (listing.offered() > 0) {
        store.listEvents(id -> listing.addTo(all, StagedId.newBuilder().setId(id)));
      }
      Counter done = new Counter(job::report, "reading sequence numbers", 0);
      all.drain(found -> {
        tasks.add(
            List.of(),
            0,
            () ->
                refusals.unlessRefused(
                    found.getId(), () -> listHighestNumber(found, listing.ids())));
        done.count();
      });
      tasks.awaitAll();
    }
  }

  private void listHighestNumber(StagedId.Builder found, StagedIds listed) {
    long highest = reads.highest(found.getId());
    if (feeds.isWhole()) {
      listed.add(found.setHighestBeforeScan(highest));
    } else if (highest > store.describe(found.getId()).getNewest()) {
      listed.add(found.setHighestBeforeScan(highest).setHasEventsInSource(true));
    }
  }

  @Override
  public void scan(Listing.Marks marks) {
    feeds.scanAndStageRows(marks);
  }

  /** All ids were listed before the scan. */
  @Override
  public void listRemainingIds(Listing listing, Listing.Marks marks) {}

  @Override
  public void noteRead(StagedId wanted, long stored, StagedId.Builder read) {
    long scannedTo = wanted.getHighestBeforeScan();
    feeds.noteRead(wanted, stored, read, scannedTo);
    if (read.getHistory().getHighest() > Math.max(stored, scannedTo)) {
      hasReadNewer.set(true);
    }
  }

  @Override
  public void stageRows(Counter scanned) {
    if (hasReadNewer.get() || feeds.hasReadOlder()) {
      feeds.stageRows(scanned);
    }
  }
}
