package io.troupe.sharding.internal.entity.delivery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which attempt of a node begins next. Receivers take turns, and so do the shards that have
 * something for one receiver. A node has only a few hundred attempts under way, so that a flood of
 * timers leaves room for other commands. If receivers must wait in line, the first {@link Arrival}
 * passes them.
 *
 * <p>Overdue timers, floods of timers, and deliveries that keep failing, are background work. They
 * wait in lines of their own, and begin in batches as the node's pace allows. Belongs to the {@link
 * LeaderWork}.
 */
final class Turns {
  /** The attempts that a node has under way for one receiver and one {@link DueKind}. */
  static final int WINDOW_OF_RECEIVER = 32;

  /** An attempt that takes longer no longer keeps those of other receivers from beginning. */
  private static final Duration SLOW = Duration.ofSeconds(1);

  /** With its slow attempts, a window has at most so many times its size under way. */
  private static final int SLOW_FACTOR = 8;

  /** An arrival of many deliveries passes only while fewer do, so that no flood takes all room. */
  private static final int PASSING_OF_MANY = 48;

  /** The same bound for one of few deliveries. The remaining room is for brand-new arrivals. */
  private static final int PASSING_OF_FEW = 80;

  /** A timer that is later than this is overdue. */
  private static final long OVERDUE_MILLIS = 1_000;

  private static final int ATTEMPTS_IN_BATCH = 10;

  /** So many timers of idle receivers are under way without a turn. Further timers are a flood. */
  private static final int PROMPT_TIMERS = 24;

  /** The node's pace. */
  interface Background {
    /** Runs a step later, where this class runs. The step gets what ends its turn. */
    void inTurn(Consumer<Runnable> step);
  }

  /** The shard of a queue. */
  interface Sender {
    /** Begins an attempt, and later calls {@link Turn#end}. */
    void attempt(ReceiverQueue queue, ReceiverQueue.Item item, Turn turn);
  }

  /** Room for attempts, and the receivers that wait for it. */
  private static final class Window {
    private final int size;
    private final Set<Receiver> line = new LinkedHashSet<>();
    private final Set<Turn> recent = new LinkedHashSet<>();
    private int underWay;

    private Window(int size) {
      this.size = size;
    }

    private boolean hasRoom(long nowNanos) {
      if (recent.size() >= size) {
        Turn oldest = recent.iterator().next();
        if (nowNanos - oldest.beganNanos > SLOW.toNanos()) {
          recent.remove(oldest);
        }
      }
      return recent.size() < size && underWay < size * SLOW_FACTOR;
    }
  }

  private static final class Receiver {
    private final ReceiverQueue.Name name;

    /** The queues that have a next delivery. */
    private final Map<ReceiverQueue, Sender> ready = new LinkedHashMap<>(2);

    private @Nullable Window waitsFor;
    private @Nullable Arrival arrival;
    private int underWay;
    private boolean hasHandledLast;

    /** The time of its next delivery, while it waits in a line. */
    private long dueMillis;

    private Receiver(ReceiverQueue.Name name) {
      this.name = name;
    }

    private ReceiverQueue.Item next() {
      return ready.keySet().iterator().next().next().orElseThrow();
    }

    /** The first retry of a delivery counts as a timer. */
    private boolean isTimed() {
      return name.kind() == DueKind.TIMERS || name.kind() == DueKind.FAILED;
    }
  }

  /** An attempt that is under way. */
  final class Turn {
    private final Receiver receiver;
    private final Window window;
    private final long beganNanos = clock.getAsLong();
    private Runnable onEnd = () -> {};

    private Turn(Receiver receiver, Window window) {
      this.receiver = receiver;
      this.window = window;
    }

    /** Returns whether further deliveries wait for the same receiver. */
    boolean hasOthersBehind() {
      return !receiver.ready.isEmpty();
    }

    void end(boolean isHandled) {
      window.recent.remove(this);
      window.underWay--;
      receiver.underWay--;
      receiver.hasHandledLast = isHandled;
      onEnd.run();
      lineUp(receiver);
    }
  }

  // A receiver that is busy, stashes or fails takes no room from one that is idle.
  private final Window idle = new Window(96);
  private final Window busy = new Window(128);
  private final Window stashing = new Window(512);
  private final Window stashingForLong = new Window(512);
  private final Window failing = new Window(128);
  private final Window overdue = new Window(96);
  private final List<Window> windows = List.of(idle, busy, stashing, stashingForLong);
  private final List<Window> backgroundWindows = List.of(overdue, failing);

  /** Room for receivers that wait in line without any attempt, in the order of their arrivals. */
  private final Window passing = new Window(128);

  private final NavigableMap<Arrival, Receiver> arrivals = new TreeMap<>();
  private final NavigableMap<Arrival, Receiver> backgroundArrivals = new TreeMap<>();

  private final Map<ReceiverQueue.Name, Receiver> receivers = new HashMap<>();
  private final LongSupplier clock;
  private final BiConsumer<Duration, Runnable> scheduler;
  private final LongSupplier timeOfDay;
  private final Background background;
  private boolean hasAlarm;
  private boolean awaitsTurn;
  private int promptTimers;

  /**
   * @param clock monotonic, in nanoseconds
   * @param timeOfDay in milliseconds since 1970
   */
  Turns(
      LongSupplier clock,
      LongSupplier timeOfDay,
      BiConsumer<Duration, Runnable> scheduler,
      Background background) {
    this.timeOfDay = timeOfDay;
    this.background = background;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /** Returns whether attempts wait only for the node's pace. */
  boolean awaitsTurn() {
    return awaitsTurn;
  }

  /** Call it after each change of a queue. */
  void update(ReceiverQueue queue, Sender sender) {
    Receiver receiver = receivers.computeIfAbsent(queue.name(), Receiver::new);
    if (queue.next().isPresent()) {
      receiver.ready.putIfAbsent(queue, sender);
    } else {
      receiver.ready.remove(queue);
    }
    lineUp(receiver);
  }

  private void lineUp(Receiver receiver) {
    Window wanted =
        receiver.ready.isEmpty() || receiver.underWay >= WINDOW_OF_RECEIVER
            ? null
            : windowOf(receiver);
    if (receiver.waitsFor != null && !receiver.waitsFor.equals(wanted)) {
      receiver.waitsFor.line.remove(receiver);
    }
    receiver.waitsFor = wanted;
    noteArrival(receiver);
    if (wanted != null) {
      receiver.dueMillis = receiver.next().place().time();
      wanted.line.add(receiver);
    } else if (receiver.underWay == 0) {
      receivers.remove(receiver.name);
    }
  }

  private void noteArrival(Receiver receiver) {
    if (receiver.arrival != null) {
      arrivals.remove(receiver.arrival, receiver);
      backgroundArrivals.remove(receiver.arrival, receiver);
      receiver.arrival = null;
    }
    boolean isIdle = idle.equals(receiver.waitsFor) || overdue.equals(receiver.waitsFor);
    if (isIdle || (failing.equals(receiver.waitsFor) && receiver.underWay == 0)) {
      Arrival arrival =
          receiver.ready.keySet().iterator().next().arrival().among(receiver.ready.size());
      if (isIdle || arrival.isOfFew()) { // a failover also fails the attempts of sound receivers
        receiver.arrival = arrival;
        (idle.equals(receiver.waitsFor) ? arrivals : backgroundArrivals).put(arrival, receiver);
      }
    }
  }

  private Window windowOf(Receiver receiver) {
    ReceiverQueue.Item next = receiver.next();
    if (next.delivery.getFailures() > 1 && !receiver.hasHandledLast) {
      return next.isStashed ? stashingForLong : failing;
    } else if (next.isStashed) {
      return stashing;
    } else if (receiver.underWay > 0) {
      return busy;
    }
    boolean isPaced = receiver.isTimed() && (isOverdue(next.place().time()) || isInFlood(receiver));
    return isPaced ? overdue : idle;
  }

  /**
   * Timers may keep coming faster than the pace allows. So a timer that is on time joins no line
   * that is overdue already, and that line drains.
   */
  private boolean isInFlood(Receiver receiver) {
    return promptTimers >= PROMPT_TIMERS
        && (receiver.name.kind() != DueKind.TIMERS
            || overdue.line.isEmpty()
            || !isOverdue(overdue.line.iterator().next().dueMillis));
  }

  private boolean isOverdue(long dueMillis) {
    return dueMillis < timeOfDay.getAsLong() - OVERDUE_MILLIS;
  }

  /** Begins all attempts for which there is room. */
  void begin() {
    boolean hasBegun;
    do {
      hasBegun = false;
      for (Window window : windows) {
        if (mayBeginIn(window)) {
          beginUnlessOverdue(window, window.line.iterator().next());
          hasBegun = true;
        }
      }
      if (!hasBegun && mayFirstPass(arrivals)) {
        beginUnlessOverdue(passing, arrivals.firstEntry().getValue());
        hasBegun = true;
      }
    } while (hasBegun);
    if (!awaitsTurn && hasBackgroundWork()) {
      awaitsTurn = true;
      background.inTurn(this::beginBatch);
    }
  }

  /** A timer may have become overdue, or part of a flood, while it waited. */
  private void beginUnlessOverdue(Window window, Receiver receiver) {
    Window wanted = windowOf(receiver);
    if (wanted.equals(overdue)) {
      lineUp(receiver);
    } else if (wanted.equals(idle) && receiver.isTimed()) {
      promptTimers++;
      beginIn(window, receiver).onEnd = () -> promptTimers--;
    } else {
      beginIn(window, receiver);
    }
  }

  private boolean hasBackgroundWork() {
    return mayBeginIn(overdue) || mayBeginIn(failing) || mayFirstPass(backgroundArrivals);
  }

  /** The lines and the first arrivals share a batch, so that none of them starves. */
  private void beginBatch(Runnable endTurn) {
    List<Turn> batch = new ArrayList<>();
    while (batch.size() < ATTEMPTS_IN_BATCH && hasBackgroundWork()) {
      for (Window window : backgroundWindows) {
        if (mayBeginIn(window)) {
          batch.add(beginIn(window, window.line.iterator().next()));
        }
      }
      if (mayFirstPass(backgroundArrivals)) {
        batch.add(beginIn(passing, backgroundArrivals.firstEntry().getValue()));
      }
    }
    for (Turn turn : batch) {
      turn.onEnd =
          () -> {
            if (batch.remove(turn) && batch.isEmpty()) {
              endTurn.run();
            }
          };
    }
    if (batch.isEmpty()) {
      endTurn.run();
    }
    awaitsTurn = false;
    begin();
  }

  /** A window without room gets an alarm, as its attempts may become slow. */
  private boolean mayBeginIn(Window window) {
    if (window.line.isEmpty()) {
      return false;
    } else if (window.hasRoom(clock.getAsLong())) {
      return true;
    } else if (!hasAlarm) {
      hasAlarm = true;
      scheduler.accept(SLOW.dividedBy(4), this::onAlarm);
    }
    return false;
  }

  private boolean mayFirstPass(NavigableMap<Arrival, Receiver> among) {
    if (among.isEmpty() || !passing.hasRoom(clock.getAsLong())) {
      return false;
    }
    Arrival first = among.firstKey();
    return first.isBrandNew(clock.getAsLong())
        || passing.underWay < (first.isOfFew() ? PASSING_OF_FEW : PASSING_OF_MANY);
  }

  private void onAlarm() {
    hasAlarm = false;
    begin();
  }

  /** The attempt changes its queue, which brings the queue and the receiver to the back. */
  private Turn beginIn(Window window, Receiver receiver) {
    window.line.remove(receiver);
    ReceiverQueue queue = receiver.ready.keySet().iterator().next();
    Sender sender = Objects.requireNonNull(receiver.ready.remove(queue));
    Turn turn = new Turn(receiver, window);
    window.recent.add(turn);
    window.underWay++;
    receiver.underWay++;
    sender.attempt(queue, queue.next().orElseThrow(), turn);
    return turn;
  }
}
