package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.core.TagSpellings;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.migration.source.TimeOffsets;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;

/**
 * The {@linkplain SourceIndex#feeds feeds} of a journal in one copy. It knows where their scans
 * begin, and stages the tags and the order of their events.
 */
final class FeedScans {
  private final SourceIndex index;
  private final CopyNotes notes;
  private final Staging staging;
  private final Refusals refusals;
  private final TypeFilter types;
  private final TagSpellings tags;
  private final boolean isWhole;

  /** For each feed, where the next scan begins. */
  private final Map<String, Offset> starts = new HashMap<>();

  private final AtomicBoolean hasReadOlder = new AtomicBoolean();
  private boolean isOrderedByTime = true;

  /**
   * @param isWhole whether all ids are copied, and not only those that have changed
   */
  FeedScans(
      List<String> names,
      boolean isWhole,
      SourceIndex index,
      CopyNotes notes,
      Staging staging,
      Refusals refusals,
      TypeFilter types,
      TagSpellings tags) {
    this.isWhole = isWhole;
    this.index = index;
    this.notes = notes;
    this.staging = staging;
    this.refusals = refusals;
    this.types = types;
    this.tags = tags;
    names.forEach(feed -> starts.put(feed, isWhole ? Offset.noOffset() : notes.completeTo(feed)));
  }

  boolean isWhole() {
    return isWhole;
  }

  /** Returns whether the offsets that the first scan has found are times. */
  boolean isOrderedByTime() {
    return isOrderedByTime;
  }

  /** Returns whether an id lacks events that a scan of what is new would not find. */
  boolean hasReadOlder() {
    return hasReadOlder.get();
  }

  /** Scans the feeds, and lists the changed ids unless all ids are copied. It stages nothing. */
  void scanForChanges(Listing.Marks marks) {
    scanAndNote((id, number, tag, offset) -> {
      if (isWhole) {
        marks.count();
      } else {
        markChanged(marks, id, number);
      }
    });
  }

  /** Scans the feeds, lists their ids and stages their rows. The next scan goes on from there. */
  void scanAndStageRows(Listing.Marks marks) {
    starts.putAll(
        scanAndNote((id, number, tag, offset) -> {
          markChanged(marks, id, number);
          stageRow(id, number, tag, offset);
        }));
  }

  private static void markChanged(Listing.Marks marks, String id, long number) {
    marks.add(id, it -> it.setHasEventsInSource(true).addChanged(number));
  }

  private Map<String, Offset> scanAndNote(SourceIndex.EventListener each) {
    Map<String, Offset> ends =
        index.scanAll(
            starts,
            (id, number, tag, offset) -> {
              notes.noteEvent(id, number, tag, offset);
              tags.add(tag, types.includes(id));
              isOrderedByTime = !(offset instanceof Sequence);
              each.found(id, number, tag, offset);
            });
    ends.forEach(notes::noteCompleteTo);
    return ends;
  }

  /**
   * Notes whether an event was read that lies before the first scan. Thread-safe.
   *
   * @param stored the id's highest number in the destination
   * @param scannedTo the id's highest number that the first scan may have seen
   */
  void noteRead(StagedId wanted, long stored, StagedId.Builder read, long scannedTo) {
    long firstMissing = Math.max(stored, read.getHistory().getDeletedTo()) + 1;
    if (!isWhole
        && (firstMissing <= scannedTo || wanted.getChangedCount() > 0)
        && firstMissing <= read.getHistory().getHighest()
        && wanted.getChangedList().stream().allMatch(number -> number > firstMissing)) {
      hasReadOlder.set(true);
    }
  }

  /** Scans again, and stages the rows: those of all events, if {@link #hasReadOlder}. */
  void stageRows(Counter scanned) {
    if (hasReadOlder()) {
      starts.replaceAll((feed, start) -> Offset.noOffset());
    }
    index.scanAll(
        starts,
        (id, number, tag, offset) -> {
          scanned.count();
          stageRow(id, number, tag, offset);
        });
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
