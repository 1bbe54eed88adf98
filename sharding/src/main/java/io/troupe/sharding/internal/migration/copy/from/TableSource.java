package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.tables.NameColumn;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.util.Optional;

/**
 * A journal whose tables give the stored bytes. They have the tags and the order beside the events,
 * so no second scan is needed.
 *
 * @param ids present if the table takes different ids for one, so that a scan would mix their rows
 */
record TableSource(
    FeedScans feeds, TableReads tables, Optional<NameColumn> ids, TypeFilter types, Job job)
    implements JournalSource {

  @Override
  public void scan(Listing.Marks marks) {
    feeds.scanForChanges(marks);
  }

  @Override
  public void listRemainingIds(Listing listing, Listing.Marks marks) {
    ids.ifPresentOrElse(
        column -> column.list(id -> marks.add(id, it -> it.setHasEventsInSource(true))),
        () -> tables.scanEvents(types, job, listing::add));
  }

  @Override
  public void noteRead(StagedId wanted, long stored, StagedId.Builder read) {}

  @Override
  public void stageRows(Counter scanned) {}
}
