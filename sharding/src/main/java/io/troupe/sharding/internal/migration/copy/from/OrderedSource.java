package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.proto.export.StagedId;

/**
 * A journal that is read through its plugin, and has one feed with all events, or no feed. The feed
 * is scanned again after the ids were read, as only then does it have each event that was read.
 */
record OrderedSource(FeedScans feeds, SourceIndex index) implements JournalSource {

  @Override
  public void scan(Listing.Marks marks) {
    feeds.scanForChanges(marks);
  }

  @Override
  public void listRemainingIds(Listing listing, Listing.Marks marks) {
    index.listEvents((id, highest) ->
        marks.add(id, it -> it.setHasEventsInSource(true).setListedHighest(highest)));
  }

  @Override
  public void noteRead(StagedId wanted, long stored, StagedId.Builder read) {
    feeds.noteRead(wanted, stored, read, read.getHistory().getHighest());
  }

  @Override
  public void stageRows(Counter scanned) {
    feeds.stageRows(scanned);
  }
}
