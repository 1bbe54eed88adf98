package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * All {@link DueQueues} of a shard. Each kind of call has its own from its first call on, so that
 * the groups of a kind that is paused or slow keep no other kind on disk.
 */
final class ShardQueues {
  /** The bound of {@link DueQueues} for one kind, in all shards together; and the least in one. */
  private static final int MAX_QUEUES = 16_384;

  private static final int MIN_QUEUES = 128;

  /** The same bound for the groups of one kind of call, in one shard. */
  private static final int MAX_GROUPS = 64;

  /** Further kinds of call share their queues. */
  private static final int MAX_OWN = 2 * RowLimits.MAX_KINDS_OF_CALL;

  private record OfCall(DueKind kind, String call) {}

  private final LongSupplier clock;
  private final Consumer<ReceiverQueue> onCalls;
  private final Function<String, FailingGroups> failingOfCall;
  private final Map<DueKind, DueQueues> shared = new EnumMap<>(DueKind.class);
  private final Map<OfCall, DueQueues> own = new HashMap<>();

  /** In the order in which they may read. */
  private final Deque<DueQueues> all = new ArrayDeque<>();

  /**
   * @param onCalls gets each changed queue of calls, and {@code onOthers} any other
   */
  ShardQueues(
      int shards,
      IntUnaryOperator limits,
      LongSupplier clock,
      Consumer<ReceiverQueue> onCalls,
      Consumer<ReceiverQueue> onOthers,
      Function<String, FailingGroups> failingOfCall) {
    this.failingOfCall = failingOfCall;
    this.clock = clock;
    this.onCalls = onCalls;
    for (DueKind kind : DueKind.values()) {
      shared.put(
          kind,
          new DueQueues(
              kind,
              limits.applyAsInt(Math.max(MIN_QUEUES, MAX_QUEUES / shards)),
              clock,
              kind.isOfCalls() ? onCalls : onOthers));
    }
    all.addAll(shared.values());
  }

  DueQueues of(DueKind kind) {
    return Objects.requireNonNull(shared.get(kind));
  }

  DueQueues of(ReceiverQueue queue) {
    DueKind kind = queue.name().kind();
    return kind.hasGroups() ? ofCall(kind, DueKind.callOf(queue.name())) : of(kind);
  }

  DueQueues of(Delivery delivery) {
    DueKind kind = DueKind.of(delivery);
    return kind.hasGroups() ? ofCall(kind, delivery.getCall().getKind()) : of(kind);
  }

  /** The shared queues read the whole index, and so come upon the first call of each kind. */
  private DueQueues ofCall(DueKind kind, String call) {
    OfCall name = new OfCall(kind, call);
    DueQueues queues = own.get(name);
    if (queues == null && own.size() < MAX_OWN) {
      queues = new DueQueues(kind, MAX_GROUPS, clock, onCalls, failingOfCall.apply(call)::has);
      queues.skipReadOf(of(kind));
      own.put(name, queues);
      all.add(queues);
    }
    return queues == null ? of(kind) : queues;
  }

  /** Gives each its part of a range, except for the kinds that are held back. */
  void add(DueFeed.Range range, long nowMillis, Predicate<DueKind> isHeldBack) {
    Map<DueQueues, List<Delivery>> parts = new HashMap<>();
    range
        .deliveries()
        .forEach(it -> parts.computeIfAbsent(of(it), any -> new ArrayList<>()).add(it));
    for (DueQueues queues : all) {
      if (isHeldBack.test(queues.kind())) {
        continue;
      }
      queues.add(
          new DueFeed.Range(
              range.index(), range.from(), range.until(), parts.getOrDefault(queues, List.of())),
          nowMillis);
    }
  }

  Collection<DueQueues> all() {
    return all;
  }

  /** Returns the queues whose turn it is to read. */
  DueQueues nextReader() {
    DueQueues next = all.remove();
    all.add(next);
    return next;
  }
}
