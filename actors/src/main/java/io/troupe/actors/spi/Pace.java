package io.troupe.actors.spi;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Gives the {@link BackgroundWork} of one node its turns, so that callers come first.
 *
 * <ul>
 *   <li>While callers do not wait, enough steps run at a time to use all cores.
 *   <li>The longer they wait, the fewer steps run: see {@link CallerWaits}. At the least, there is
 *       one turn for two cores, and it is used for a third of the time.
 *   <li>Callers also make work, such as events for a projection. So a step begins at the latest
 *       after {@value #CALLS_FOR_TURN} calls, and the work keeps up on a node that is never idle.
 *   <li>The kind that has had the least time goes next.
 *   <li>A slow step gives its turn up, and goes on. It may wait for a shard without a leader.
 * </ul>
 *
 * <p>Whoever has work bounds its own steps that wait or run, and so bounds the queues here.
 * Thread-safe.
 */
public final class Pace {
  /** So many small steps share a turn. */
  private static final int PARTS_OF_TURN = 8;

  static final int CALLS_FOR_TURN = 64;

  private static final int IDLE_TURNS_OF_CORE = 8;

  /** At the least speed, a step and the pause after it take so many times as long as the step. */
  private static final int STRETCH = 3;

  private static final long SLOW_NANOS = Duration.ofMillis(50).toNanos();

  /** Unused time is kept for so long, as the scheduler makes each pause up to a tick longer. */
  private static final long SAVED_NANOS = Duration.ofMillis(10).toNanos();

  /** Each step counts for so much as it begins, so that kinds alternate before any has ended. */
  private static final long LEAST_NANOS = 10_000;

  /** The steps of one kind. */
  private static final class Line {

    private final Queue<Step> waiting = new ArrayDeque<>();
    private long usedNanos;
    private long begun;
    private int running;
  }

  private static final class Step {
    private final Line line;
    private final int parts;
    private final CompletableFuture<Boolean> turn = new CompletableFuture<>();
    private long beganNanos;
    private int mostBesideCallers = Integer.MAX_VALUE;

    private Step(Line line, int parts) {
      this.parts = parts;
      this.line = line;
    }
  }

  private final int busyParts;
  private final int idleParts;
  private final LongSupplier clock;
  private final BiConsumer<Duration, Runnable> scheduler;
  private final Executor executor;
  private final CallerWaits waits;
  private final AtomicLong calls = new AtomicLong();
  private final Map<BackgroundWork, Line> lines = new EnumMap<>(BackgroundWork.class);

  /** The steps that have a turn, the oldest first. */
  private final Set<Step> running = new LinkedHashSet<>();

  private int runningParts;
  private long callsAtLastStep;
  private long pauseUntilNanos;

  /** The used time of the kind that went last. A kind saves no time while it has no work. */
  private long floorNanos;

  private boolean hasAlarm;
  private long alarmNanos;
  private volatile boolean hasWaiting;

  /**
   * @param clock monotonic, in nanoseconds
   * @param executor begins the steps that had to wait, and runs the work of callers
   */
  public Pace(
      int cores, LongSupplier clock, BiConsumer<Duration, Runnable> scheduler, Executor executor) {
    this(cores, clock, scheduler, executor, List.of(executor));
  }

  private Pace(
      int cores,
      LongSupplier clock,
      BiConsumer<Duration, Runnable> scheduler,
      Executor executor,
      List<Executor> ofCallers) {
    this.busyParts = Math.max(1, cores / 2) * PARTS_OF_TURN;
    this.idleParts = cores * IDLE_TURNS_OF_CORE * PARTS_OF_TURN;
    this.clock = clock;
    this.scheduler = scheduler;
    this.executor = executor;
    this.waits = new CallerWaits(clock, ofCallers);
    this.pauseUntilNanos = clock.getAsLong() - SAVED_NANOS;
  }

  /** Returns the pace of a node. Steps that wait when the node stops may never begin. */
  public static Pace of(
      Surroundings surroundings, Scheduler scheduler, ExecutionContextExecutor executor) {
    return of(surroundings, scheduler, executor, List.of(executor));
  }

  /**
   * Does the same for a node whose calls pass several executors.
   *
   * @param ofCallers the pace follows how long a task waits for each of these in turn
   */
  public static Pace of(
      Surroundings surroundings,
      Scheduler scheduler,
      ExecutionContextExecutor executor,
      List<Executor> ofCallers) {
    return new Pace(
        surroundings.cores(),
        surroundings::nanoTime,
        (delay, alarm) -> {
          try {
            scheduler.scheduleOnce(delay, alarm, executor);
          } catch (IllegalStateException systemHasEnded) {
            // Nothing is left that a step could work on.
          }
        },
        executor,
        ofCallers);
  }

  /** Notes a request for which a caller waits. */
  public void noteCall() {
    waits.noteCall();
    if (calls.incrementAndGet() % CALLS_FOR_TURN == 0 && hasWaiting) {
      executor.execute(this::advance);
    }
  }

  /**
   * Runs a step in its turn, and returns its result. A step should take a few milliseconds.
   *
   * @param step begins the work, on this thread or on one of consensus, and must not block
   */
  public <T> CompletionStage<T> run(
      BackgroundWork kind, Supplier<? extends CompletionStage<T>> step) {
    return queue(new Step(lineOf(kind), PARTS_OF_TURN), step);
  }

  /** Does the same for a step that concerns one entity and mostly waits. Several share a turn. */
  public <T> CompletionStage<T> runSmall(
      BackgroundWork kind, Supplier<? extends CompletionStage<T>> step) {
    return queue(new Step(lineOf(kind), 1), step);
  }

  private <T> CompletionStage<T> queue(Step own, Supplier<? extends CompletionStage<T>> step) {
    CompletionStage<T> result =
        own.turn.thenCompose(turn -> step.get()).whenComplete((value, failure) -> end(own));
    List<Step> ready;
    synchronized (this) {
      own.line.usedNanos = Math.max(own.line.usedNanos, floorNanos);
      own.line.waiting.add(own);
      ready = takeReady();
    }
    boolean isReady = ready.remove(own);
    ready.forEach(this::begin);
    if (isReady) {
      own.turn.complete(true);
    }
    return result;
  }

  /**
   * Gives a turn to a step that runs elsewhere, in an actor or on a thread that blocks. The step
   * ends its turn by running the result.
   */
  public CompletionStage<Runnable> turn(BackgroundWork kind) {
    return turnOf(new Step(lineOf(kind), PARTS_OF_TURN));
  }

  /**
   * Does the same for steps that use up something which callers need, such as permits.
   *
   * @param mostBesideCallers while the node has callers, the step waits until fewer steps of its
   *     kind have a turn, or until calls have earned a turn. Positive
   */
  public CompletionStage<Runnable> turn(BackgroundWork kind, int mostBesideCallers) {
    if (mostBesideCallers < 1) {
      throw new IllegalArgumentException("allow at least one step, not " + mostBesideCallers);
    }
    Step own = new Step(lineOf(kind), PARTS_OF_TURN);
    own.mostBesideCallers = mostBesideCallers;
    return turnOf(own);
  }

  /** Does the same for a {@linkplain #runSmall small} step. */
  public CompletionStage<Runnable> smallTurn(BackgroundWork kind) {
    return turnOf(new Step(lineOf(kind), 1));
  }

  private CompletionStage<Runnable> turnOf(Step own) {
    CompletableFuture<Runnable> turn = new CompletableFuture<>();
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    queue(
        own,
        () -> {
          turn.complete(() -> ended.complete(true));
          return ended;
        });
    return turn;
  }

  /** Returns the number of steps that wait for a turn. */
  public synchronized int waiting(BackgroundWork kind) {
    return lineOf(kind).waiting.size();
  }

  /** Returns the number of steps that have got a turn. */
  public synchronized long begun(BackgroundWork kind) {
    return lineOf(kind).begun;
  }

  private synchronized Line lineOf(BackgroundWork kind) {
    return lines.computeIfAbsent(kind, first -> new Line());
  }

  private void begin(Step step) {
    executor.execute(() -> step.turn.complete(true));
  }

  private void end(Step step) {
    endTurn(step);
    advance();
  }

  private void advance() {
    takeReady().forEach(this::begin);
  }

  private synchronized void endTurn(Step step) {
    if (!running.remove(step)) {
      return;
    }
    long now = clock.getAsLong();
    long tookNanos = Math.min(now - step.beganNanos, SLOW_NANOS);
    runningParts -= step.parts;
    step.line.running--;
    step.line.usedNanos += tookNanos * step.parts / PARTS_OF_TURN;
    if (tookNanos == SLOW_NANOS) {
      waits.noteSlowStep(step.beganNanos, now);
    }
    int speed = speed(now);
    if (speed < STRETCH * busyParts) {
      long owedNanos = Math.max(pauseUntilNanos - now, step.beganNanos - now - SAVED_NANOS);
      owedNanos += STRETCH * tookNanos * step.parts / speed;
      pauseUntilNanos = now + Math.min(owedNanos, (STRETCH - 1) * SLOW_NANOS);
    }
  }

  /** Returns the parts of turns that may be in use on average, times {@link #STRETCH}. */
  private int speed(long now) {
    return Math.max(busyParts, (STRETCH * idleParts) >> waits.halvings(now));
  }

  /** Gives out the turns that are free. Their steps must begin outside the lock. */
  private synchronized List<Step> takeReady() {
    long now = clock.getAsLong();
    waits.noteWork(now);
    while (!running.isEmpty() && untilSlow(now) <= 0) {
      endTurn(running.iterator().next());
    }
    List<Step> ready = new ArrayList<>();
    for (Line next = nextLine(now); next != null && hasRoom(now); next = nextLine(now)) {
      Step step = next.waiting.remove();
      step.beganNanos = now;
      running.add(step);
      runningParts += step.parts;
      callsAtLastStep = calls.get();
      floorNanos = next.usedNanos;
      next.usedNanos += LEAST_NANOS;
      next.begun++;
      next.running++;
      ready.add(step);
    }
    hasWaiting = lines.values().stream().anyMatch(line -> !line.waiting.isEmpty());
    if (hasWaiting) {
      wakeWithin(pauseUntilNanos - now > 0 ? pauseUntilNanos - now : untilSlow(now), now);
    }
    return ready;
  }

  private long untilSlow(long now) {
    return running.iterator().next().beganNanos + SLOW_NANOS - now;
  }

  private @Nullable Line nextLine(long now) {
    boolean isLimited = waits.hasCallers(now) && !haveCallsEarnedTurn();
    Line next = null;
    for (Line line : lines.values()) {
      Step first = line.waiting.peek();
      boolean mayBegin = first != null && !(isLimited && line.running >= first.mostBesideCallers);
      if (mayBegin && (next == null || line.usedNanos < next.usedNanos)) {
        next = line;
      }
    }
    return next;
  }

  private boolean haveCallsEarnedTurn() {
    return calls.get() / CALLS_FOR_TURN != callsAtLastStep / CALLS_FOR_TURN;
  }

  private boolean hasRoom(long now) {
    if (haveCallsEarnedTurn()) {
      return runningParts < idleParts;
    }
    return runningParts < Math.max(busyParts, speed(now) / STRETCH) && pauseUntilNanos - now <= 0;
  }

  private void wakeWithin(long nanos, long now) {
    long at = now + nanos;
    if (!hasAlarm || at - alarmNanos < 0) {
      hasAlarm = true;
      alarmNanos = at;
      scheduler.accept(Duration.ofNanos(nanos), () -> onAlarm(at));
    }
  }

  private void onAlarm(long at) {
    synchronized (this) {
      hasAlarm &= alarmNanos != at;
    }
    advance();
  }
}
