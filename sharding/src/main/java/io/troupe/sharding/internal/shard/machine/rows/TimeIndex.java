package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import troupe.shaded.protobuf.ByteString;

/**
 * Deliveries in the order of a time. Entries mostly leave at the head, where RocksDB would pass
 * over all their deleted keys at each look. So the first entries are kept in memory too, and the
 * database is read only behind them, in the order of its keys.
 */
final class TimeIndex {
  /** The number of entries that are read at once. Adding entries makes the head no longer. */
  private static final int HEAD_ENTRIES = 256;

  /** Large enough that most deliveries that end are found in memory, also by followers. */
  private static final int MIN_HEAD_ENTRIES = 160;

  private final ShardKeys keys;
  private final byte[] prefix;
  private final Overlay overlay;
  private final RowCounts counts;
  private final RowCounts.Count size;

  /** Has all entries, or else all before {@link #unread}. */
  private final NavigableMap<DuePlace, ByteString> head = new TreeMap<>();

  /** The values of the head, by their numbers. */
  private final Map<Long, ByteString> byNumber = new HashMap<>();

  private DuePlace unread = DuePlace.BEFORE_ALL;

  /** No entry comes after this place, but many deleted keys may. */
  private DuePlace highest = DuePlace.AFTER_ALL;

  TimeIndex(
      ShardKeys keys, byte[] prefix, Overlay overlay, RowCounts counts, RowCounts.Count size) {
    this.keys = keys;
    this.prefix = prefix;
    this.overlay = overlay;
    this.counts = counts;
    this.size = size;
  }

  /** Forgets everything, because the state is replaced. */
  void reset() {
    head.clear();
    byNumber.clear();
    highest = DuePlace.AFTER_ALL;
    unread = DuePlace.BEFORE_ALL;
  }

  void add(DuePlace place, ByteString value) {
    highest = counts.get(size) == 0 ? place : highest.max(place);
    if (unreadEntries() == 0 || place.compareTo(unread) < 0) {
      keep(place, value);
      if (head.size() > HEAD_ENTRIES) {
        unread = head.lastKey();
        forget(unread);
      }
    }
    overlay.add(keyOf(place), value.toByteArray());
    counts.add(size, 1);
  }

  void remove(DuePlace place) {
    forget(place);
    overlay.remove(keyOf(place), 0);
    counts.add(size, -1);
  }

  private void keep(DuePlace place, ByteString value) {
    head.put(place, value);
    byNumber.put(place.number(), value);
  }

  private void forget(DuePlace place) {
    head.remove(place);
    byNumber.remove(place.number());
  }

  /** Returns the value of the entry with a number, if that is among the first. */
  Optional<ByteString> inHead(long number) {
    fillHead();
    return Optional.ofNullable(byNumber.get(number));
  }

  /** Returns the first time; {@link WaitingDeliveries#NEVER} if the index is empty. */
  long firstTime() {
    return after(DuePlace.BEFORE_ALL)
        .map(first -> first.getKey().time())
        .orElse(WaitingDeliveries.NEVER);
  }

  /** Returns the entry after {@link DuePlace#BEFORE_ALL}, or after one that this has returned. */
  Optional<Map.Entry<DuePlace, ByteString>> after(DuePlace place) {
    Map.Entry<DuePlace, ByteString> next = head.higherEntry(place);
    if (next == null && unreadEntries() > 0) {
      readMore(HEAD_ENTRIES);
      next = head.higherEntry(place);
    }
    return Optional.ofNullable(next);
  }

  /**
   * Passes on the entries from a place on, without making the head longer than usual.
   *
   * @return the place of the entry that the visitor has refused, or else {@link DuePlace#AFTER_ALL}
   */
  DuePlace scan(DuePlace from, BiPredicate<DuePlace, ByteString> visitor) {
    fillHead();
    for (Map.Entry<DuePlace, ByteString> entry : head.tailMap(from).entrySet()) {
      if (!visitor.test(entry.getKey(), entry.getValue())) {
        return entry.getKey();
      }
    }
    return unreadEntries() == 0 || highest.isBefore(from)
        ? DuePlace.AFTER_ALL
        : scanStored(from.max(unread), visitor);
  }

  private DuePlace scanStored(DuePlace from, BiPredicate<DuePlace, ByteString> visitor) {
    DuePlace[] last = {from};
    boolean[] isRefused = {false};
    overlay.scan(
        keyOf(from),
        prefix,
        (key, value) -> {
          last[0] = new DuePlace(ShardKeys.lastLongButOne(key), ShardKeys.lastLong(key));
          isRefused[0] = !visitor.test(last[0], ByteString.copyFrom(value));
          return !isRefused[0] && last[0].isBefore(highest);
        });
    if (isRefused[0]) {
      return last[0];
    }
    highest = last[0];
    return DuePlace.AFTER_ALL;
  }

  private void fillHead() {
    if (head.size() < MIN_HEAD_ENTRIES && unreadEntries() > 0) {
      readMore(HEAD_ENTRIES - head.size());
    }
  }

  private long unreadEntries() {
    return counts.get(size) - head.size();
  }

  /** Stops at the last entry, behind which many deleted keys may follow. */
  private void readMore(int entries) {
    long wanted = head.size() + Math.min(entries, unreadEntries());
    overlay.scan(
        keyOf(unread),
        prefix,
        (key, value) -> {
          DuePlace place = new DuePlace(ShardKeys.lastLongButOne(key), ShardKeys.lastLong(key));
          keep(place, ByteString.copyFrom(value));
          unread = new DuePlace(place.time(), place.number() + 1);
          return head.size() < wanted;
        });
    if (head.size() < wanted) {
      throw keys.missing("the due time of an outbox message or a timer");
    }
  }

  private byte[] keyOf(DuePlace place) {
    return ByteBuffer.allocate(prefix.length + 2 * Long.BYTES)
        .put(prefix)
        .putLong(place.time())
        .putLong(place.number())
        .array();
  }
}
