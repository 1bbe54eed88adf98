package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.internal.settings.Heap;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangedTopics;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.StateRecord;

/**
 * The {@link Topics} of a shard's last writes, in memory, so that only the live queries that have
 * something to read are woken. It records from the first question on, and stops when nobody has
 * asked for as long as its buffer lasts. Not thread-safe.
 */
public final class RecentChanges {
  /** For all shards of a node together, as long as each gets the least. An entry takes 12 bytes. */
  private static final int ENTRIES_OF_NODE = 1 << 19;

  private static final int MIN_ENTRIES = 1 << 10;

  /** The number of topics that fit into a reply. */
  private static final int MAX_ENTRIES = 1 << 14;

  private final Counters counters;
  private final int capacity;
  private long[] offsets = {};
  private int[] topics = {};
  private long added;
  private long addedAtLastQuestion;

  /** The buffer has all changes after this offset. */
  private long completeAfter;

  /**
   * @param shards how many there are in all
   */
  public RecentChanges(Counters counters, int shards, Heap heap) {
    this.counters = counters;
    this.capacity =
        Math.max(MIN_ENTRIES, Math.min(heap.budget(ENTRIES_OF_NODE) / shards, MAX_ENTRIES));
  }

  /** Notes that events were written, and that the shard has passed {@code offset} with them. */
  void add(long offset, Append append, boolean isNewId) {
    if (isRecording()) {
      String id = append.getPersistenceId();
      add(offset, Topics.ofId(id));
      add(offset, Topics.ofSlice(false, id));
      if (isNewId) {
        add(offset, Topics.NEW_ID);
      }
      for (Event event : append.getEventsList()) {
        event.getTagsList().forEach(tag -> add(offset, Topics.ofTag(false, tag)));
      }
    }
  }

  /** Notes that there is a new persistence id, which has no event. */
  void addId(long offset) {
    if (isRecording()) {
      add(offset, Topics.NEW_ID);
    }
  }

  /** Notes that a durable state was changed. */
  void add(String persistenceId, StateRecord state) {
    if (isRecording()) {
      add(state.getOffset(), Topics.ofSlice(true, persistenceId));
      add(state.getOffset(), Topics.ofTag(true, state.getTag()));
    }
  }

  private void add(long offset, int topic) {
    if (added - addedAtLastQuestion >= capacity) {
      stop();
    }
    if (isRecording()) {
      int slot = (int) (added++ % capacity);
      completeAfter = Math.max(completeAfter, offsets[slot]);
      offsets[slot] = offset;
      topics[slot] = topic;
    }
  }

  private boolean isRecording() {
    return offsets.length > 0;
  }

  /** Forgets everything, as is needed when the state is replaced. */
  public void stop() {
    offsets = new long[0];
    topics = new int[0];
  }

  /** Returns the topics of the changes after an offset, as far as they are known. */
  public ChangedTopics after(long offset) {
    if (!isRecording()) {
      offsets = new long[capacity];
      topics = new int[capacity];
      added = 0;
      completeAfter = counters.passed();
    }
    addedAtLastQuestion = added;
    ChangedTopics.Builder changes =
        ChangedTopics.newBuilder()
            .setAfter(Math.max(offset, completeAfter))
            .setTo(counters.passed());
    for (long entry = added - 1; entry >= Math.max(0, added - capacity); entry--) {
      int slot = (int) (entry % capacity);
      if (offsets[slot] <= offset) {
        break;
      }
      changes.addTopics(topics[slot]);
    }
    return changes.build();
  }
}
