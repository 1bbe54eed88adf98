package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides which call of one kind begins next on a node. Shards take turns, and so do new calls and
 * retries. Kinds share no room, with each other or with the {@link Turns} of sends and timers.
 * Belongs to the {@link LeaderWork}.
 */
final class CallTurns {
  /** After so many failed attempts in a row, the other system counts as down. */
  static final int FAILURES_OF_OUTAGE = 32;

  /** The retries that begin in a second while the other system is down. */
  static final int RETRIES_IN_OUTAGE = 50;

  /** With so many outcomes on their way to entities, no further call begins. */
  static final int MAX_DELIVERING = 128;

  /** The calls that are being given up. They need a thread, but not the function. */
  private static final int MAX_ENDING = 32;

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** The shard of a queue. */
  interface Sender {
    /** Begins an attempt, and later calls {@link Turn#end}. */
    void attempt(ReceiverQueue queue, ReceiverQueue.Item item, Turn turn);
  }

  /** The kinds of attempt. */
  enum Purpose {
    FIRST,
    RETRY,
    /** The call is given up, or its time is over. */
    ENDING
  }

  /** An attempt that is under way. */
  final class Turn {
    private final Purpose purpose;

    private Turn(Purpose purpose) {
      this.purpose = purpose;
    }

    Purpose purpose() {
      return purpose;
    }

    /** Notes whether the other system has answered, with a result or a final failure. */
    void note(boolean isAnswered) {
      if (purpose != Purpose.ENDING) {
        failuresInRow = isAnswered ? 0 : Math.min(failuresInRow + 1, FAILURES_OF_OUTAGE);
      }
      if (purpose == Purpose.RETRY) {
        isLastRetryAnswered = isAnswered;
      }
    }

    /** Gives the room back. */
    void end() {
      underWay.merge(purpose, -1, Integer::sum);
    }
  }

  private final Supplier<CallPolicy> policy;
  private final LongSupplier clock;
  private final LongSupplier timeOfDay;
  private final BiConsumer<Duration, Runnable> scheduler;

  /** The queues that have a next call. */
  private final Map<DueKind, Map<ReceiverQueue, Sender>> ready = new EnumMap<>(DueKind.class);

  private final Deque<DueKind> lines =
      new ArrayDeque<>(
          List.of(
              DueKind.GIVEN_UP_CALLS,
              DueKind.GIVEN_UP_NEW_CALLS,
              DueKind.NEW_CALLS,
              DueKind.FAILED_CALLS));
  private final Map<Purpose, Integer> underWay = new EnumMap<>(Purpose.class);
  private int delivering;
  private int failuresInRow;
  private boolean isLastRetryAnswered;

  private int retriesInSecond;
  private long secondSinceNanos;
  private long secondSinceMillis;
  private boolean hasAlarm;

  /**
   * @param clock monotonic, in nanoseconds
   * @param timeOfDay in milliseconds since 1970
   */
  CallTurns(
      Supplier<CallPolicy> policy,
      LongSupplier clock,
      LongSupplier timeOfDay,
      BiConsumer<Duration, Runnable> scheduler) {
    this.policy = policy;
    this.clock = clock;
    this.timeOfDay = timeOfDay;
    this.scheduler = scheduler;
    lines.forEach(kind -> ready.put(kind, new LinkedHashMap<>()));
  }

  /** Call it after each change of a queue. */
  void update(ReceiverQueue queue, Sender sender, boolean mayBegin) {
    if (mayBegin && queue.next().isPresent()) {
      lineOf(queue.name().kind()).putIfAbsent(queue, sender);
    } else {
      lineOf(queue.name().kind()).remove(queue);
    }
  }

  private Map<ReceiverQueue, Sender> lineOf(DueKind kind) {
    return Objects.requireNonNull(ready.get(kind));
  }

  /** Counts outcomes that set out for their entities, or have ended their first delivery. */
  void addDelivering(int outcomes) {
    delivering += outcomes;
  }

  /** Begins all attempts for which there is room. */
  void begin() {
    int idleLines = 0;
    while (idleLines < lines.size() && delivering < MAX_DELIVERING) {
      DueKind kind = lines.remove();
      lines.add(kind);
      idleLines = beginIn(kind) ? 0 : idleLines + 1;
    }
  }

  /** The attempt changes its queue, which brings the queue to the back of its line. */
  private boolean beginIn(DueKind kind) {
    Map<ReceiverQueue, Sender> line = lineOf(kind);
    if (line.isEmpty()) {
      return false;
    }
    ReceiverQueue queue = line.keySet().iterator().next();
    ReceiverQueue.Item item = queue.next().orElseThrow();
    Purpose purpose = purposeOf(kind, item);
    if (!takeRoom(purpose)) {
      return false;
    }
    Objects.requireNonNull(line.remove(queue)).attempt(queue, item, new Turn(purpose));
    return true;
  }

  private Purpose purposeOf(DueKind kind, ReceiverQueue.Item item) {
    if (kind.isGivenUp() || timeOfDay.getAsLong() >= CallTimes.end(item.delivery, policy.get())) {
      return Purpose.ENDING;
    }
    return kind == DueKind.NEW_CALLS ? Purpose.FIRST : Purpose.RETRY;
  }

  private boolean takeRoom(Purpose purpose) {
    int atOnce = policy.get().atOnce();
    boolean mayCall = count(Purpose.FIRST) + count(Purpose.RETRY) < atOnce;
    boolean hasRoom =
        switch (purpose) {
          case FIRST -> mayCall;
          case RETRY -> mayCall && leavesRoomForNew(atOnce) && takeRetry();
          case ENDING -> count(Purpose.ENDING) < MAX_ENDING;
        };
    if (hasRoom) {
      underWay.merge(purpose, 1, Integer::sum);
    }
    return hasRoom;
  }

  private int count(Purpose purpose) {
    return underWay.getOrDefault(purpose, 0);
  }

  /** Calls that keep timing out would else take all room. */
  private boolean leavesRoomForNew(int atOnce) {
    return isLastRetryAnswered || count(Purpose.RETRY) < Math.max(1, atOnce / 2);
  }

  /**
   * A second ends by either clock, so that a test which moves only the time of day need not wait.
   */
  private boolean takeRetry() {
    if (failuresInRow < FAILURES_OF_OUTAGE) {
      retriesInSecond = 0;
      return true;
    }
    long leftNanos = SECOND.toNanos() - (clock.getAsLong() - secondSinceNanos);
    if (retriesInSecond == 0
        || leftNanos <= 0
        || timeOfDay.getAsLong() - secondSinceMillis >= SECOND.toMillis()) {
      retriesInSecond = 0;
      secondSinceNanos = clock.getAsLong();
      secondSinceMillis = timeOfDay.getAsLong();
    }
    if (retriesInSecond < RETRIES_IN_OUTAGE) {
      retriesInSecond++;
      return true;
    } else if (!hasAlarm) {
      hasAlarm = true;
      scheduler.accept(Duration.ofNanos(leftNanos), this::onAlarm);
    }
    return false;
  }

  private void onAlarm() {
    hasAlarm = false;
    begin();
  }
}
