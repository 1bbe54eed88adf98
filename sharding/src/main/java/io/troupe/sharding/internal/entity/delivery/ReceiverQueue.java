package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The due deliveries of one kind, from one shard to one receiver. Only the first few are in memory.
 * Of a backlog, the queue knows where it begins and ends in the index.
 */
final class ReceiverQueue {
  /** A delivery in memory. */
  static final class Item {
    Delivery delivery;

    /** Whether no leader can have made an attempt yet. */
    boolean isUntried;

    /** Whether the receiver has seen it, and has stashed it. Later timers may then follow. */
    boolean isStashed;

    boolean isPaused;

    private long handledBeforeAttempt;

    private Item(Delivery delivery, boolean isUntried) {
      this.delivery = delivery;
      this.isUntried = isUntried;
      this.isStashed = DueKind.of(delivery) == DueKind.STASHED;
    }

    DuePlace place() {
      return DuePlace.of(delivery);
    }
  }

  /** The same for the queues of all shards. */
  record Name(DueKind kind, String receiver) {}

  private final Name name;
  private final NavigableMap<DuePlace, Item> waiting = new TreeMap<>();

  /** Those with an attempt that is under way, or whose outcome the shard does not have yet. */
  private final NavigableMap<DuePlace, Item> begun = new TreeMap<>();

  /** The deliveries from here to {@link #last} are only on disk. */
  private DuePlace backlog = DuePlace.AFTER_ALL;

  private DuePlace last = DuePlace.BEFORE_ALL;

  private Arrival arrival;
  private long handled;
  private boolean isStalled;

  ReceiverQueue(Name name, Arrival arrival) {
    this.name = name;
    this.arrival = arrival;
  }

  Name name() {
    return name;
  }

  /** Returns how many deliveries are in memory. */
  int size() {
    return waiting.size() + begun.size();
  }

  Arrival arrival() {
    return arrival;
  }

  boolean hasBegun() {
    return !begun.isEmpty();
  }

  boolean hasBacklog() {
    return !backlog.equals(DuePlace.AFTER_ALL);
  }

  DuePlace backlog() {
    return backlog;
  }

  /** Returns the place up to which the queue knows all its deliveries. */
  DuePlace last() {
    return last;
  }

  boolean reaches(DuePlace place) {
    return !last.isBefore(place);
  }

  /**
   * Takes a delivery, unless the queue has it. At most {@code room} wait in memory. A receiver that
   * keeps up arrives anew with each delivery.
   */
  void add(Delivery delivery, Arrival anew, boolean isUntried, int room) {
    DuePlace place = DuePlace.of(delivery);
    last = last.max(place);
    if (place.isBefore(backlog) && find(place).isEmpty()) {
      if (waiting.isEmpty()) {
        arrival = anew;
      }
      waiting.put(place, new Item(delivery, isUntried));
      if (waiting.size() > room) {
        leaveOnDisk(waiting.pollLastEntry().getKey());
      }
    }
    arrival = arrival.among(hasBacklog() ? Arrival.MANY : waiting.size());
  }

  /** The deliveries of the backlog that come before a place are about to be added. */
  void readUntil(DuePlace place) {
    backlog = last.isBefore(place) ? DuePlace.AFTER_ALL : place;
  }

  private void leaveOnDisk(DuePlace from) {
    backlog = backlog.min(from);
  }

  Optional<Item> find(DuePlace place) {
    Item item = begun.get(place);
    return Optional.ofNullable(item == null ? waiting.get(place) : item);
  }

  boolean has(Item item) {
    return find(item.place()).filter(item::equals).isPresent();
  }

  void remove(DuePlace place) {
    waiting.remove(place);
    begun.remove(place);
  }

  /** Returns the delivery whose attempt may begin. A timer waits for those with earlier times. */
  Optional<Item> next() {
    if (waiting.isEmpty() || backlog.isBefore(waiting.firstKey())) {
      return Optional.empty();
    }
    Item first = waiting.firstEntry().getValue();
    if (name.kind() == DueKind.TIMERS) {
      for (Item earlier : begun.headMap(new DuePlace(waiting.firstKey().time(), 0)).values()) {
        if (!earlier.isStashed) {
          return Optional.empty();
        }
      }
    }
    return first.isPaused ? Optional.empty() : Optional.of(first);
  }

  /** Notes how an attempt has ended, also if its delivery has gone meanwhile. */
  void ended(Item item, Attempts.End end) {
    if (end == Attempts.End.HANDLED) {
      handled++;
      isStalled = false;
    } else if (end == Attempts.End.STASHED && item.isStashed) {
      isStalled |= item.handledBeforeAttempt == handled;
    }
  }

  /** Returns whether the receiver has handled nothing for a whole wait of a stashed delivery. */
  boolean isStalled() {
    return isStalled;
  }

  void begin(Item item) {
    item.handledBeforeAttempt = handled;
    waiting.remove(item.place());
    begun.put(item.place(), item);
  }

  /** A delivery needs another attempt, and keeps its place. */
  void putBack(Item item) {
    begun.remove(item.place());
    waiting.put(item.place(), item);
  }

  /** Returns whether the backlog must be read before long. */
  boolean needsBacklog(int room) {
    return hasBacklog() && waiting.headMap(backlog).size() <= room / 4;
  }

  /** Forgets all deliveries, and returns the first of their places. */
  DuePlace clear() {
    waiting.putAll(begun);
    DuePlace first = waiting.isEmpty() ? backlog : backlog.min(waiting.firstKey());
    waiting.clear();
    begun.clear();
    backlog = DuePlace.AFTER_ALL;
    return first;
  }
}
