package io.troupe.sharding.internal.data.copy.store;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.admin.job.Blocking;
import io.troupe.sharding.internal.common.NodeRun;
import io.troupe.sharding.internal.data.export.JsonLine;
import io.troupe.sharding.internal.plugins.journal.OwnStates;
import io.troupe.sharding.internal.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.copy.CopiedTag;
import io.troupe.sharding.internal.proto.copy.OtherOffset;
import io.troupe.sharding.internal.proto.copy.TagEnds;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.persistence.query.Offset;

/**
 * The store's notes of the copies from or to one journal: up to where its events are copied, and
 * where each of its tags ends. See {@link CopiedOffsets}. Not thread-safe.
 */
public final class CopyNotes {
  public static final int MAX_TAGS = 10_000;

  private final StoreRecords store;
  private final String journal;
  private final StateRecord stored;
  private final CopiedJournal before;
  private final Map<String, OtherOffset> completeTo = new HashMap<>();
  private final Map<String, Offset> ends = new HashMap<>();
  private boolean hasTooManyTags;

  public CopyNotes(StoreRecords store, String journal) {
    this.store = store;
    this.journal = journal;
    this.stored = Blocking.await(CopiedOffsets.read(store.shards()));
    this.before =
        CopiedOffsets.journalsIn(stored)
            .getJournalsOrDefault(journal, CopiedJournal.getDefaultInstance());
  }

  /** Returns why a scan of these feeds would not find all that is new. */
  public Optional<String> whyChangesAreUnknown(List<String> feeds) {
    if (feeds.isEmpty() || before.getHasUntaggedEvents()) {
      return Optional.of(
          "only a query by tag tells what is new, and some events have no named tag");
    }
    return before.getCompleteToMap().keySet().containsAll(feeds)
        ? Optional.empty()
        : Optional.of("no earlier copy from this journal has ended without refusals");
  }

  /** Returns a warning for each tag that earlier copies were not told. */
  public List<String> newTagsAmong(List<String> feeds) {
    return feeds.stream()
        .filter(tag -> !tag.isEmpty() && !before.containsCompleteTo(tag))
        .filter(tag -> before.getCompleteToCount() > 0 || before.getHasUntaggedEvents())
        .map(tag -> "events of earlier copies do not get the tag " + JsonLine.shown(tag))
        .toList();
  }

  public Offset completeTo(String feed) {
    return CopiedOffsets.decode(before.getCompleteToOrThrow(feed));
  }

  public void noteCompleteTo(String feed, Offset offset) {
    completeTo.put(feed, CopiedOffsets.encode(offset));
  }

  /** Notes the latest event of a tag so far. The copy must not end without that event. */
  public void noteEvent(String tag, Offset offset) {
    if (ends.size() == MAX_TAGS && !ends.containsKey(tag)) {
      hasTooManyTags = true;
    } else if (!tag.isEmpty()) {
      ends.put(tag, offset);
    }
  }

  public void forgetEvents() {
    ends.clear();
  }

  /**
   * Stores the notes of a copy that has ended, and returns its warnings.
   *
   * @param copied the result of a copy into the store; empty for a copy out of it
   */
  public List<String> save(Optional<Copied> copied, boolean hasUntaggedEvents, NodeRun run) {
    CopiedJournal.Builder now = before.toBuilder();
    now.setHasUntaggedEvents(before.getHasUntaggedEvents() || hasUntaggedEvents);
    if (copied.filter(it -> it.refused().isEmpty()).isPresent()) {
      now.putAllCompleteTo(completeTo);
    }
    boolean hasNewEvents = copied.filter(it -> it.events() > 0).isPresent();
    if (hasNewEvents) {
      now.clearWritten();
    } else if (copied.isEmpty() && (!ends.isEmpty() || before.getTagsCount() > 0)) {
      TagEnds.Builder written = TagEnds.newBuilder();
      ends.forEach((tag, offset) -> written.putEnds(tag, CopiedOffsets.encode(offset)));
      now.setWritten(written);
    }
    long here = ends.isEmpty() ? 0 : store.passAll();
    ends.forEach(
        (tag, offset) -> noteEnd(now, tag, CopiedOffsets.encode(offset), here, hasNewEvents));
    if (!now.build().equals(before)) {
      write(
          CopiedOffsets.journalsIn(stored).toBuilder().putJournals(journal, now.build()).build(),
          run);
    }
    return hasTooManyTags
        ? List.of(
            "the offsets of only %d tags are kept: projections of the others begin again"
                .formatted(MAX_TAGS))
        : List.of();
  }

  /**
   * A copy that brings nothing new leaves the offset here as it is, because entities may have
   * written after it. An end that has not moved may still have got events, of an id that was
   * refused before. After a copy to the journal, an earlier end may be that of new tables.
   */
  private void noteEnd(
      CopiedJournal.Builder now, String tag, OtherOffset there, long here, boolean hasNewEvents) {
    if (!now.containsTags(tag) && now.getTagsCount() >= MAX_TAGS) {
      hasTooManyTags = true;
    } else if (!now.containsTags(tag)
        || (hasNewEvents && before.hasWritten())
        || isLater(there, now.getTagsOrThrow(tag).getThere())) {
      now.putTags(tag, CopiedTag.newBuilder().setThere(there).setHere(here).build());
    } else if (hasNewEvents) {
      now.putTags(tag, now.getTagsOrThrow(tag).toBuilder().setHere(here).build());
    }
  }

  /** The end of a tag falls back when its last event is deleted. */
  private static boolean isLater(OtherOffset one, OtherOffset other) {
    return one.hasSequence() ? one.getSequence() > other.getSequence() : !one.equals(other);
  }

  private void write(CopiedJournals all, NodeRun run) {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(CopiedOffsets.ID)
            .setRevision(stored.getRevision() + 1)
            .setChange(run.newRequest())
            .setTimestamp(run.currentMillis())
            .setState(
                Serialized.newBuilder()
                    .setSerializerId(OwnStates.BYTES_SERIALIZER)
                    .setPayload(all.toByteString()));
    if (store
        .tryWrite(CopiedOffsets.ID, Command.newBuilder().setChangeState(change))
        .hasRefused()) {
      throw new IllegalStateException("another node has run a copy at the same time");
    }
  }
}
