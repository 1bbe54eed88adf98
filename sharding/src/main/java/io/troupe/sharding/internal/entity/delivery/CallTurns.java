package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which call of one kind begins next on a node. Groups take turns, and so do the shards of
 * a group, and its new calls and its retries. A group may use all the room until it fails. Kinds
 * share no room, with each other or with the {@link Turns} of sends and timers. Belongs to the
 * {@link LeaderWork}.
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

  /** Retries in an outage begin in batches, so that their failures share a write. */
  private static final long OUTAGE_STEP_MILLIS = 200;

  /**
   * Attempts reach the other system less evenly than they begin, so a part of a rate stays unused.
   */
  private static final double USED_PART_OF_RATE = 0.95;

  /** An alarm may be so late without a loss of rate. */
  private static final double BURST_SECONDS = 0.03;

  /** The shard of a queue. */
  interface Sender {
    /** Begins an attempt, and later calls {@link Turn#end}. */
    void attempt(ReceiverQueue queue, ReceiverQueue.Item item, Turn turn);
  }

  /**
   * The limits of a kind, which may change.
   *
   * @param asksEntities whether attempts are asks, which a receiver can stash without failing
   * @param share this node's part of the policy's rate
   */
  record Limits(Supplier<CallPolicy> policy, BooleanSupplier asksEntities, DoubleSupplier share) {}

  /** The kinds of attempt. */
  enum Purpose {
    FIRST,
    RETRY,
    /** The call is given up, or its time or its attempts are used up. */
    ENDING
  }

  /**
   * All groups in a line need the same room, so only the first is looked at. A busy group has an
   * attempt under way.
   */
  private enum Line {
    ENDING,
    IDLE,
    BUSY,
    FAILING_IDLE,
    FAILING_BUSY,
    RETRYING_IDLE,
    RETRYING_BUSY,
    /** The retry of an idle group that has failed only once. */
    RETRYING_ONCE
  }

  /** The new calls of a group, or its retries. It is forgotten when none is due or under way. */
  private final class Group {
    private final ReceiverQueue.Name name;

    /** The queues that have a next call. */
    private final Map<ReceiverQueue, Sender> ready = new LinkedHashMap<>(2);

    private @Nullable Line line;
    private int underWay;
    private boolean isFailing;

    /** A slow failure counts until then, also if other calls of the group are answered. */
    private long doubtUntilNanos = Long.MIN_VALUE;

    private Group(ReceiverQueue.Name name) {
      this.name = name;
      this.isFailing = name.kind() == DueKind.FAILED_CALLS || failingGroups.has(name.receiver());
    }

    private ReceiverQueue first() {
      return ready.keySet().iterator().next();
    }
  }

  /** An attempt that is under way. */
  final class Turn {
    private final Purpose purpose;
    private final Group group;
    private final long beganNanos = clock.getAsLong();

    private Turn(Purpose purpose, Group group) {
      this.purpose = purpose;
      this.group = group;
    }

    Purpose purpose() {
      return purpose;
    }

    /**
     * Notes whether the other system has answered, with a result or a final failure. Call it before
     * {@link #end}.
     */
    void note(boolean isAnswered) {
      if (purpose == Purpose.ENDING) {
        return;
      }
      long now = clock.getAsLong();
      failingGroups.note(group.name.receiver(), isAnswered);
      failuresInRow = isAnswered ? 0 : Math.min(failuresInRow + 1, FAILURES_OF_OUTAGE);
      if (!isAnswered) {
        group.doubtUntilNanos = Math.max(group.doubtUntilNanos, now + 2 * (now - beganNanos));
      }
      change(group, 0, !isAnswered || now < group.doubtUntilNanos);
    }

    /** Gives the room back. */
    void end() {
      underWay.merge(purpose, -1, Integer::sum);
      if (purpose != Purpose.ENDING) {
        change(group, -1, group.isFailing);
      }
    }
  }

  private final Limits limits;
  private final LongSupplier clock;
  private final LongSupplier timeOfDay;
  private final BiConsumer<Duration, Runnable> scheduler;
  private final FailingGroups failingGroups = new FailingGroups();
  private final TokenBucket rate;
  private final TokenBucket retriesInOutage;
  private final Map<ReceiverQueue.Name, Group> groups = new HashMap<>();
  private final Map<Line, Set<Group>> lines = new EnumMap<>(Line.class);

  /** Groups that do not fail get five turns for each of a group that does. */
  private final Deque<Line> order = new ArrayDeque<>(List.of(Line.ENDING));

  private final Map<Purpose, Integer> underWay = new EnumMap<>(Purpose.class);

  /** For each entity, the outcomes in their first delivery. */
  private final Map<String, Integer> deliveringTo = new HashMap<>();

  private int delivering;
  private int underWayOfFailing;
  private int failuresInRow;
  private long alarmNanos = Long.MAX_VALUE;

  /**
   * @param clock monotonic, in nanoseconds
   * @param timeOfDay in milliseconds since 1970
   */
  CallTurns(
      Limits limits,
      LongSupplier clock,
      LongSupplier timeOfDay,
      BiConsumer<Duration, Runnable> scheduler) {
    this.limits = limits;
    this.clock = clock;
    this.timeOfDay = timeOfDay;
    this.scheduler = scheduler;
    this.rate = new TokenBucket(clock, timeOfDay);
    this.retriesInOutage = new TokenBucket(clock, timeOfDay);
    for (Line failing :
        List.of(
            Line.RETRYING_ONCE,
            Line.FAILING_IDLE,
            Line.RETRYING_IDLE,
            Line.FAILING_BUSY,
            Line.RETRYING_BUSY)) {
      order.addAll(List.of(Line.IDLE, Line.BUSY, failing));
    }
    order.forEach(line -> lines.put(line, new LinkedHashSet<>()));
  }

  FailingGroups failingGroups() {
    return failingGroups;
  }

  /** Call it after each change of a queue. */
  void update(ReceiverQueue queue, Sender sender, boolean mayBegin) {
    Group group = groups.get(queue.name());
    if (mayBegin && queue.next().isPresent()) {
      group = groups.computeIfAbsent(queue.name(), Group::new);
      group.ready.putIfAbsent(queue, sender);
    } else if (group == null) {
      return;
    } else {
      group.ready.remove(queue);
    }
    lineUp(group);
  }

  private void change(Group group, int attempts, boolean isFailing) {
    underWayOfFailing -= group.isFailing ? group.underWay : 0;
    group.underWay += attempts;
    group.isFailing = isFailing;
    underWayOfFailing += group.isFailing ? group.underWay : 0;
    lineUp(group);
  }

  private void lineUp(Group group) {
    Line wanted = group.ready.isEmpty() ? null : lineOf(group);
    if (group.line != null && group.line != wanted) {
      groupsIn(group.line).remove(group);
    }
    group.line = wanted;
    if (wanted != null) {
      groupsIn(wanted).add(group);
    } else if (group.underWay == 0) {
      groups.remove(group.name);
    }
  }

  private Line lineOf(Group group) {
    Purpose purpose = purposeOf(group);
    boolean isBusy = group.underWay > 0;
    if (purpose == Purpose.ENDING) {
      return Line.ENDING;
    } else if (!group.isFailing) {
      return isBusy ? Line.BUSY : Line.IDLE;
    } else if (purpose == Purpose.FIRST) {
      return isBusy ? Line.FAILING_BUSY : Line.FAILING_IDLE;
    } else if (isBusy) {
      return Line.RETRYING_BUSY;
    }
    return failingGroups.has(group.name.receiver()) ? Line.RETRYING_IDLE : Line.RETRYING_ONCE;
  }

  private Set<Group> groupsIn(Line line) {
    return Objects.requireNonNull(lines.get(line));
  }

  /** Returns whether an outcome may set out. An entity that is slow leaves room for the others. */
  boolean beginDelivery(String entity) {
    if (deliveringTo.getOrDefault(entity, 0) >= Turns.WINDOW_OF_RECEIVER) {
      return false;
    }
    deliveringTo.merge(entity, 1, Integer::sum);
    delivering++;
    return true;
  }

  void endDelivery(String entity) {
    deliveringTo.computeIfPresent(entity, (id, count) -> count == 1 ? null : count - 1);
    delivering--;
  }

  /** Begins all attempts for which there is room. */
  void begin() {
    int idleLines = 0;
    while (idleLines < order.size() && delivering < MAX_DELIVERING && !groups.isEmpty()) {
      Line line = order.remove();
      order.add(line);
      idleLines = beginIn(line) ? 0 : idleLines + 1;
    }
  }

  /** The attempt changes its queue, which brings the queue and the group to the back. */
  private boolean beginIn(Line line) {
    if (groupsIn(line).isEmpty()) {
      return false;
    }
    Group group = groupsIn(line).iterator().next();
    Purpose purpose = purposeOf(group);
    if (lineOf(group) != line) {
      lineUp(group);
      return true;
    } else if (!takeRoom(line, purpose)) {
      return false;
    }
    ReceiverQueue queue = group.first();
    Sender sender = Objects.requireNonNull(group.ready.remove(queue));
    groupsIn(line).remove(group);
    change(group, purpose == Purpose.ENDING ? 0 : 1, group.isFailing);
    sender.attempt(queue, queue.next().orElseThrow(), new Turn(purpose, group));
    return true;
  }

  /** A queue may lack its next call while a range of the index is added. */
  private Purpose purposeOf(Group group) {
    ReceiverQueue.Item next = group.first().next().orElse(null);
    CallPolicy policy = limits.policy().get();
    boolean isOver =
        next != null
            && (timeOfDay.getAsLong() >= CallTimes.end(next.delivery, policy)
                || CallTimes.hasNoAttemptLeft(next.delivery, policy, 0));
    if (isOver || group.name.kind().isGivenUp()) {
      return Purpose.ENDING;
    }
    return group.name.kind() == DueKind.NEW_CALLS ? Purpose.FIRST : Purpose.RETRY;
  }

  /**
   * Failing groups share half of the room, and seven eighths if each has one attempt. The last
   * sixteenth of those is for groups that have failed only once.
   */
  private boolean takeRoom(Line line, Purpose purpose) {
    int all = limits.policy().get().atOnce();
    int most = Math.max(1, all * 7 / 8);
    int calling = count(Purpose.FIRST) + count(Purpose.RETRY);
    boolean hasRoom =
        switch (line) {
          case ENDING -> count(Purpose.ENDING) < MAX_ENDING;
          case IDLE -> calling < all;
          case BUSY -> calling < (limits.asksEntities().getAsBoolean() ? most : all);
          case RETRYING_ONCE -> calling < all && underWayOfFailing < most;
          case FAILING_IDLE, RETRYING_IDLE ->
              calling < all && underWayOfFailing < Math.max(1, all * 13 / 16);
          case FAILING_BUSY, RETRYING_BUSY -> calling < all && underWayOfFailing < all / 2;
        };
    if (!hasRoom
        || (line != Line.ENDING
            && !takeTokens(purpose == Purpose.RETRY && line != Line.IDLE && line != Line.BUSY))) {
      return false;
    }
    underWay.merge(purpose, 1, Integer::sum);
    return true;
  }

  private int count(Purpose purpose) {
    return underWay.getOrDefault(purpose, 0);
  }

  private boolean takeTokens(boolean isRetryOfFailing) {
    boolean isPaced = isInOutage() && isRetryOfFailing;
    long waitMillis = rateWaitMillis();
    if (waitMillis == 0
        && isPaced
        && retriesInOutage.waitMillis(RETRIES_IN_OUTAGE, RETRIES_IN_OUTAGE) > 0) {
      waitMillis = OUTAGE_STEP_MILLIS;
    }
    if (waitMillis > 0) {
      wakeWithin(Duration.ofMillis(waitMillis));
      return false;
    } else if (isPaced) {
      retriesInOutage.take();
    }
    rate.take();
    return true;
  }

  /** Returns whether due calls may lack room because of asks, which may be stashed. */
  boolean waitsForAsks() {
    return limits.asksEntities().getAsBoolean() && count(Purpose.FIRST) + count(Purpose.RETRY) > 0;
  }

  private boolean isInOutage() {
    return failuresInRow >= FAILURES_OF_OUTAGE;
  }

  /** Returns the time until the policy's rate allows an attempt; 0 if it does now. */
  long rateWaitMillis() {
    OptionalDouble ofCluster = limits.policy().get().perSecond();
    if (ofCluster.isEmpty()) {
      return 0;
    }
    double perSecond = ofCluster.getAsDouble() * USED_PART_OF_RATE * limits.share().getAsDouble();
    return rate.waitMillis(perSecond, 1 + perSecond * BURST_SECONDS);
  }

  private void wakeWithin(Duration time) {
    long atNanos = clock.getAsLong() + time.toNanos();
    if (atNanos + TimeUnit.MILLISECONDS.toNanos(1) < alarmNanos) {
      alarmNanos = atNanos;
      scheduler.accept(time, () -> onAlarm(atNanos));
    }
  }

  private void onAlarm(long atNanos) {
    if (alarmNanos == atNanos) {
      alarmNanos = Long.MAX_VALUE;
      begin();
    }
  }
}
