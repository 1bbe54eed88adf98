package io.troupe.sharding.internal.data.copy;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.data.export.Scope;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.export.StagedRecord;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Writes staged records to a destination. It keeps no notes of its own: the highest sequence number
 * that the destination has says where an id goes on, provided that the event under it is the same.
 * Events with a common id or tag are written one after the other, in the order of their offsets.
 */
final class Copy {
  private static final int EVENTS_IN_WRITE = 100;
  private static final int BYTES_IN_WRITE = 64 << 10;
  private static final int CACHED_IDS = 20_000;

  /** A key that differs from an id with the same text. */
  private record Tag(String name) {}

  private final Destination destination;
  private final Refusals refusals;
  private final OrderedTasks tasks;
  private final LongAdder events = new LongAdder();
  private final LongAdder snapshots = new LongAdder();
  private final LongAdder states = new LongAdder();
  private long ids;

  /** The highest numbers in the destination, of the ids that were written last. */
  private final Map<String, Long> highest =
      Collections.synchronizedMap(
          new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
              return size() > CACHED_IDS;
            }
          });

  /** Events of one id that follow each other, and are not yet given to a task. */
  private final List<History> batch = new ArrayList<>();

  private long batchBytes;

  /** The ids that have a history, among those with the hash of the last record. */
  private final Set<String> withHistory = new HashSet<>();

  private long lastHash;

  private Copy(Destination destination, Refusals refusals, OrderedTasks tasks) {
    this.destination = destination;
    this.refusals = refusals;
    this.tasks = tasks;
  }

  static Copied run(
      Staging staging, Destination destination, Refusals refusals, Consumer<Progress> progress)
      throws IOException {
    staging.flush();
    try (OrderedTasks tasks = new OrderedTasks()) {
      return new Copy(destination, refusals, tasks).copy(staging, progress);
    }
  }

  private Copied copy(Staging staging, Consumer<Progress> progress) throws IOException {
    Counter written = new Counter(progress, "writing events", staging.eventCount());
    staging.drainEvents(
        event -> {
          addEvent(event);
          written.count();
        });
    endBatch();
    tasks.awaitAll();
    Counter checked =
        new Counter(progress, "comparing, and writing snapshots and states", staging.otherCount());
    staging.drainOthers(
        (other, hash) -> {
          addOther(other, hash);
          checked.count();
        });
    tasks.awaitAll();
    return new Copied(ids, events.sum(), snapshots.sum(), states.sum(), refusals.all());
  }

  private void addEvent(History event) {
    if (!batch.isEmpty()
        && (batch.size() == EVENTS_IN_WRITE
            || batchBytes + event.getSerializedSize() > BYTES_IN_WRITE
            || !follows(event, batch.get(batch.size() - 1)))) {
      endBatch();
    }
    batch.add(event);
    batchBytes += event.getSerializedSize();
  }

  /** Journals expect the numbers in one atomic write to have no gap. */
  private static boolean follows(History event, History before) {
    return event.getPersistenceId().equals(before.getPersistenceId())
        && numberOf(event.getEvents(0)) == numberOf(before.getEvents(0)) + 1;
  }

  private void endBatch() {
    if (batch.isEmpty()) {
      return;
    }
    History history = batch.get(0);
    String id = history.getPersistenceId();
    List<EventRecord> records = batch.stream().map(one -> one.getEvents(0)).toList();
    Set<Object> keys = new HashSet<>(Set.of(id));
    records.forEach(
        record -> record.getEvent().getTagsList().forEach(tag -> keys.add(new Tag(tag))));
    tasks.add(keys, batchBytes, () -> refusals.unlessRefused(id, () -> write(history, records)));
    batch.clear();
    batchBytes = 0;
  }

  private void write(History history, List<EventRecord> records) {
    String id = history.getPersistenceId();
    Long cached = highest.get(id);
    long stored = cached == null ? destination.highest(id) : cached;
    if (cached == null && stored > 0 && stored < history.getHighest()) {
      destination.requireContinuable(id);
    }
    List<EventRecord> missing = new ArrayList<>();
    for (EventRecord record : records) {
      long number = numberOf(record);
      if (number > stored) {
        missing.add(record);
      } else if (number == Math.min(stored, history.getHighest()) && !destination.has(id, record)) {
        throw new RefusedIdException(
            "the destination has other events: its event " + number + " differs, or is deleted");
      }
    }
    if (!missing.isEmpty()) {
      append(history, stored, missing);
      stored = numberOf(missing.get(missing.size() - 1));
    }
    highest.put(id, stored);
  }

  private void append(History history, long stored, List<EventRecord> missing) {
    long after = missing.get(0).getPrevious();
    if (after != Math.max(stored, history.getDeletedTo())) {
      throw new RefusedIdException(
          "the destination has other events: they end with number " + stored);
    } else if (after > 0 && after == history.getDeletedTo()) {
      destination.skipDeleted(history, stored);
    }
    destination.append(history.getPersistenceId(), after, missing);
    events.add(missing.size());
  }

  private static long numberOf(EventRecord record) {
    return record.getEvent().getSequenceNr();
  }

  private void addOther(StagedRecord staged, long hash) {
    BackupRecord record = staged.getRecord();
    String id = Scope.idOf(record);
    if (hash != lastHash) {
      withHistory.clear();
      lastHash = hash;
    }
    Runnable work;
    if (record.hasHistory()) {
      ids++;
      withHistory.add(id);
      work = () -> finish(record.getHistory(), staged.getReplayedEvents());
    } else {
      boolean hasHistory = withHistory.contains(id);
      work = () -> save(id, record, hasHistory);
    }
    tasks.add(Set.of(id), staged.getSerializedSize(), () -> refusals.unlessRefused(id, work));
  }

  private void finish(History history, long replayed) {
    if (history.getDeletedTo() == history.getHighest()) {
      destination.skipDeleted(history, destination.highest(history.getPersistenceId()));
    }
    destination.finish(history, replayed);
  }

  private void save(String id, BackupRecord record, boolean hasHistory) {
    if (record.hasSnapshot() && !hasHistory && destination.highest(id) > 0) {
      throw new RefusedIdException(
          "the destination has events, to which the snapshot may not belong");
    }
    if (destination.save(record)) {
      snapshots.add(record.hasSnapshot() ? 1 : 0);
      states.add(record.hasState() ? 1 : 0);
    }
  }
}
