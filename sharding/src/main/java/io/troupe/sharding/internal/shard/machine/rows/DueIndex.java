package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.DueRange;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.ReadStuck;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.rows.RowCounts.Count;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Supplier;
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

  /** The feed gets no larger command. */
  private static final int MAX_FED_BYTES = 512;

  private static final int ENTRIES_IN_RANGE = 256;

  private final RowKeys keys;
  private final Overlay overlay;

  /** Those that are {@link DuePlace#isUntried}, by the time of their write. */
  private final TimeIndex untried;

  /** All others, by the time of their next attempt. */
  private final TimeIndex timed;

  /** Those of the timed ones that have failed, by the time at which they were first due. */
  private final TimeIndex failing;

  /** Empty unless a kind of call is paused. */
  private final Map<TimeIndex, UnpausedEntries> unpaused = new HashMap<>();

  private final PastTimers past = new PastTimers();
  private final DueFeed feed;
  private final RowCounts counts;
  private final CallKinds calls;
  private final List<DueFeed.Item> unpublished = new ArrayList<>();

  DueIndex(RowKeys keys, Overlay overlay, RowCounts counts, CallKinds calls, DueFeed feed) {
    this.calls = calls;
    this.feed = feed;
    this.counts = counts;
    this.keys = keys;
    this.overlay = overlay;
    this.untried = new TimeIndex(keys.shard(), keys.timeIndex(0), overlay, counts, Count.UNTRIED);
    this.timed = new TimeIndex(keys.shard(), keys.timeIndex(1), overlay, counts, Count.TIMED);
    this.failing = new TimeIndex(keys.shard(), keys.timeIndex(2), overlay, counts, Count.FAILING);
  }

  /** Forgets everything, because the state is replaced. */
  void reset() {
    untried.reset();
    timed.reset();
    failing.reset();
    past.clear();
    unpaused.clear();
    forgetChanges();
  }

  /** The leader will read the indexes again, in place of the changes so far. */
  void forgetChanges() {
    unpublished.clear();
    unpublished.add(new DueFeed.Gap());
  }

  /** Gives the feed all that has happened up to an offset. */
  void publish(long passed) {
    if (feed.isWatched()) {
      long indexed = counts.get(Count.UNTRIED) + counts.get(Count.TIMED);
      feed.publish(
          unpublished, passed, counts.get(Count.SENDS) + counts.get(Count.TIMERS) > indexed);
    }
    unpublished.clear();
  }

  void add(Delivery delivery) {
    replace(null, delivery);
  }

  void remove(Delivery delivery) {
    replace(delivery, null);
    past.remove(delivery.getId().getNumber());
  }

  /** Notes the time of the write that has added a timer. */
  void noteWrite(Delivery timer, long writeMillis) {
    if (timer.getDue() < writeMillis) {
      past.add(timer.getId().getNumber(), writeMillis);
    }
  }

  void replace(@Nullable Delivery before, @Nullable Delivery after) {
    if (before != null) {
      delete(before);
      calls.count(before, -1);
    }
    if (after != null) {
      insert(after);
      calls.count(after, 1);
    }
    if (feed.isWatched()) {
      unpublished.add(
          new DueFeed.Change(
              before == null ? null : small(before), after == null ? null : small(after)));
    }
  }

  private static Delivery small(Delivery delivery) {
    return delivery.getCommand().getSerializedSize() <= MAX_FED_BYTES
        ? delivery
        : delivery.toBuilder().clearCommand().build();
  }

  private void insert(Delivery delivery) {
    ByteString entry =
        delivery.getSerializedSize() <= MAX_COPY_BYTES
            ? delivery.toByteString()
            : Delivery.newBuilder().setId(delivery.getId()).build().toByteString();
    add(indexOf(delivery), DuePlace.of(delivery), entry, delivery);
    if (delivery.getFailures() != 0) {
      add(failing, DuePlace.firstOf(delivery), entry, delivery);
    }
  }

  private void add(TimeIndex index, DuePlace place, ByteString entry, Delivery delivery) {
    index.add(place, entry);
    if (calls.isAnyPaused() && !isPaused(delivery)) {
      unpausedOf(index).add(place, entry);
    }
  }

  private void remove(TimeIndex index, DuePlace place) {
    index.remove(place);
    if (calls.isAnyPaused()) {
      unpausedOf(index).remove(place);
    }
  }

  private void delete(Delivery delivery) {
    remove(indexOf(delivery), DuePlace.of(delivery));
    if (delivery.getFailures() != 0) {
      remove(failing, DuePlace.firstOf(delivery));
    }
  }

  /** Returns a delivery if it is small and among the next that are due. Else it may still wait. */
  Optional<Delivery> inMemory(DeliveryId id) {
    return untried
        .inHead(id.getNumber())
        .or(() -> timed.inHead(id.getNumber()))
        .map(DueIndex::parse)
        .filter(entry -> entry.hasCommand() && entry.getId().equals(id));
  }

  /** Returns the id of a delivery if it is among the first of an index. Else it may still wait. */
  Optional<DeliveryId> idInMemory(long number) {
    return failing
        .inHead(number)
        .or(() -> untried.inHead(number))
        .or(() -> timed.inHead(number))
        .map(entry -> parse(entry).getId());
  }

  private static Delivery parse(ByteString entry) {
    return Overlay.parse(entry.asReadOnlyByteBuffer(), Delivery.parser());
  }

  private Delivery whole(Delivery entry) {
    return entry.hasCommand()
        ? entry
        : overlay
            .get(keys.delivery(entry.getId()), Delivery.parser())
            .orElseThrow(() -> keys.shard().missing("an outbox message or a timer"));
  }

  private TimeIndex indexOf(Delivery delivery) {
    return DuePlace.isUntried(delivery) ? untried : timed;
  }

  private TimeIndex indexOf(DueOrder order) {
    return switch (order) {
      case UNTRIED -> untried;
      case TIMED -> timed;
      case FAILING, UNRECOGNIZED -> failing;
    };
  }

  /** Returns the next entries of an index up to a time, for the list of the stuck ones. */
  DueDeliveries.Builder readPage(ReadDue query) {
    long limit = Math.min(Integer.toUnsignedLong(query.getLimit()), PageBuilder.MAX_ITEMS);
    DueRange range = query.getRange();
    Map<DuePlace, ByteString> entries = new LinkedHashMap<>();
    DuePlace until =
        indexOf(range.getIndex())
            .scan(
                new DuePlace(range.getTime(), range.getNumber()),
                (place, entry) ->
                    place.time() <= query.getNow()
                        && entries.size() < limit
                        && entries.put(place, entry) == null);
    DueDeliveries.Builder answer = DueDeliveries.newBuilder();
    int bytes = 0;
    for (Map.Entry<DuePlace, ByteString> entry : entries.entrySet()) {
      Delivery delivery = whole(parse(entry.getValue()));
      bytes += delivery.getSerializedSize() + OVERHEAD_BYTES;
      if (bytes > PageBuilder.MAX_BYTES && answer.getDeliveriesCount() > 0) {
        return answer.setNextDue(entry.getKey().time());
      }
      answer.addDeliveries(delivery);
    }
    return until.equals(DuePlace.AFTER_ALL) ? answer : answer.setNextDue(until.time());
  }

  /** Adds the next entries that are due to what the feed gets. */
  void readRange(DueRange range, long now) {
    TimeIndex index = indexOf(range.getIndex());
    long lastTime = range.getIndex() == DueOrder.TIMED ? now : Long.MAX_VALUE;
    DuePlace from = new DuePlace(range.getTime(), range.getNumber());
    Map<DuePlace, Delivery> entries = new LinkedHashMap<>();
    DuePlace until =
        index.scan(
            from,
            (place, entry) ->
                place.time() <= lastTime
                    && entries.size() < ENTRIES_IN_RANGE
                    && entries.put(place, parse(entry)) == null);
    entries.replaceAll((place, entry) ->
        range.getIndex() == DueOrder.UNTRIED && !entry.hasCommand() && !entry.getId().hasTimer()
            ? entry.toBuilder().setDue(place.time()).build() // all that a send has before it fails
            : small(whole(entry)));
    unpublished.add(
        new DueFeed.Range(range.getIndex(), from, until, List.copyOf(entries.values())));
  }

  /** See {@link WaitingDeliveries#oldestDue}. */
  long oldestDue() {
    return Math.min(untried.firstTime(), Math.min(timed.firstTime(), failing.firstTime()));
  }

  /**
   * Does the same as {@link #oldestDue}, but counts no paused call, and no timer from before its
   * write.
   */
  long oldestWait() {
    return Math.min(
        firstUnpausedTime(untried),
        Math.min(
            past.firstWaitIn(place -> unpausedAfter(timed, place)),
            past.firstWaitIn(place -> unpausedAfter(failing, place))));
  }

  /** Leaves out paused calls. The entry is parsed only if somebody asks. */
  Supplier<Optional<Delivery>> oldest() {
    TimeIndex sooner = firstUnpausedTime(untried) < firstUnpausedTime(timed) ? untried : timed;
    TimeIndex first = firstUnpausedTime(failing) < firstUnpausedTime(sooner) ? failing : sooner;
    var oldest = unpausedAfter(first, DuePlace.BEFORE_ALL);
    return () -> oldest.map(entry -> parse(entry.getValue()));
  }

  private long firstUnpausedTime(TimeIndex index) {
    return unpausedAfter(index, DuePlace.BEFORE_ALL)
        .map(first -> first.getKey().time())
        .orElse(WaitingDeliveries.NEVER);
  }

  private Optional<Map.Entry<DuePlace, ByteString>> unpausedAfter(TimeIndex index, DuePlace place) {
    return calls.isAnyPaused() ? unpausedOf(index).after(place) : index.after(place);
  }

  private UnpausedEntries unpausedOf(TimeIndex index) {
    return unpaused.computeIfAbsent(index, any -> new UnpausedEntries(index, this::isPaused));
  }

  private boolean isPaused(ByteString entry) {
    Delivery delivery = parse(entry);
    return delivery.getId().hasTimer() && isPaused(whole(delivery));
  }

  private boolean isPaused(Delivery delivery) {
    return CallRows.isOpen(delivery)
        && !CallRows.isGivenUp(delivery)
        && calls.isPaused(delivery.getCall().getKind());
  }

  /** Call it when other kinds of call are paused than before. */
  void pausesChanged() {
    unpaused.clear();
    counts.noteChange();
  }

  /** See {@link WaitingDeliveries#nextAttempt}. */
  long nextAttempt() {
    return untried.after(DuePlace.BEFORE_ALL).isPresent() ? 0 : timed.firstTime();
  }

  /**
   * Merges the three indexes by their times. One that has failed is in two of them, and comes first
   * where it has the earlier time.
   */
  Deliveries.Builder read(ReadStuck query) {
    long limit = Math.min(Integer.toUnsignedLong(query.getLimit()), PageBuilder.MAX_ITEMS);
    PriorityQueue<Cursor> cursors = new PriorityQueue<>(Comparator.comparing(Cursor::place));
    Cursor.after(failing, DuePlace.BEFORE_ALL, Long.MAX_VALUE).ifPresent(cursors::add);
    Cursor.after(untried, DuePlace.BEFORE_ALL, query.getDueBy()).ifPresent(cursors::add);
    Cursor.after(timed, DuePlace.BEFORE_ALL, query.getDueBy()).ifPresent(cursors::add);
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
  private record Cursor(TimeIndex index, Map.Entry<DuePlace, ByteString> entry, long lastTime) {
    static Optional<Cursor> after(TimeIndex index, DuePlace place, long lastTime) {
      return index
          .after(place)
          .filter(next -> next.getKey().time() <= lastTime)
          .map(next -> new Cursor(index, next, lastTime));
    }

    DuePlace place() {
      return entry.getKey();
    }
  }
}
