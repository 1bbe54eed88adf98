package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.FailedAttempt;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import io.troupe.sharding.internal.shard.machine.rows.RowCounts.Count;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.KeySource;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The sends and timers of a shard. */
final class WaitingRows {
  /** The most that a delivery's field tag and length take in an answer. */
  private static final int OVERHEAD_BYTES = 8;

  private final RowKeys keys;
  private final Overlay overlay;
  private final Counters counters;
  private final Digest digest;
  private final RowCounts counts;
  private final DueIndex due;
  private final FilteredKeys timers;
  private final FilteredKeys lastsOfPairs;
  private final Pairs pairs;
  private final Sweep sweep;

  WaitingRows(
      RowKeys keys,
      Overlay overlay,
      Counters counters,
      Digest digest,
      RowCounts counts,
      DueIndex due,
      RowFilters filters) {
    this.keys = keys;
    this.overlay = overlay;
    this.counters = counters;
    this.digest = digest;
    this.counts = counts;
    this.due = due;
    this.timers =
        filters.add(
            keys.allDeliveries(),
            KeySource.OWN_KEY,
            () -> counts.get(Count.SENDS) + counts.get(Count.TIMERS));
    this.lastsOfPairs =
        filters.add(keys.allPairs(), KeySource.OWN_KEY, () -> counts.get(Count.SENDS));
    this.pairs = new Pairs(keys, overlay, lastsOfPairs);
    this.sweep = new Sweep(overlay);
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  void reset() {
    sweep.reset();
  }

  /** Returns the timer with a name, whatever its number is. */
  Optional<Delivery> timer(String persistenceId, String name) {
    return timers
        .get(keys.timer(persistenceId, name))
        .map(value -> Overlay.parse(value, Delivery.parser()));
  }

  /** Returns a send or a timer, if it waits with this number. */
  Optional<Delivery> get(DeliveryId id) {
    return due.inMemory(id)
        .or(() -> overlay.get(keys.delivery(id), Delivery.parser()))
        .filter(found -> found.getId().getNumber() == id.getNumber());
  }

  /** Only an operator names a delivery by its number alone, and mostly one of the oldest. */
  Optional<Delivery> find(String persistenceId, long number) {
    return due.idInMemory(number)
        .filter(id -> id.getPersistenceId().equals(persistenceId))
        .flatMap(this::get)
        .or(() -> search(persistenceId, number));
  }

  /** Looks through all deliveries of an id. */
  private Optional<Delivery> search(String persistenceId, long number) {
    List<Delivery> found = new ArrayList<>(1);
    byte[] prefix = keys.deliveries(persistenceId);
    overlay.scan(
        prefix,
        prefix,
        (key, value) -> {
          Delivery delivery = Overlay.parse(value, Delivery.parser());
          if (delivery.getId().getNumber() == number) {
            found.add(delivery);
          }
          return found.isEmpty();
        });
    return found.stream().findFirst();
  }

  boolean hasSend(long number) {
    return counts.get(Count.SENDS) > 0 && pairs.has(number);
  }

  /** Stores a send that does not exist, or a timer whose name is free. */
  void add(Delivery delivery) {
    DeliveryId id = delivery.getId();
    byte[] key = keys.delivery(id);
    byte[] value = delivery.toByteArray();
    digest.add(value);
    sweep.added(key);
    if (id.hasTimer()) {
      timers.add(key, value);
      counts.add(Count.TIMERS, 1);
      due.add(delivery);
      return;
    }
    overlay.add(key, value);
    counts.add(Count.SENDS, 1);
    Pairs.Neighbours neighbours = pairs.add(id);
    if (neighbours.previous() == Pairs.NONE) {
      due.add(delivery);
      if (neighbours.next() != Pairs.NONE) {
        due.remove(inSamePair(id, neighbours.next()));
      }
    }
  }

  /** Deletes a send or a timer, which must be given as it is stored. */
  void remove(Delivery delivery) {
    DeliveryId id = delivery.getId();
    byte[] key = keys.delivery(id);
    digest.add(key);
    overlay.remove(key, delivery.getSerializedSize());
    if (id.hasTimer()) {
      counts.add(Count.TIMERS, -1);
      due.remove(delivery);
      return;
    }
    counts.add(Count.SENDS, -1);
    counters.pass(counters.passed() + 1); // see Horizons
    Pairs.Neighbours neighbours = pairs.remove(id);
    if (neighbours.previous() == Pairs.NONE) {
      due.remove(delivery);
      if (neighbours.next() != Pairs.NONE) {
        due.add(inSamePair(id, neighbours.next()));
      }
    }
  }

  private Delivery inSamePair(DeliveryId send, long number) {
    return overlay
        .get(keys.send(send.getPersistenceId(), send.getReceiver(), number), Delivery.parser())
        .orElseThrow(() -> keys.shard().missing("send " + number));
  }

  /** Notes a failure, unless the delivery waits no more or is not its pair's first. */
  void fail(FailedAttempt attempt) {
    DeliveryId id = attempt.getId();
    Delivery before = get(id).orElse(null);
    if (before == null || (!id.hasTimer() && !pairs.isFirst(id.getNumber()))) {
      return;
    } else if (attempt.hasPause() && !CallRows.isOpen(before)) {
      return;
    }
    String why = attempt.getWhy();
    Delivery after =
        before.toBuilder()
            .setFailures(Math.min(before.getFailures(), Integer.MAX_VALUE - 1) + 1)
            .setNextAttempt(attempt.getNextAttempt())
            .setLastFailure(why.substring(0, Math.min(why.length(), RowLimits.MAX_REASON_CHARS)))
            .build();
    replace(before, attempt.hasPause() ? CallRows.paused(after, attempt) : after);
  }

  /** Changes a send or a timer, which must be given as it is stored, and keeps its id. */
  void replace(Delivery before, Delivery after) {
    DeliveryId id = before.getId();
    byte[] key = keys.delivery(id);
    byte[] value = after.toByteArray();
    digest.add(value);
    overlay.put(key, value);
    if (id.hasTimer() || pairs.isFirst(id.getNumber())) {
      due.replace(before, after);
    }
  }

  /** Returns the last send that waits in a pair. */
  Optional<Delivery> lastSend(String sender, String receiver) {
    return lastsOfPairs
        .get(keys.pair(sender, receiver))
        .flatMap(
            last -> overlay.get(keys.send(sender, receiver, last.getLong(0)), Delivery.parser()));
  }

  /** Deletes the first few deliveries of an id, and returns whether there were any. */
  boolean removeSome(String persistenceId) {
    if (isEmpty()) {
      return false;
    }
    List<Map.Entry<byte[], ByteBuffer>> some = sweep.next(keys.deliveries(persistenceId));
    some.forEach(entry -> remove(Overlay.parse(entry.getValue(), Delivery.parser())));
    return !some.isEmpty();
  }

  /** Deletes the deliveries in a range that are not kept. */
  void removeAll(EndedDeliveries range) {
    if (isEmpty()) {
      return;
    }
    String id = range.getPersistenceId();
    Set<Long> kept = new HashSet<>(range.getKeptList());
    byte[] last = keyOf(id, range.getTo());
    List<Delivery> ended = new ArrayList<>();
    overlay.scan(
        range.hasAfter() ? keyAfter(id, range.getAfter()) : keys.deliveries(id),
        keys.deliveries(id),
        (key, value) -> {
          if (range.hasTo() && Arrays.compareUnsigned(key, last) > 0) {
            return false;
          }
          Delivery delivery = Overlay.parse(value, Delivery.parser());
          return kept.contains(delivery.getId().getNumber()) || ended.add(delivery);
        });
    ended.forEach(this::remove);
  }

  private byte[] keyOf(String persistenceId, DeliveryId id) {
    return keys.delivery(id.toBuilder().setPersistenceId(persistenceId).build());
  }

  private byte[] keyAfter(String persistenceId, DeliveryId id) {
    byte[] key = keyOf(persistenceId, id);
    return Arrays.copyOf(key, key.length + 1);
  }

  boolean hasAny(String persistenceId) {
    return !isEmpty() && sweep.hasAny(keys.deliveries(persistenceId));
  }

  private boolean isEmpty() {
    return counts.get(Count.SENDS) == 0 && counts.get(Count.TIMERS) == 0;
  }

  Deliveries read(ReadDeliveries query) {
    byte[] prefix = keys.deliveries(query.getPersistenceId());
    byte[] from = query.hasAfter() ? keyAfter(query.getPersistenceId(), query.getAfter()) : prefix;
    Deliveries.Builder answer = Deliveries.newBuilder().setIsEnd(true);
    int[] bytes = {0};
    overlay.scan(
        from,
        prefix,
        (key, value) -> {
          bytes[0] += value.remaining() + OVERHEAD_BYTES;
          if (bytes[0] > PageBuilder.MAX_BYTES && answer.getDeliveriesCount() > 0) {
            answer.setIsEnd(false);
          } else {
            answer.addDeliveries(Overlay.parse(value, Delivery.parser()));
          }
          return answer.getIsEnd();
        });
    return answer.build();
  }
}
