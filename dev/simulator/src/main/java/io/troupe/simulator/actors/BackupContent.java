package io.troupe.simulator.actors;

import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.simulator.InvariantViolation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import troupe.shaded.protobuf.ByteString;

/** The store that a chain of backups describes, by the rules of the format and without a shard. */
final class BackupContent {
  /** All of one persistence id. */
  private static final class Stored {
    private final NavigableMap<Long, EventRecord> events = new TreeMap<>();
    private final NavigableMap<Long, Snapshot> snapshots = new TreeMap<>();
    private StateRecord state = StateRecord.getDefaultInstance();

    /** The offsets of the events that a later block must bring, by their sequence numbers. */
    private final NavigableMap<Long, Long> addresses = new TreeMap<>();

    private long highest;
    private long deletedTo;
    private boolean isCut;

    /** The deleted events after this number are kept for projections. */
    private long goneTo;

    private NavigableMap<Long, EventRecord> undeleted() {
      return events.tailMap(deletedTo, false);
    }

    private List<Object> all() {
      return List.of(undeleted(), snapshots, state, highest, deletedTo, isCut);
    }
  }

  private final Map<String, Stored> byId = new TreeMap<>();
  private final Set<RememberedEntity> remembered = new HashSet<>();
  private final BackupRows rows = new BackupRows();
  private long cut;

  /** Returns the content of a backup with all that it builds on. */
  static BackupContent of(Catalog catalog, String id) throws IOException {
    BackupContent content = new BackupContent();
    for (Manifest backup : catalog.chainTo(catalog.find(id))) {
      content.add(catalog, backup);
    }
    return content;
  }

  /** Returns the content of a full backup with these records. */
  static BackupContent of(List<BackupRecord> records) {
    BackupContent content = new BackupContent();
    records.forEach(content::add);
    return content;
  }

  /** Adds the next backup of the chain. */
  void add(Catalog catalog, Manifest backup) throws IOException {
    addPieces(catalog, backup, 0, backup.getClosingFrom());
    addPieces(catalog, backup, backup.getClosingFrom(), backup.getPiecesCount());
    byId.forEach(BackupContent::requireWhole);
    cut = CutPosition.parseFrom(backup.getMoment().getPosition()).getCut();
  }

  private void addPieces(Catalog catalog, Manifest backup, int from, int to) throws IOException {
    List<BackupRecord> records = new ArrayList<>();
    for (int piece = from; piece < to; piece++) {
      records.addAll(catalog.records(backup, piece));
    }
    records.stream()
        .filter(it -> it.hasErased() && it.getErased().getGeneration() == 0)
        .forEach(it -> erase(it.getErased().getHash()));
    records.forEach(this::add);
  }

  private void erase(ByteString hash) {
    byId.keySet().removeIf(id -> IdHashes.of(id).equals(hash));
    rows.erase(id -> IdHashes.of(id).equals(hash));
    remembered.removeIf(it -> IdHashes.of(it.getType(), it.getEntityId()).equals(hash));
  }

  /** A kind of record that this class does not know fails the run. */
  private void add(BackupRecord record) {
    switch (record.getBodyCase()) {
      case HISTORY -> add(record.getHistory());
      case BLOCK -> Packing.unpack(record.getBlock().getBlock()).forEach(this::add);
      case SNAPSHOT -> {
        Snapshot snapshot = record.getSnapshot().getSnapshot();
        storedOf(record.getSnapshot().getPersistenceId())
            .snapshots
            .put(snapshot.getSequenceNr(), snapshot);
      }
      case DELETED_SNAPSHOTS -> {
        DeletedSnapshots range = record.getDeletedSnapshots();
        storedOf(range.getPersistenceId())
            .snapshots
            .subMap(range.getFrom(), true, range.getTo(), true)
            .keySet()
            .retainAll(range.getKeptList());
      }
      case STATE ->
          storedOf(record.getState().getPersistenceId()).state = record.getState().getState();
      case REMEMBERED -> add(record.getRemembered());
      case RECEIPT -> rows.add(record.getReceipt());
      case DELIVERY -> rows.add(record.getDelivery());
      case ENDED_DELIVERIES -> rows.remove(record.getEndedDeliveries());
      case LEFT_OUT -> {} // it concerns views, which are built anew
      case ERASED -> {} // it concerns earlier backups, and has been carried out
      default ->
          throw new InvariantViolation(
              "I36", "BackupContent does not know a record of the kind " + record.getBodyCase());
    }
  }

  private void add(History history) {
    Stored stored = storedOf(history.getPersistenceId());
    stored.highest = history.getHighest();
    stored.deletedTo = history.getDeletedTo();
    stored.isCut = history.getIsCut();
    stored.goneTo = history.hasKeptAfter() ? history.getKeptAfter() : history.getDeletedTo();
    stored.events.headMap(stored.goneTo, true).clear();
    stored.addresses.headMap(stored.goneTo, true).clear();
    history.getEventsList().forEach(event -> add(stored, event));
    for (EventAddress address : EventAddress.decode(history.getAddresses())) {
      if (stored.addresses.put(address.sequenceNr(), address.offset()) != null) {
        throw new InvariantViolation("I36", "a chain has an address twice: " + address);
      }
    }
  }

  /** No purge would ever find an event that has no address. */
  private void add(PackedEvent event) {
    Stored stored = storedOf(event.persistenceId());
    if (!stored.addresses.remove(event.sequenceNr(), event.offset())) {
      throw new InvariantViolation(
          "I36", "a chain has an event without its address: " + event.record());
    }
    add(stored, event.record());
  }

  private static void add(Stored stored, EventRecord event) {
    if (stored.events.put(event.getEvent().getSequenceNr(), event) != null) {
      throw new InvariantViolation("I36", "a chain has an event twice: " + event);
    }
  }

  private void add(RememberedEntity entity) {
    if (entity.getIsForgotten()) {
      remembered.remove(entity.toBuilder().clearIsForgotten().build());
    } else {
      remembered.add(entity);
    }
  }

  /** I36: no event is missing between those that are gone and the highest. */
  private static void requireWhole(String id, Stored stored) {
    long last = stored.goneTo;
    for (EventRecord event : stored.events.values()) {
      if (event.getPrevious() > last) {
        break;
      }
      last = event.getEvent().getSequenceNr();
    }
    if (last != stored.highest) {
      throw new InvariantViolation(
          "I36", "a chain has the events of " + id + " up to " + last + " of " + stored.highest);
    }
  }

  private Stored storedOf(String id) {
    return byId.computeIfAbsent(id, any -> new Stored());
  }

  private Stored find(String id) {
    return byId.getOrDefault(id, new Stored());
  }

  /** Returns the cut from which the last backup of the chain was read. */
  long cut() {
    return cut;
  }

  BackupRows rows() {
    return rows;
  }

  long highest(String id) {
    return find(id).highest;
  }

  long deletedTo(String id) {
    return find(id).deletedTo;
  }

  long revision(String id) {
    return find(id).state.getRevision();
  }

  NavigableMap<Long, EventRecord> events(String id) {
    return find(id).undeleted();
  }

  NavigableMap<Long, Snapshot> snapshots(String id) {
    return find(id).snapshots;
  }

  StateRecord state(String id) {
    return find(id).state;
  }

  boolean hasSnapshot(String id, long sequenceNr) {
    return find(id).snapshots.containsKey(sequenceNr);
  }

  boolean remembers(String type, String entityId) {
    return remembered.contains(
        RememberedEntity.newBuilder().setType(type).setEntityId(entityId).build());
  }

  /** Returns whether an id has data, and no write that the other content lacks. */
  boolean endsAs(BackupContent other, String id) {
    return other.byId.containsKey(id)
        && highest(id) <= other.highest(id)
        && revision(id) <= other.revision(id);
  }

  /** Returns the ids in which two contents differ, apart from their {@link #rows}. */
  Set<String> differences(BackupContent other) {
    Set<String> different = new TreeSet<>();
    Stream.concat(byId.keySet().stream(), other.byId.keySet().stream())
        .filter(id -> !find(id).all().equals(other.find(id).all()))
        .forEach(different::add);
    Stream.concat(remembered.stream(), other.remembered.stream())
        .filter(entity -> remembered.contains(entity) != other.remembered.contains(entity))
        .forEach(entity -> different.add("remembered " + entity.getEntityId()));
    return different;
  }
}
