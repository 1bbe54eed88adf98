package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sorts a shard's due deliveries of one kind into a {@link ReceiverQueue} for each receiver. The
 * index has them by time. This class reads past a receiver's backlog once, and comes back for the
 * backlog when that receiver needs more. So a backlog hides no other delivery, and takes no heap.
 */
final class DueQueues {
  /** The most deliveries in memory for one receiver. It falls as more queues are in use. */
  private static final int ROOM = 128;

  private static final int LEAST_ROOM = 4;

  private final DueKind kind;
  private final int maxQueues;
  private final Consumer<ReceiverQueue> onChange;
  private final Map<String, ReceiverQueue> queues = new LinkedHashMap<>();

  /** The queues that need more of their backlog, in the order in which they get it. */
  private final Set<ReceiverQueue> toRefill = new LinkedHashSet<>();

  private final SkippedReceivers skipped = new SkippedReceivers();

  /** Each delivery before this place belongs to a queue, or to a skipped receiver. */
  private DuePlace unread = DuePlace.BEFORE_ALL;

  private boolean isTurnOfBacklogs;

  /**
   * @param onChange gets each queue that may have another next delivery
   */
  DueQueues(DueKind kind, int maxQueues, Consumer<ReceiverQueue> onChange) {
    this.kind = kind;
    this.maxQueues = maxQueues;
    this.onChange = onChange;
  }

  /** Forgets everything, and reads the index again. */
  void clear() {
    List.copyOf(queues.values()).forEach(queue -> change(queue, queue::clear));
    skipped.clear();
    unread = DuePlace.BEFORE_ALL;
  }

  /** Returns whether a receiver that makes no progress should give its memory up. */
  boolean isCrowded() {
    return queues.size() > maxQueues / 2;
  }

  private int room() {
    return Math.min(ROOM, maxQueues * LEAST_ROOM / Math.max(1, queues.size()));
  }

  /** The first attempt of a send is due whatever clocks say. */
  private long dueAt(DuePlace place) {
    return kind == DueKind.NEW_SENDS && !place.equals(DuePlace.AFTER_ALL) ? 0 : place.time();
  }

  /** Takes a delivery that is in the index. It does no harm to give it twice. */
  void add(Delivery delivery, boolean isUntried, long nowMillis) {
    DuePlace place = DuePlace.of(delivery);
    String receiver = Attempts.receiverOf(delivery.getId());
    ReceiverQueue known = queues.get(receiver);
    if (!place.isBefore(unread) && (known == null || known.last().isBefore(place))) {
      return;
    } else if (known == null && skipped.mayHave(receiver)) {
      skipped.passOver(place);
    } else if (dueAt(place) > nowMillis || (known == null && queues.size() >= maxQueues)) {
      unread = unread.min(place);
    } else {
      ReceiverQueue queue =
          queues.computeIfAbsent(
              receiver, id -> new ReceiverQueue(new ReceiverQueue.Name(kind, id)));
      change(queue, () -> queue.add(delivery, isUntried, room()));
    }
  }

  void remove(Delivery delivery) {
    ReceiverQueue queue = queues.get(Attempts.receiverOf(delivery.getId()));
    if (queue != null) {
      change(queue, () -> queue.remove(DuePlace.of(delivery)));
    }
  }

  /** Takes a delivery that has changed, and has kept its place. */
  void update(Delivery delivery) {
    Optional.ofNullable(queues.get(Attempts.receiverOf(delivery.getId())))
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
    for (Delivery delivery : range.deliveries()) {
      if (DueKind.of(delivery) == kind) {
        add(delivery, false, nowMillis);
      }
    }
    served.forEach(queue -> change(queue, () -> {}));
  }

  /** Makes a change to a queue, and notes what follows from it. */
  void change(ReceiverQueue queue, Runnable change) {

    change.run();

    if (queue.needsBacklog(room())) {
      toRefill.add(queue);
    } else {
      toRefill.remove(queue);
    }
    if (queue.size() == 0 && !queue.hasBacklog()) {
      queues.remove(queue.name().receiver(), queue);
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
    return toRefill.isEmpty() ? unreadMillis() : 0;
  }

  /** A read is worth several new queues. */
  private long unreadMillis() {
    return queues.size() > maxQueues * 3 / 4
        ? Long.MAX_VALUE
        : Math.min(dueAt(unread), skipped.untilMillis());
  }

  /** Returns the place from which to read. Backlogs and unread deliveries take turns. */
  Optional<DuePlace> nextRead(long nowMillis) {
    isTurnOfBacklogs = !isTurnOfBacklogs;
    if (unreadMillis() > nowMillis || (isTurnOfBacklogs && !toRefill.isEmpty())) {
      return toRefill.isEmpty() ? Optional.empty() : Optional.of(firstToRefill());
    } else if (skipped.untilMillis() <= unread.time() && skipped.untilMillis() <= nowMillis) {
      unread = unread.min(skipped.clear());
    }
    return Optional.of(unread);
  }

  private DuePlace firstToRefill() {
    ReceiverQueue queue = toRefill.iterator().next();
    DuePlace from = queue.backlog();
    change(queue, () -> {}); // it may have enough, if there are more queues
    return from;
  }
}
