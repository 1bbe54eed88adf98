package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.ReadStuck;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import io.troupe.sharding.internal.shard.machine.rows.RowCounts.Count;
import io.troupe.sharding.internal.shard.machine.rows.TimeIndex.Place;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.ByteString;

/**
 * The timers, and the first send of each pair, by the time of their next attempt. An entry has a
 * copy of a small delivery, so that neither its delivery nor its end costs a read at another place.
 */
final class DueIndex {
  /** The most that a delivery's field tag and length take in an answer. */
  private static final int OVERHEAD_BYTES = 8;

  /** The entry of a larger delivery has only its id. */
  private static final int MAX_COPY_BYTES = 512;

  private final RowKeys keys;
  private final Overlay overlay;

  /** Sends that have not failed, by the time of their write. They are due whatever clocks say. */
  private final TimeIndex untried;

  /** All others, by the time of their next attempt. */
  private final TimeIndex timed;

  /** Those of the timed ones that have failed, by the time at which they were first due. */
  private final TimeIndex failing;

  private boolean hasNew;

  DueIndex(RowKeys keys, Overlay overlay, RowCounts counts) {
    this.keys = keys;
    this.overlay = overlay;
    this.untried =
        new TimeIndex(keys.shard(), keys.timeIndex(0), overlay, counts, Count.UNTRIED_SENDS);
    this.timed = new TimeIndex(keys.shard(), keys.timeIndex(1), overlay, counts, Count.TIMED);
    this.failing = new TimeIndex(keys.shard(), keys.timeIndex(2), overlay, counts, Count.FAILING);
  }

  /** Forgets everything, because the state is replaced. */
  void reset() {
    untried.reset();
    timed.reset();
    failing.reset();
    hasNew = true;
  }

  void add(Delivery delivery) {
    ByteString entry =
        delivery.getSerializedSize() <= MAX_COPY_BYTES
            ? delivery.toByteString()
            : Delivery.newBuilder().setId(delivery.getId()).build().toByteString();
    indexOf(delivery).add(placeOf(delivery), entry);
    if (delivery.getFailures() != 0) {
      failing.add(firstPlaceOf(delivery), entry);
    }
    hasNew = true;
  }

  void remove(Delivery delivery) {
    indexOf(delivery).remove(placeOf(delivery));
    if (delivery.getFailures() != 0) {
      failing.remove(firstPlaceOf(delivery));
    }
  }

  /** Returns a delivery if it is small and among the next that are due. Else it may still wait. */
  Optional<Delivery> inMemory(DeliveryId id) {
    return (id.hasTimer() ? Optional.<ByteString>empty() : untried.inHead(id.getNumber()))
        .or(() -> timed.inHead(id.getNumber()))
        .map(DueIndex::parse)
        .filter(entry -> entry.hasCommand() && entry.getId().equals(id));
  }

  private static Delivery parse(ByteString entry) {
    return Overlay.parse(entry.asReadOnlyByteBuffer(), Delivery.parser());
  }

  private Delivery whole(Delivery entry) {
    return entry.hasCommand()
        ? entry
        : overlay
            .get(keys.delivery(entry.getId()), Delivery.parser())
            .orElseThrow(() -> keys.shard().missing("a send or a timer"));
  }

  private TimeIndex indexOf(Delivery delivery) {
    return delivery.getFailures() == 0 && !delivery.getId().hasTimer() ? untried : timed;
  }

  /** No attempt of a timer comes before the timer's time. */
  private static Place placeOf(Delivery delivery) {
    if (delivery.getFailures() == 0) {
      return firstPlaceOf(delivery);
    }
    long earliest = delivery.getId().hasTimer() ? firstPlaceOf(delivery).time() : 0;
    return new Place(Math.max(earliest, delivery.getNextAttempt()), delivery.getId().getNumber());
  }

  private static Place firstPlaceOf(Delivery delivery) {
    return new Place(Math.max(0, delivery.getDue()), delivery.getId().getNumber());
  }

  /** Returns whether anything was added, or the state replaced, after the last call. */
  boolean takeHasNew() {
    boolean had = hasNew;
    hasNew = false;
    return had;
  }

  /** See {@link WaitingDeliveries#oldestDue}. */
  long oldestDue() {
    return Math.min(untried.firstTime(), Math.min(timed.firstTime(), failing.firstTime()));
  }

  /** See {@link WaitingDeliveries#nextAttempt}. */
  long nextAttempt() {
    return untried.after(Place.BEFORE_ALL).isPresent() ? 0 : timed.firstTime();
  }

  /**
   * Merges sends and timers by their times, so that neither can keep the others waiting for ever.
   */
  DueDeliveries.Builder read(ReadDue query) {
    Set<Long> except = new HashSet<>(query.getExceptList());
    long limit = Math.min(Integer.toUnsignedLong(query.getLimit()), PageBuilder.MAX_ITEMS);
    DueDeliveries.Builder answer = DueDeliveries.newBuilder();
    Map.Entry<Place, ByteString> send = next(untried, Place.BEFORE_ALL, except);
    Map.Entry<Place, ByteString> other = next(timed, Place.BEFORE_ALL, except);
    int bytes = 0;
    while (send != null || other != null) {
      long sendTime =
          send == null ? Long.MAX_VALUE : Math.min(send.getKey().time(), query.getNow());
      boolean isSend = send != null && (other == null || sendTime <= other.getKey().time());
      Map.Entry<Place, ByteString> first = Objects.requireNonNull(isSend ? send : other);
      long time = isSend ? sendTime : first.getKey().time();
      if (time > query.getNow() || answer.getDeliveriesCount() >= limit) {
        return answer.setNextDue(time);
      }
      Delivery delivery = whole(parse(first.getValue()));
      bytes += delivery.getSerializedSize() + OVERHEAD_BYTES;
      if (bytes > PageBuilder.MAX_BYTES && answer.getDeliveriesCount() > 0) {
        return answer.setNextDue(time);
      }
      answer.addDeliveries(delivery);
      if (isSend) {
        send = next(untried, first.getKey(), except);
      } else {
        other = next(timed, first.getKey(), except);
      }
    }
    return answer;
  }

  /**
   * Merges the three indexes by their times. One that has failed is in two of them, and comes first
   * where it has the earlier time.
   */
  Deliveries.Builder read(ReadStuck query) {
    long limit = Math.min(Integer.toUnsignedLong(query.getLimit()), PageBuilder.MAX_ITEMS);
    PriorityQueue<Cursor> cursors = new PriorityQueue<>(Comparator.comparing(Cursor::place));
    Cursor.after(failing, Place.BEFORE_ALL, Long.MAX_VALUE).ifPresent(cursors::add);
    Cursor.after(untried, Place.BEFORE_ALL, query.getDueBy()).ifPresent(cursors::add);
    Cursor.after(timed, Place.BEFORE_ALL, query.getDueBy()).ifPresent(cursors::add);
    Set<Long> given = new HashSet<>();
    Deliveries.Builder answer = Deliveries.newBuilder();
    int bytes = 0;
    while (!cursors.isEmpty()) {
      Cursor first = cursors.remove();
      if (given.add(first.place().number())) {
        Delivery delivery = whole(parse(first.entry().getValue()));
        bytes += delivery.getSerializedSize() + OVERHEAD_BYTES;
        if (given.size() > limit || (bytes > PageBuilder.MAX_BYTES && given.size() > 1)) {
          return answer;
        }
        answer.addDeliveries(delivery);
      }
      Cursor.after(first.index(), first.place(), first.lastTime()).ifPresent(cursors::add);
    }
    return answer.setIsEnd(true);
  }

  /** The next entry of an index that is read up to a time. */
  private record Cursor(TimeIndex index, Map.Entry<Place, ByteString> entry, long lastTime) {
    static Optional<Cursor> after(TimeIndex index, Place place, long lastTime) {
      return index
          .after(place)
          .filter(next -> next.getKey().time() <= lastTime)
          .map(next -> new Cursor(index, next, lastTime));
    }

    Place place() {
      return entry.getKey();
    }
  }

  private static Map.@Nullable Entry<Place, ByteString> next(
      TimeIndex index, Place after, Set<Long> except) {
    Map.Entry<Place, ByteString> next = index.after(after).orElse(null);
    while (next != null && except.contains(next.getKey().number())) {
      next = index.after(next.getKey()).orElse(null);
    }
    return next;
  }
}
