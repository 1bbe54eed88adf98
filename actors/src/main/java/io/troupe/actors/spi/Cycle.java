package io.troupe.actors.spi;

import io.troupe.actors.internal.cycle.CyclePool;
import io.troupe.actors.internal.cycle.Step;

/** Lets work gather on a dispatcher whose executor is a {@link CycleExecutor}. */
public final class Cycle {
  private Cycle() {}

  /**
   * Runs a short task when the calling thread's dispatcher has no other work, or after its {@code
   * cycle.max-wait}. On any other thread the task runs at once. It may run beside the calling
   * actor, so it should only tell that actor to send what it has gathered.
   */
  public static void atEnd(Runnable task) {
    CyclePool.at(Step.SEND, task);
  }
}
