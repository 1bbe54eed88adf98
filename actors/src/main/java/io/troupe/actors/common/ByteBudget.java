package io.troupe.actors.common;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the requests that wait on a node, over all of its groups, synods and registers (ADR 29).
 * None of these gets more than it leaves free. So one alone may have half of the budget, two a
 * third each, and one that asks for little finds room beside them. One request of each is always
 * taken, whatever the others hold. Thread-safe.
 */
public final class RequestBudget {
  /** The heap that a request takes beyond its command. */
  static final int REQUEST_BYTES = 256;

  private final AtomicLong usedBytes = new AtomicLong();
  private final long budgetBytes;

  public RequestBudget(long budgetBytes) {
    this.budgetBytes = budgetBytes;
  }

  /**
   * Takes the room for a request, and returns whether there was any.
   *
   * @param ownRequests the number of requests of the same group that wait already
   * @param ownBytes the size of their commands
   */
  boolean take(int commandBytes, int ownRequests, long ownBytes) {
    long free = budgetBytes - usedBytes.addAndGet(commandBytes + REQUEST_BYTES);
    boolean fits = ownRequests == 0 || ownBytes + (long) ownRequests * REQUEST_BYTES <= free;
    if (!fits) {
      giveBack(commandBytes);
    }
    return fits;
  }

  /** A request waits no more. */
  void giveBack(int commandBytes) {
    usedBytes.addAndGet(-commandBytes - REQUEST_BYTES);
  }
}
