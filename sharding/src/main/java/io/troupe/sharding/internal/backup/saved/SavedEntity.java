package io.troupe.sharding.internal.backup.saved;

import io.troupe.persistence.ScratchFile;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/**
 * The data that a restore would give one persistence id, without its receipts. Any thread may read
 * it once {@link SavedEntities} has given it out.
 */
public final class SavedEntity {

  /** The most bytes of records in memory. For further records, only their place is kept. */
  private static final int MEMORY_BYTES = 256 << 10;

  /** A backup orders sends and timers as every shard does. */
  private static final RowKeys KEYS = new RowKeys(new ShardKeys(0));

  /**
   * A record, in memory or in the file.
   *
   * @param number the sequence number of a history's last event, the timestamp of a snapshot, or
   *     the number of a send or a timer
   */
  private record Kept(long number, Supplier<BackupRecord> content) {}

  private final String id;
  private final ScratchFile overflow;
  private final int memoryBytes;

  /** By the sequence number of their first event. */
  private final NavigableMap<Long, Kept> histories = new TreeMap<>();

  private final NavigableMap<Long, Kept> snapshots = new TreeMap<>();
  private final NavigableMap<byte[], Kept> deliveries = new TreeMap<>(Arrays::compareUnsigned);
  private StateRecord state = StateRecord.getDefaultInstance();
  private long highest;
  private long deletedTo;
  private long records;
  private long bytes;

  public SavedEntity(String id, ScratchFile overflow) {
    this(id, overflow, MEMORY_BYTES);
  }

  /** Makes an entity that keeps so many bytes of its first records in memory. */
  public SavedEntity(String id, ScratchFile overflow, int memoryBytes) {
    this.memoryBytes = memoryBytes;
    this.id = id;
    this.overflow = overflow;
  }

  /** Takes a record, after all records of earlier backups. */
  public void apply(BackupRecord record) throws IOException {
    records++;
    bytes += record.getSerializedSize();
    switch (record.getBodyCase()) {
      case HISTORY -> addHistory(record);
      case SNAPSHOT -> {
        Snapshot snapshot = record.getSnapshot().getSnapshot();
        snapshots.put(snapshot.getSequenceNr(), keep(snapshot.getTimestamp(), record));
      }
      case DELETED_SNAPSHOTS -> remove(record.getDeletedSnapshots());
      case STATE -> state = record.getState().getState();
      case DELIVERY -> {
        DeliveryId delivery = record.getDelivery().getId();
        deliveries.put(keyOf(delivery), keep(delivery.getNumber(), record));
      }
      case ENDED_DELIVERIES -> remove(record.getEndedDeliveries());
      default -> throw new IllegalArgumentException("an entity has no " + record.getBodyCase());
    }
  }

  private void addHistory(BackupRecord record) throws IOException {
    History history = record.getHistory();
    highest = Math.max(highest, history.getHighest());
    deletedTo = Math.max(deletedTo, history.getDeletedTo());
    if (history.getEventsCount() == 0) {
      return;
    }
    long first = numberOf(history.getEvents(0));
    long last = numberOf(history.getEvents(history.getEventsCount() - 1));
    Map.Entry<Long, Kept> before = histories.floorEntry(first);
    // No history is kept inside another, so that they end in the order in which they begin.
    if (before == null || before.getValue().number() < last) {
      histories.subMap(first, true, last, true).values().removeIf(it -> it.number() <= last);
      histories.put(first, keep(last, record));
    }
  }

  private void remove(DeletedSnapshots range) {
    Set<Long> kept = new HashSet<>(range.getKeptList());
    snapshots
        .tailMap(range.getFrom())
        .keySet()
        .removeIf(number -> number <= range.getTo() && !kept.contains(number));
  }

  private void remove(EndedDeliveries range) {
    Set<Long> kept = new HashSet<>(range.getKeptList());
    NavigableMap<byte[], Kept> after =
        range.hasAfter() ? deliveries.tailMap(keyOf(range.getAfter()), false) : deliveries;
    (range.hasTo() ? after.headMap(keyOf(range.getTo()), true) : after)
        .values()
        .removeIf(it -> !kept.contains(it.number()));
  }

  private static byte[] keyOf(DeliveryId delivery) {
    return KEYS.delivery(delivery.toBuilder().clearPersistenceId().build());
  }

  private Kept keep(long number, BackupRecord record) throws IOException {
    if (bytes <= memoryBytes) {
      return new Kept(number, () -> record);
    }
    ScratchFile.Place place = overflow.append(record.toByteArray());
    return new Kept(number, () -> read(place));
  }

  private BackupRecord read(ScratchFile.Place place) {
    try {
      return BackupRecord.parseFrom(overflow.read(place));
    } catch (IOException e) {
      throw new UncheckedIOException("a temporary file cannot be read: " + e, e);
    }
  }

  static long numberOf(EventRecord event) {
    return event.getEvent().getSequenceNr();
  }

  public String id() {
    return id;
  }

  /** Returns how many records the chain has of this id, also outdated ones. */
  public long records() {
    return records;
  }

  /** Returns the size of these records. */
  public long bytes() {
    return bytes;
  }

  /** Returns the highest sequence number, deleted or not. */
  public long highest() {
    return highest;
  }

  /** Returns whether an event or a snapshot is left. */
  public boolean hasHistory() {
    return highest > deletedTo || !snapshots.isEmpty();
  }

  /** Returns the durable state; the default if there has never been one. */
  public StateRecord state() {
    return state;
  }

  /** Returns the next page of the events after a sequence number; empty if there are no more. */
  public List<EventRecord> eventsAfter(long sequenceNr) {
    long after = Math.max(sequenceNr, deletedTo);
    long from = Objects.requireNonNullElse(histories.floorKey(after), after);
    for (Kept history : histories.tailMap(from).values()) {
      if (history.number() > after) {
        return history.content().get().getHistory().getEventsList().stream()
            .filter(event -> numberOf(event) > after)
            .toList();
      }
    }
    return List.of();
  }

  /** Returns the sequence number of the newest snapshot; 0 if there is none. */
  public long snapshotNumber() {
    return snapshots.isEmpty() ? 0 : snapshots.lastKey();
  }

  /** Returns the newest snapshot that fulfils the criteria. */
  public Optional<Snapshot> snapshot(SnapshotSelectionCriteria criteria) {
    return snapshots.headMap(criteria.maxSequenceNr(), true).descendingMap().entrySet().stream()
        .filter(it -> it.getKey() >= criteria.minSequenceNr())
        .map(Map.Entry::getValue)
        .filter(it -> it.number() >= criteria.minTimestamp())
        .filter(it -> it.number() <= criteria.maxTimestamp())
        .findFirst()
        .map(it -> it.content().get().getSnapshot().getSnapshot());
  }

  /**
   * Returns the entity as it was when it saved its newest snapshot, with the longest replay that
   * its events allow: from the beginning, or else from its oldest snapshot with the same mend.
   * Empty if no events lead to that snapshot.
   */
  public Optional<SavedEntity> beforeSnapshot() {
    long number = snapshotNumber();
    if (number == 0 || number > highest) {
      return Optional.empty();
    }
    SavedEntity earlier = new SavedEntity(id, overflow);
    earlier.histories.putAll(histories);
    earlier.highest = number;
    earlier.deletedTo = deletedTo;
    long mendedAt = mendOf(snapshots.lastEntry().getValue());
    if (deletedTo == 0 && mendedAt == 0) {
      return Optional.of(earlier);
    }
    for (Map.Entry<Long, Kept> start : snapshots.headMap(number, false).entrySet()) {
      if (start.getKey() >= deletedTo && mendOf(start.getValue()) == mendedAt) {
        earlier.snapshots.put(start.getKey(), start.getValue());
        return Optional.of(earlier);
      }
    }
    return Optional.empty();
  }

  private static long mendOf(Kept snapshot) {
    return snapshot.content().get().getSnapshot().getSnapshot().getMendedAt();
  }

  /** Visits the sends and timers that wait. */
  public void forEachDelivery(Consumer<Delivery> each) {
    deliveries.values().forEach(it -> each.accept(it.content().get().getDelivery()));
  }
}
