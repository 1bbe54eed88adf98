package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sorts a shard's due deliveries of one kind into a {@link ReceiverQueue} for each receiver. The
 * index has them by time. This class reads past a receiver's backlog once, and comes back for the
 * backlog when that receiver needs more. So a backlog hides no other delivery, and takes no heap.
 *
 * <p>Reading never stops for lack of room. If there are too many queues, those with the last {@link
 * Arrival} go to the {@link Overflow}. They come back in the order of the index, and have room of
 * their own for that, so that they neither starve nor keep a new arrival out. {@link Stragglers}
 * come back sooner. Groups of calls that keep failing have a second overflow, so that no other
 * group waits behind them.
 */
final class DueQueues {
  /** The most deliveries in memory for one receiver. It falls as more queues are in use. */
  private static final int ROOM = 128;

  private static final int LEAST_ROOM = 4;

  /** The least time between two searches of all queues for groups that keep failing. */
  private static final long MOVE_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  /** The reasons to read the index, which take turns. */
  private enum Read {
    UNREAD,
    BACKLOG,
    OVERFLOW,
    FAILING,
    STRAGGLERS
  }

  private final DueKind kind;
  private final int maxQueues;
  private final LongSupplier clock;
  private final Consumer<ReceiverQueue> onChange;
  private final Map<String, ReceiverQueue> queues = new LinkedHashMap<>();

  /** The queues that have not returned, and have no attempt under way. */
  private final NavigableMap<Arrival, ReceiverQueue> arrived = new TreeMap<>();

  /** The queues that need more of their backlog, in the order in which they get it. */
  private final Set<ReceiverQueue> toRefill = new LinkedHashSet<>();

  private final SkippedReceivers skipped = new SkippedReceivers();
  private final Overflow overflow;
  private final Overflow failing = new Overflow(ReceiverFilter.small());
  private final Predicate<String> keepsFailing;

  /** Null until a receiver with few deliveries has to go to the overflow, and after its end. */
  private @Nullable Stragglers stragglers;

  /** The count of the stragglers has two turns, so that it catches up and shares its ranges. */
  private final Deque<Read> reads =
      new ArrayDeque<>(
          List.of(
              Read.UNREAD,
              Read.STRAGGLERS,
              Read.BACKLOG,
              Read.STRAGGLERS,
              Read.OVERFLOW,
              Read.FAILING));

  /** Each delivery before this place belongs to a queue, the overflow or a skipped receiver. */
  private DuePlace unread = DuePlace.BEFORE_ALL;

  private Delivery lastSorted = Delivery.getDefaultInstance();
  private int sortedOfWrite;
  private long nextMoveNanos = Long.MIN_VALUE;

  /**
   * @param maxQueues bounds the queues that have arrived, and also those that have returned
   * @param clock monotonic, in nanoseconds
   * @param onChange gets each queue that may have another next delivery
   */
  DueQueues(DueKind kind, int maxQueues, LongSupplier clock, Consumer<ReceiverQueue> onChange) {
    this(kind, maxQueues, clock, onChange, receiver -> false);
  }

  DueQueues(
      DueKind kind,
      int maxQueues,
      LongSupplier clock,
      Consumer<ReceiverQueue> onChange,
      Predicate<String> keepsFailing) {
    this.keepsFailing = keepsFailing;
    this.kind = kind;
    this.maxQueues = maxQueues;
    this.clock = clock;
    this.onChange = onChange;
    this.overflow = new Overflow(kind.isOfCalls() ? ReceiverFilter.small() : new ReceiverFilter());
  }

  DueKind kind() {
    return kind;
  }

  /** Skips the part of the index that other queues have read, as it has nothing for these. */
  void skipReadOf(DueQueues other) {
    unread = other.unread;
  }

  /** Forgets everything, and reads the index again. */
  void clear() {
    List.copyOf(queues.values()).forEach(queue -> change(queue, queue::clear));
    skipped.clear();
    overflow.clear();
    failing.clear();
    stragglers = null;
    unread = DuePlace.BEFORE_ALL;
  }

  /** Returns whether a receiver that makes no progress should give its memory up. */
  boolean isCrowded() {
    return queues.size() > maxQueues / 2;
  }

  private int room() {
    int share = maxQueues * LEAST_ROOM / Math.max(1, queues.size());
    return Math.max(LEAST_ROOM, Math.min(ROOM, share));
  }

  /**
   * Takes a delivery that has entered the index. A new send need not wait until the index is read
   * up to its place, as only the first of each pair is there.
   */
  void add(Delivery delivery, boolean isUntried, long nowMillis) {
    if (stragglers != null) {
      stragglers.entered(delivery);
    }
    if (kind == DueKind.NEW_SENDS || isRead(delivery)) {
      sort(delivery, isUntried, nowMillis);
      makeRoom(nowMillis);
    }
  }

  /** Returns whether all earlier deliveries of the same receiver are accounted for. */
  private boolean isRead(Delivery delivery) {
    DuePlace place = DuePlace.of(delivery);
    ReceiverQueue known = queues.get(DueKind.receiverOf(delivery));
    return place.isBefore(unread) || (known != null && known.reaches(place));
  }

  private void sort(Delivery delivery, boolean isUntried, long nowMillis) {
    DuePlace place = DuePlace.of(delivery);
    String receiver = DueKind.receiverOf(delivery);
    ReceiverQueue known = queues.get(receiver);
    if (known == null && skipped.mayHave(receiver)) {
      skipped.passOver(place);
    } else if (kind.dueAt(place) > nowMillis) {
      unread = unread.min(place);
    } else if (keepsFailing.test(receiver)) {
      sortOverflowing(failing, delivery, known, isUntried, nowMillis);
    } else if (overflow.mayHave(receiver)) {
      sortOverflowing(overflow, delivery, known, isUntried, nowMillis);
    } else {
      arrive(delivery, Arrival.fresh(weigh(delivery), place, clock.getAsLong()), isUntried);
    }
  }

  /** Sorts a delivery whose receiver may have earlier ones in an overflow. */
  private void sortOverflowing(
      Overflow line,
      Delivery delivery,
      @Nullable ReceiverQueue known,
      boolean isUntried,
      long nowMillis) {
    DuePlace place = DuePlace.of(delivery);
    int count = stragglers == null ? Arrival.MANY : stragglers.countOf(delivery);
    Arrival arrival = Arrival.late(Math.max(weigh(delivery), count), place, clock.getAsLong());
    boolean isOfFew = mayLeaveOverflow(arrival.rank());
    boolean hasTurn = place.isBefore(line.first());
    if (known != null && (known.reaches(place) || hasTurn)) {
      change(known, () -> known.add(delivery, arrival, isUntried, room()));
    } else if (hasTurn && line.returned.size() < maxQueues) {
      ReceiverQueue queue = queueOf(delivery, arrival);
      line.returned.add(queue);
      change(queue, () -> queue.add(delivery, arrival, isUntried, room()));
    } else if (isOfFew && stragglers != null && stragglers.hasFullCount(delivery)) {
      arrive(delivery, arrival, isUntried);
    } else {
      line.add(DueKind.receiverOf(delivery), place, place);
      if (isOfFew && stragglers != null) {
        stragglers.add(arrival.rank(), place, place, nowMillis);
      }
    }
  }

  /**
   * A timer must be the only one of its entity, or it might overtake another. Most groups of calls
   * have one call, so counting them would tell none apart.
   */
  private boolean mayLeaveOverflow(int rank) {
    return !kind.isOfCalls() && rank < (kind == DueKind.TIMERS ? 1 : Arrival.RANKS_OF_FEW);
  }

  /**
   * Returns for how many deliveries this one counts. The sends of one write follow each other and
   * have one time, and the hundredth counts for a hundred. A delivery that keeps failing counts for
   * two at least, so that it comes after all single ones that do not.
   */
  private int weigh(Delivery delivery) {
    boolean isOfSameWrite =
        delivery.getDue() == lastSorted.getDue()
            && delivery.getId().getNumber() > lastSorted.getId().getNumber()
            && delivery.getId().getPersistenceId().equals(lastSorted.getId().getPersistenceId());
    sortedOfWrite = isOfSameWrite ? sortedOfWrite + 1 : 1;
    lastSorted = delivery;
    return Math.max(sortedOfWrite, delivery.getFailures() > 1 ? 2 : 1);
  }

  private ReceiverQueue queueOf(Delivery delivery, Arrival arrival) {
    return queues.computeIfAbsent(
        DueKind.receiverOf(delivery),
        receiver -> new ReceiverQueue(new ReceiverQueue.Name(kind, receiver), arrival));
  }

  private void arrive(Delivery delivery, Arrival arrival, boolean isUntried) {
    ReceiverQueue queue = queueOf(delivery, arrival);
    change(
        queue,
        () -> {
          if (!queue.reaches(arrival.place())) {
            endReturn(queue);
          }
          queue.add(delivery, arrival, isUntried, room());
        });
  }

  private void makeRoom(long nowMillis) {
    while (arrived.size() > maxQueues) {
      ReceiverQueue last = arrived.lastEntry().getValue();
      change(last, () -> giveUp(last, nowMillis));
    }
  }

  private void giveUp(ReceiverQueue queue, long nowMillis) {
    DuePlace from = queue.clear();
    overflow.add(queue.name().receiver(), from, queue.last());
    if (mayLeaveOverflow(queue.arrival().rank())) {
      if (stragglers == null) {
        stragglers = new Stragglers(kind);
      }
      stragglers.add(queue.arrival().rank(), from, queue.last(), nowMillis);
    }
  }

  /** Frees the room of the groups that have begun to fail while they were in memory. */
  private void moveFailing() {
    for (ReceiverQueue queue :
        queues.values().stream().filter(it -> keepsFailing.test(it.name().receiver())).toList()) {
      if (failing.returned.add(queue)) {
        change(queue, () -> overflow.returned.remove(queue));
      }
      if (failing.returned.size() > maxQueues && !queue.hasBegun()) {
        change(queue, () -> failing.add(queue.name().receiver(), queue.clear(), queue.last()));
      }
    }
  }

  private void endReturn(ReceiverQueue queue) {
    overflow.returned.remove(queue);
    failing.returned.remove(queue);
  }

  /** Takes a delivery that has left the index. */
  void remove(Delivery delivery) {
    if (stragglers != null) {
      stragglers.left(delivery);
    }
    ReceiverQueue queue = queues.get(DueKind.receiverOf(delivery));
    if (queue != null) {
      change(queue, () -> queue.remove(DuePlace.of(delivery)));
    }
  }

  /** Takes a delivery that has changed, and has kept its place. */
  void update(Delivery delivery) {
    Optional.ofNullable(queues.get(DueKind.receiverOf(delivery)))
        .flatMap(queue -> queue.find(DuePlace.of(delivery)))
        .ifPresent(item -> item.delivery = delivery);
  }

  /** One range serves all queues whose backlog begins in it, whoever has asked for the range. */
  void add(DueFeed.Range range, long nowMillis) {
    if (range.index() != kind.index()) {
      return;
    }
    List<ReceiverQueue> served =
        queues.values().stream().filter(queue -> range.covers(queue.backlog())).toList();
    for (ReceiverQueue queue : served) {
      queue.readUntil(range.until());
      toRefill.remove(queue);
    }
    if (range.covers(unread)) {
      unread = range.until();
    }
    List<Overflow> lines =
        Stream.of(overflow, failing).filter(it -> range.covers(it.first())).toList();
    lines.forEach(it -> it.readUntil(range.until()));
    if (stragglers != null) {
      stragglers.read(range);
    }
    for (Delivery delivery : range.deliveries()) {
      if (DueKind.of(delivery) == kind && isRead(delivery)) {
        sort(delivery, false, nowMillis);
      }
    }
    served.forEach(queue -> change(queue, () -> {}));
    lines.forEach(Overflow::forgetRead);
    makeRoom(nowMillis); // only now, as a queue that is half served does not know its first place
    if (overflow.isEmpty()) {
      stragglers = null;
    }
  }

  /** Makes a change to a queue, and notes what follows from it. */
  void change(ReceiverQueue queue, Runnable change) {
    arrived.remove(queue.arrival(), queue);

    change.run();

    if (queue.needsBacklog(room())) {
      toRefill.add(queue);
    } else {
      toRefill.remove(queue);
    }
    if (queue.size() == 0 && !queue.hasBacklog()) {
      queues.remove(queue.name().receiver(), queue);
      endReturn(queue);
    } else if (!queue.hasBegun()
        && !overflow.returned.contains(queue)
        && !failing.returned.contains(queue)) {
      arrived.put(queue.arrival(), queue);
    }
    onChange.accept(queue);
  }

  /** Leaves all deliveries of a receiver on disk for a while, in their order. */
  void skip(ReceiverQueue queue, long untilMillis) {
    skipped.add(queue.name().receiver(), untilMillis);
    change(queue, () -> skipped.passOver(queue.clear()));
  }

  /** Returns when {@link #nextRead} has something, unless the queues change before. */
  long nextReadMillis() {
    return reads.stream().mapToLong(this::millisOf).min().orElseThrow();
  }

  /**
   * A read of an overflow is worth several new queues. Calls have few queues, and so refill most of
   * them at once.
   */
  private long millisOf(Read read) {
    return switch (read) {
      case UNREAD -> Math.min(kind.dueAt(unread), endOfSkipMillis());
      case BACKLOG -> toRefill.isEmpty() ? Long.MAX_VALUE : 0;
      case OVERFLOW ->
          overflow.needsRead(kind.hasGroups() ? maxQueues / 4 : maxQueues * 3 / 4)
              ? 0
              : Long.MAX_VALUE;
      case FAILING -> failing.needsRead(maxQueues * 3 / 4) ? 0 : Long.MAX_VALUE;
      case STRAGGLERS -> firstStraggler().isEmpty() ? Long.MAX_VALUE : 0;
    };
  }

  /** Stragglers are read if there is room for several, or if they would displace other queues. */
  private Optional<DuePlace> firstStraggler() {
    return stragglers == null
        ? Optional.empty()
        : stragglers.nextRead(
            arrived.size() > maxQueues / 2 ? arrived.lastKey().rank() : Integer.MAX_VALUE);
  }

  /**
   * Skipped receivers also wait until all that was due by the end of their pause has had a turn.
   */
  private long endOfSkipMillis() {
    return skipped.untilMillis() <= unread.min(overflow.first()).time()
        ? skipped.untilMillis()
        : Long.MAX_VALUE;
  }

  /** Returns the place from which to read. */
  Optional<DuePlace> nextRead(long nowMillis) {
    if (kind.hasGroups() && !overflow.isEmpty() && clock.getAsLong() >= nextMoveNanos) {
      nextMoveNanos = clock.getAsLong() + MOVE_PAUSE_NANOS;
      moveFailing();
    }
    for (int i = 0; i < reads.size(); i++) {
      Read read = reads.remove();
      reads.add(read);
      if (millisOf(read) <= nowMillis) {
        return Optional.of(
            switch (read) {
              case UNREAD -> firstUnread(nowMillis);
              case BACKLOG -> firstToRefill();
              case OVERFLOW -> overflow.first();
              case FAILING -> failing.first();
              case STRAGGLERS -> firstStraggler().orElseThrow();
            });
      }
    }
    return Optional.empty();
  }

  private DuePlace firstUnread(long nowMillis) {
    if (endOfSkipMillis() <= nowMillis) {
      unread = unread.min(skipped.clear());
    }
    return unread;
  }

  private DuePlace firstToRefill() {
    ReceiverQueue queue = toRefill.iterator().next();
    DuePlace from = queue.backlog();
    change(queue, () -> {}); // it may have enough, if there are more queues
    return from;
  }
}
