package io.troupe.sharding.internal.mover.copy.from;

import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.mover.copy.core.Counter;
import io.troupe.sharding.internal.mover.copy.core.TypeFilter;
import io.troupe.sharding.internal.proto.export.StagedId;

/**
 * A journal whose tables give the stored bytes. They have the tags and the order beside the events,
 * so no second scan is needed.
 */
record TableSource(FeedScans feeds, TableReads tables, TypeFilter types, Job job)
    implements JournalSource {

  @Override
  public void scan(Listing.Marks marks) {
    feeds.scanForChanges(marks);
  }

  @Override
  public void listRemainingIds(Listing listing, Listing.Marks marks) {
    tables.scanEvents(types, job, listing::add);
  }

  @Override
  public void noteRead(StagedId wanted, long stored, StagedId.Builder read) {}

  @Override
  public void stageRows(Counter scanned) {}
}
