package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.migration.copy.core.SharedTags;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.tables.OffsetTable;
import io.troupe.sharding.internal.migration.tables.SliceOffsetTable;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.copy.CopiedChoice;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.copy.CopiedTag;
import io.troupe.sharding.internal.proto.copy.OtherOffset;
import io.troupe.sharding.internal.proto.copy.TagEnds;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimestampOffset;

/**
 * The store's notes of the copies from or to one journal: where each of its tags ends. See {@link
 * CopiedOffsets}. Not thread-safe.
 */
public final class CopyNotes {
  public static final int MAX_TAGS = 10_000;

  private final StoreRecords store;
  private final String journal;
  private final StateRecord stored;
  private final CopiedJournal before;
  private final TypeFilter types;

  private final SharedTags shared;
  private final SliceEnds slices = new SliceEnds();
  private final Map<String, Offset> ends = new HashMap<>();
  private boolean hasTooManyTags;
  private boolean startsOver;

  public CopyNotes(StoreRecords store, String journal, TypeFilter types) {
    this.store = store;
    this.journal = journal;
    this.stored = Blocking.await(CopiedOffsets.read(store.shards()));
    this.before =
        CopiedOffsets.journalsIn(stored)
            .getJournalsOrDefault(journal, CopiedJournal.getDefaultInstance());
    this.types = types;
    this.shared = new SharedTags(types);
  }

  /** Returns whether this copy or an earlier one, from any source, has chosen types. */
  public boolean movesTypeByType() {
    return !types.isAll()
        || CopiedOffsets.journalsIn(stored).getJournalsMap().values().stream()
            .anyMatch(notes -> notes.getChoicesCount() > 0);
  }

  /** Notes an event of any type. Events whose offsets are no numbers must come in their order. */
  public void noteEvent(String id, long number, String tag, Offset offset) {
    shared.add(id, tag);
    if (!types.includes(id) || types.isSplit(tag)) {
      return;
    } else if (tag.isEmpty() && offset instanceof TimestampOffset time) {
      slices.add(id, number, time.timestamp());
    } else if (ends.size() == MAX_TAGS && !ends.containsKey(tag)) {
      hasTooManyTags = true;
    } else if (!tag.isEmpty()) {
      ends.merge(
          tag,
          offset,
          (old, next) ->
              old instanceof Sequence a && next instanceof Sequence b && a.value() > b.value()
                  ? old
                  : next);
    }
  }

  /**
   * Refuses a copy if another type has a tag of the chosen types, there or here. Returns warnings.
   */
  public List<String> requireNoSharedTag() {
    for (String tag : types.isAll() ? Set.<String>of() : ends.keySet()) {
      long checkedTo = before.getTagsOrDefault(tag, CopiedTag.getDefaultInstance()).getHere();
      store.anyEvent(
          StoreRecords.tagged(tag),
          checkedTo,
          Long.MAX_VALUE,
          event -> {
            shared.add(event.getPersistenceId(), tag);
            return false;
          });
    }
    return shared.requireNone();
  }

  /**
   * Notes the events that projections by slices have not handled, although they have later ones.
   */
  public void noteSkipped(SliceOffsetTable offsets) {
    for (OffsetTable.Worker worker : offsets.workers()) {
      for (Slices feed : SliceOffsetTable.feedsOf(worker, offsets.typesOf(worker.projection()))) {
        offsets.listUnhandled(
            worker.projection(),
            feed,
            MAX_TAGS,
            (id, isSkipped, reached) -> {
              if (isSkipped && types.includes(id)) {
                slices.addSkipped(worker.projection(), id, reached);
              }
            });
      }
    }
  }

  /** Returns the tags of the events that earlier copies have brought. */
  public Set<String> earlierTags() {
    return startsOver ? Set.of() : before.getTagsMap().keySet();
  }

  /** Has {@link #save} drop what earlier copies have noted. */
  public void startOver() {
    startsOver = true;
  }

  /**
   * Has all ends mean the present end of the store, and returns that.
   *
   * @param reached the offsets of some tags after which a query gets nothing more from the journal
   */
  public long endAllNow(Map<String, Long> reached, NodeRun run) {
    long here = store.passAll();
    CopiedJournal.Builder now = before.toBuilder();
    before
        .getTagsMap()
        .forEach((tag, end) -> {
          OtherOffset there =
              reached.containsKey(tag)
                  ? CopiedOffsets.encode(Offset.sequence(reached.get(tag)))
                  : end.getThere();
          now.putTags(tag, CopiedTag.newBuilder().setThere(there).setHere(here).build());
        });
    before
        .getSlicesMap()
        .forEach((type, end) -> now.putSlices(type, end.toBuilder().setHere(here).build()));
    write(now.build(), run);
    return here;
  }

  public void forgetEvents() {
    ends.clear();
  }

  /**
   * Stores the notes of a copy that has ended, and returns its warnings.
   *
   * @param copied the result of a copy into the store; empty for a copy out of it
   */
  public List<String> save(Optional<Copied> copied, NodeRun run) {
    CopiedJournal.Builder now = startsOver ? CopiedJournal.newBuilder() : before.toBuilder();
    if (copied.isPresent() && !types.isAll() && now.getChoicesCount() == 0) {
      now.putChoices(types.key(), CopiedChoice.getDefaultInstance());
    }
    boolean hasNewEvents = copied.filter(it -> it.events() > 0).isPresent();
    if (hasNewEvents) {
      now.clearWritten();
    } else if (copied.isEmpty() && (!ends.isEmpty() || before.getTagsCount() > 0)) {
      TagEnds.Builder written =
          TagEnds.newBuilder().putAllEnds(types.isAll() ? Map.of() : endsIn(before));
      ends.forEach((tag, offset) -> written.putEnds(tag, CopiedOffsets.encode(offset)));
      now.setWritten(written);
    }
    long here = store.isMirror() || (ends.isEmpty() && slices.isEmpty()) ? 0 : store.passAll();
    ends.forEach(
        (tag, offset) -> noteEnd(now, tag, CopiedOffsets.encode(offset), here, hasNewEvents));
    List<String> warnings = new ArrayList<>();
    copied.ifPresent(it -> warnings.addAll(slices.save(now, here, hasNewEvents)));
    copied.ifPresent(
        it -> warnings.addAll(slices.saveSkipped(now, type -> types.includes(type + "|"))));
    write(now.build(), run);
    if (hasTooManyTags) {
      warnings.add(
          "the offsets of only %d tags are kept: projections of the others begin again"
              .formatted(MAX_TAGS));
    }
    return warnings;
  }

  /** Returns the offset of each tag's last event in a journal, at the end of its last copy. */
  public static Map<String, OtherOffset> endsIn(CopiedJournal notes) {
    return notes.hasWritten()
        ? notes.getWritten().getEndsMap()
        : notes.getTagsMap().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, tag -> tag.getValue().getThere()));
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

  private void write(CopiedJournal now, NodeRun run) {
    if (now.equals(before)) {
      return;
    }
    CopiedJournals all =
        CopiedOffsets.journalsIn(stored).toBuilder().putJournals(journal, now).build();
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(CopiedOffsets.ID)
            .setRevision(stored.getRevision() + 1)
            .setChange(run.newRequest())
            .setTimestamp(run.currentMillis())
            .setState(StoreRecords.ownBytes(all.toByteString()));
    store.changeOwn(change);
  }
}
