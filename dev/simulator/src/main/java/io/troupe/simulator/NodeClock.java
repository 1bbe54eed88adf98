package io.troupe.simulator;

import java.util.PriorityQueue;

/**
 * The monotonic clock of one node, and what the node has planned by it: starts anywhere, and may
 * run too fast or slow, leap forward or stand still.
 */
public final class NodeClock implements FaultyClock {
  private static final long MILLION = 1_000_000;

  private record Due(long reading, long order, Runnable action) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return reading != other.reading
          ? Long.compare(reading, other.reading)
          : Long.compare(order, other.order);
    }
  }

  private final PriorityQueue<Due> agenda = new PriorityQueue<>();
  private final VirtualTime time;
  private final Runnable onChange;
  private long sinceNanos;
  private long readingThen;
  private int driftPpm;
  private boolean frozen;
  private long planned;
  private long wakeUps;

  /**
   * Creates a clock.
   *
   * @param startNanos what it shows now
   * @param onChange called after its course has changed
   */
  public NodeClock(VirtualTime time, long startNanos, Runnable onChange) {
    this.time = time;
    this.onChange = onChange;
    this.sinceNanos = time.nowNanos();
    this.readingThen = startNanos;
  }

  /** Returns what the clock shows. */
  public long nowNanos() {
    return readingThen + (time.nowNanos() - sinceNanos) * rate() / MILLION;
  }

  /**
   * Returns the virtual time until the clock shows {@code reading}; a long time if it stands still.
   */
  public long delayUntil(long reading) {
    long left = Math.max(0, reading - nowNanos());
    return rate() == 0 ? Long.MAX_VALUE / 2 : (left * MILLION + rate() - 1) / rate();
  }

  /** Runs {@code action} when the clock has gone on by {@code delayNanos}. */
  public void after(long delayNanos, Runnable action) {
    Due due = new Due(nowNanos() + Math.max(0, delayNanos), planned++, action);
    agenda.add(due);
    if (due.equals(agenda.peek())) {
      planWakeUp();
    }
  }

  private void planWakeUp() {
    long number = ++wakeUps;
    Due first = agenda.peek();
    if (first != null) {
      time.after(
          delayUntil(first.reading),
          () -> {
            if (number == wakeUps) {
              agenda.remove();
              planWakeUp();
              first.action.run();
            }
          });
    }
  }

  @Override
  public void drift(int ppm) {
    change(() -> driftPpm = ppm);
  }

  @Override
  public void jump(long forwardNanos) {
    change(() -> readingThen += forwardNanos);
  }

  @Override
  public void freeze() {
    change(() -> frozen = true);
  }

  @Override
  public void thaw() {
    change(() -> frozen = false);
  }

  /** Ends all faults of the clock. */
  public void heal() {
    drift(0);
    thaw();
  }

  private void change(Runnable change) {
    readingThen = nowNanos();
    sinceNanos = time.nowNanos();
    change.run();
    planWakeUp();
    onChange.run();
  }

  private long rate() {
    return frozen ? 0 : MILLION + driftPpm;
  }
}
