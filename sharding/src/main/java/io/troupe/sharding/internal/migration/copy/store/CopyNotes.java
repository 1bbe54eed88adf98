package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.migration.copy.core.SharedTags;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.copy.CopiedChoice;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.copy.CopiedTag;
import io.troupe.sharding.internal.proto.copy.OtherOffset;
import io.troupe.sharding.internal.proto.copy.TagEnds;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.TimestampOffset;

/**
 * The store's notes of the copies from or to one journal: up to where its events are copied, and
 * where each of its tags ends. See {@link CopiedOffsets}. Not thread-safe.
 */
public final class CopyNotes {
  public static final int MAX_TAGS = 10_000;

  /** A choice of types whose notes were dropped is read whole by its next copy. */
  private static final int MAX_CHOICES = 16;

  private final StoreRecords store;
  private final String journal;
  private final StateRecord stored;
  private final CopiedJournal before;
  private final TypeFilter types;

  /** The progress of earlier copies of the same types. */
  private final CopiedChoice earlier;

  private final SharedTags shared;
  private final SliceEnds slices = new SliceEnds();
  private final Map<String, OtherOffset> completeTo = new HashMap<>();
  private final Map<String, Offset> ends = new HashMap<>();
  private boolean hasTooManyTags;
  private boolean forgetsProgress;

  public CopyNotes(StoreRecords store, String journal, TypeFilter types) {
    this.store = store;
    this.journal = journal;
    this.stored = Blocking.await(CopiedOffsets.read(store.shards()));
    this.before =
        CopiedOffsets.journalsIn(stored)
            .getJournalsOrDefault(journal, CopiedJournal.getDefaultInstance());
    this.types = types;
    this.shared = new SharedTags(types);
    this.earlier =
        types.isAll()
            ? CopiedChoice.newBuilder()
                .putAllCompleteTo(before.getCompleteToMap())
                .setHasUntaggedEvents(before.getHasUntaggedEvents())
                .build()
            : before.getChoicesOrDefault(types.key(), CopiedChoice.getDefaultInstance());
  }

  /** Returns whether this copy or an earlier one, from any source, has chosen types. */
  public boolean movesTypeByType() {
    return !types.isAll()
        || CopiedOffsets.journalsIn(stored).getJournalsMap().values().stream()
            .anyMatch(notes -> notes.getChoicesCount() > 0);
  }

  /** Returns why a scan of these feeds would not find all that is new. */
  public Optional<String> whyChangesAreUnknown(List<String> feeds) {
    if (feeds.isEmpty() || earlier.getHasUntaggedEvents()) {
      return Optional.of(
          "only a query by tag tells what is new, and some events have no named tag");
    }
    return earlier.getCompleteToMap().keySet().containsAll(feeds)
        ? Optional.empty()
        : Optional.of(
            "no earlier copy %sfrom this journal has ended without refusals"
                .formatted(types.isAll() ? "" : "of just these types "));
  }

  /** Returns a warning for each tag that earlier copies were not told. */
  public List<String> newTagsAmong(List<String> feeds) {
    return feeds.stream()
        .filter(tag -> !tag.isEmpty() && !earlier.containsCompleteTo(tag))
        .filter(tag -> earlier.getCompleteToCount() > 0 || earlier.getHasUntaggedEvents())
        .map(tag -> "events of earlier copies do not get the tag " + JsonLine.shown(tag))
        .toList();
  }

  public Offset completeTo(String feed) {
    return CopiedOffsets.decode(earlier.getCompleteToOrThrow(feed));
  }

  public void noteCompleteTo(String feed, Offset offset) {
    completeTo.put(feed, CopiedOffsets.encode(offset));
  }

  /**
   * Notes an event of any type, which is the latest of its tag so far. If its type is chosen, the
   * copy must not end without that event.
   */
  public void noteEvent(String id, long number, String tag, Offset offset) {
    shared.add(id, tag);
    if (!types.includes(id) || types.isSplit(tag)) {
      return;
    } else if (tag.isEmpty() && offset instanceof TimestampOffset time) {
      slices.add(id, number, time.timestamp());
    } else if (ends.size() == MAX_TAGS && !ends.containsKey(tag)) {
      hasTooManyTags = true;
    } else if (!tag.isEmpty()) {
      ends.put(tag, offset);
    }
  }

  /**
   * Refuses a copy into the store if another type has a tag of the chosen types, there or here.
   * Returns warnings.
   *
   * @param isWhole whether all events of the source were noted, and not only the new ones
   */
  public List<String> requireNoSharedTag(boolean isWhole) {
    if (types.isAll()) {
      return List.of();
    } else if (!isWhole) {
      shared.load(earlier);
    }
    for (String tag : ends.keySet()) {
      long checkedTo = before.getTagsOrDefault(tag, CopiedTag.getDefaultInstance()).getHere();
      store.listTagged(tag, checkedTo, id -> shared.add(id, tag));
    }
    return shared.requireNone();
  }

  /**
   * Notes an event that a projection by slices has not handled, although it has handled later ones.
   */
  public void noteSkipped(String projection, String id, long reachedMicros) {
    if (types.includes(id)) {
      slices.addSkipped(projection, id, reachedMicros);
    }
  }

  /** Returns the tags of the events that earlier copies have brought. */
  public Set<String> earlierTags() {
    return before.getTagsMap().keySet();
  }

  /** Makes the next copy read all ids, as old rows of the source are going to be changed. */
  public void forgetProgress() {
    forgetsProgress = true;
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
    copied.ifPresent(it -> noteProgress(now, it.refused().isEmpty(), hasUntaggedEvents));
    boolean hasNewEvents = copied.filter(it -> it.events() > 0).isPresent();
    if (hasNewEvents) {
      now.clearWritten();
    } else if (copied.isEmpty() && (!ends.isEmpty() || before.getTagsCount() > 0)) {
      TagEnds.Builder written =
          TagEnds.newBuilder().putAllEnds(types.isAll() ? Map.of() : endsIn(before));
      ends.forEach((tag, offset) -> written.putEnds(tag, CopiedOffsets.encode(offset)));
      now.setWritten(written);
    }
    long here = ends.isEmpty() && slices.isEmpty() ? 0 : store.passAll();
    ends.forEach(
        (tag, offset) -> noteEnd(now, tag, CopiedOffsets.encode(offset), here, hasNewEvents));
    List<String> warnings = new ArrayList<>();
    copied.ifPresent(it -> warnings.addAll(slices.save(now, here, hasNewEvents)));
    copied.ifPresent(
        it -> warnings.addAll(slices.saveSkipped(now, type -> types.includes(type + "|"))));
    if (!now.build().equals(before)) {
      write(
          CopiedOffsets.journalsIn(stored).toBuilder().putJournals(journal, now.build()).build(),
          run);
    }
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

  private void noteProgress(
      CopiedJournal.Builder now, boolean isComplete, boolean hasUntaggedEvents) {
    CopiedChoice.Builder choice =
        earlier.toBuilder()
            .setHasUntaggedEvents(earlier.getHasUntaggedEvents() || hasUntaggedEvents)
            .putAllCompleteTo(isComplete ? completeTo : Map.of());
    if (forgetsProgress) {
      choice.clearCompleteTo();
    }
    if (types.isAll()) {
      now.setHasUntaggedEvents(choice.getHasUntaggedEvents())
          .clearCompleteTo()
          .putAllCompleteTo(choice.getCompleteToMap());
      return;
    }
    if (now.getChoicesCount() >= MAX_CHOICES && !now.containsChoices(types.key())) {
      now.clearChoices();
    }
    shared.save(choice);
    now.putChoices(types.key(), choice.build());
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
