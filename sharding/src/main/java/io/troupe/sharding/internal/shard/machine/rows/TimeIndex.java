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
import troupe.shaded.protobuf.ByteString;

/**
 * Deliveries in the order of a time. Entries mostly leave at the head, where LevelDB would pass
 * over all their deleted keys at each look. So the first entries are kept in memory too, and the
 * database is read only behind them, in the order of its keys.
 */
final class TimeIndex {
  /** So many entries are read at once. Adding entries does not make the head longer than that. */
  private static final int HEAD_ENTRIES = 256;

  /** More than a leader has under way in a shard, so that followers have those in memory too. */
  private static final int MIN_HEAD_ENTRIES = 160;

  /**
   * The place of a delivery.
   *
   * @param time not negative
   * @param number the delivery's
   */
  record Place(long time, long number) implements Comparable<Place> {
    static final Place BEFORE_ALL = new Place(0, 0);

    @Override
    public int compareTo(Place other) {
      return time != other.time
          ? Long.compare(time, other.time)
          : Long.compare(number, other.number);
    }
  }

  private final ShardKeys keys;
  private final byte[] prefix;
  private final Overlay overlay;
  private final RowCounts counts;
  private final RowCounts.Count size;

  /** Has all entries, or else all before {@link #unread}. */
  private final NavigableMap<Place, ByteString> head = new TreeMap<>();

  /** The values of the head, by their numbers. */
  private final Map<Long, ByteString> byNumber = new HashMap<>();

  private Place unread = Place.BEFORE_ALL;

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
    unread = Place.BEFORE_ALL;
  }

  void add(Place place, ByteString value) {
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

  void remove(Place place) {
    forget(place);
    overlay.remove(keyOf(place), 0);
    counts.add(size, -1);
  }

  private void keep(Place place, ByteString value) {
    head.put(place, value);
    byNumber.put(place.number(), value);
  }

  private void forget(Place place) {
    head.remove(place);
    byNumber.remove(place.number());
  }

  /** Returns the value of the entry with a number, if that is among the first. */
  Optional<ByteString> inHead(long number) {
    if (head.size() < MIN_HEAD_ENTRIES && unreadEntries() > 0) {
      readMore(HEAD_ENTRIES - head.size());
    }
    return Optional.ofNullable(byNumber.get(number));
  }

  /** Returns the first time; {@link WaitingDeliveries#NEVER} if the index is empty. */
  long firstTime() {
    return after(Place.BEFORE_ALL)
        .map(first -> first.getKey().time())
        .orElse(WaitingDeliveries.NEVER);
  }

  /** Returns the entry after {@link Place#BEFORE_ALL}, or after one that this has returned. */
  Optional<Map.Entry<Place, ByteString>> after(Place place) {
    Map.Entry<Place, ByteString> next = head.higherEntry(place);
    if (next == null && unreadEntries() > 0) {
      readMore(HEAD_ENTRIES);
      next = head.higherEntry(place);
    }
    return Optional.ofNullable(next);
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
          Place place = new Place(ShardKeys.lastLongButOne(key), ShardKeys.lastLong(key));
          keep(place, ByteString.copyFrom(value));
          unread = new Place(place.time(), place.number() + 1);
          return head.size() < wanted;
        });
    if (head.size() < wanted) {
      throw keys.missing("the due time of a send or a timer");
    }
  }

  private byte[] keyOf(Place place) {
    return ByteBuffer.allocate(prefix.length + 2 * Long.BYTES)
        .put(prefix)
        .putLong(place.time())
        .putLong(place.number())
        .array();
  }
}
