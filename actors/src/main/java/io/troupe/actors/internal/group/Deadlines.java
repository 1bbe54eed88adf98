package io.troupe.actors.internal.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * The deadlines of all groups of a node in one queue, with one timer for the earliest. It holds at
 * most one deadline for each {@link Alarm}. Thread-safe.
 */
public final class Deadlines {
  private static final long MILLI_NANOS = 1_000_000;

  private final Scheduler scheduler;
  private final LongSupplier nanoTime;
  private final TreeSet<Alarm> queue = new TreeSet<>(Deadlines::compare);
  private long lastNumber;
  private @Nullable Cancellable timer;
  private long timerDueNanos;

  public Deadlines(Scheduler scheduler, LongSupplier nanoTime) {
    this.scheduler = scheduler;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns an alarm that is not set.
   *
   * @param onDue runs when its deadline has come; on any thread, and must not wait
   */
  public synchronized Alarm newAlarm(Runnable onDue) {
    return new Alarm(++lastNumber, onDue);
  }

  /** The next deadline of one actor. */
  public final class Alarm {
    private final long number;
    private final Runnable onDue;
    private long dueNanos;

    private Alarm(long number, Runnable onDue) {
      this.number = number;
      this.onDue = onDue;
    }

    /** Replaces the deadline. The one before may have come just now: then both are reported. */
    public void set(long nanos) {
      synchronized (Deadlines.this) {
        queue.remove(this);
        dueNanos = nanos;
        queue.add(this);
        setTimer();
      }
    }

    public void cancel() {
      synchronized (Deadlines.this) {
        queue.remove(this);
      }
    }
  }

  private static int compare(Alarm one, Alarm other) {
    long later = one.dueNanos - other.dueNanos;
    return later == 0 ? Long.compare(one.number, other.number) : Long.signum(later);
  }

  /** Sets the timer again only if it is needed earlier. */
  private void setTimer() {
    if (queue.isEmpty() || (timer != null && timerDueNanos - queue.first().dueNanos <= 0)) {
      return;
    }
    if (timer != null) {
      timer.cancel();
    }
    timerDueNanos = queue.first().dueNanos;
    long millis = (timerDueNanos - nanoTime.getAsLong() + MILLI_NANOS - 1) / MILLI_NANOS;
    timer =
        scheduler.scheduleOnce(
            Duration.ofMillis(Math.max(1, millis)),
            this::onTimer,
            ExecutionContext.parasitic$.MODULE$);
  }

  private void onTimer() {
    takeDue().forEach(alarm -> alarm.onDue.run());
  }

  private synchronized List<Alarm> takeDue() {
    long now = nanoTime.getAsLong();
    List<Alarm> due = new ArrayList<>();
    while (!queue.isEmpty() && queue.first().dueNanos - now <= 0) {
      due.add(queue.pollFirst());
    }
    if (timer != null) {
      timer.cancel(); // it is another one, if this one ran while it was replaced
      timer = null;
    }
    setTimer();
    return due;
  }
}
