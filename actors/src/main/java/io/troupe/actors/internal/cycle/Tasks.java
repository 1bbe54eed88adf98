package io.troupe.actors.internal.cycle;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which task of a {@link CyclePool} runs next. Mailboxes come first, in order. When none
 * has work, the tasks of the next {@link Step} run. A step that has waited for too long comes
 * before the mailboxes, so steady work cannot hold it back. Not thread-safe.
 */
final class Tasks {
  /** The tasks that were put off until one step. */
  private static final class PutOff {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private long sinceNanos;
  }

  private final long maxWaitNanos;
  private final ArrayDeque<Runnable> ready = new ArrayDeque<>();
  private final List<PutOff> steps =
      Arrays.stream(Step.values()).map(step -> new PutOff()).toList();
  private int putOffCount;

  /** The number of tasks at the front of {@link #ready} that belong to the step under way. */
  private int leftOfStep;

  Tasks(long maxWaitNanos) {
    this.maxWaitNanos = maxWaitNanos;
  }

  void add(Runnable task) {
    ready.addLast(task);
  }

  @SuppressWarnings("EnumOrdinal") // the list is made of the enum's values
  void add(Step step, Runnable task, long nowNanos) {
    PutOff later = steps.get(step.ordinal());
    if (later.tasks.isEmpty()) {
      later.sinceNanos = nowNanos;
    }
    later.tasks.addLast(task);
    putOffCount++;
  }

  boolean isEmpty() {
    return ready.isEmpty() && putOffCount == 0;
  }

  /** Returns whether a task waits that was not put off. */
  boolean hasReady() {
    return !ready.isEmpty();
  }

  @Nullable Runnable next(long nowNanos) {
    if (leftOfStep == 0 && putOffCount > 0) {
      beginStepIfDue(nowNanos);
    }
    leftOfStep = Math.max(0, leftOfStep - 1);
    return ready.pollFirst();
  }

  private void beginStepIfDue(long nowNanos) {
    PutOff first = null;
    for (PutOff step : steps) {
      if (step.tasks.isEmpty()) {
        continue;
      } else if (nowNanos - step.sinceNanos >= maxWaitNanos) {
        begin(step);
        return;
      }
      first = first == null ? step : first;
    }
    if (first != null && ready.isEmpty()) {
      begin(first);
    }
  }

  private void begin(PutOff step) {
    leftOfStep = step.tasks.size();
    putOffCount -= leftOfStep;
    while (!step.tasks.isEmpty()) {
      ready.addFirst(step.tasks.removeLast());
    }
  }
}
