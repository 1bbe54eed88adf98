package io.troupe.actors.internal.common;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Shares a number of bytes among the groups of a node. No user gets more than it leaves free. So
 * one alone may have half of the budget, two a third each, and one that asks for little finds room
 * beside them. Thread-safe.
 */
public final class ByteBudget {
  private final AtomicLong usedBytes = new AtomicLong();
  private final long budgetBytes;

  public ByteBudget(long budgetBytes) {
    this.budgetBytes = budgetBytes;
  }

  /**
   * Takes bytes, and returns whether there was room for them.
   *
   * @param ownBytes the bytes that the same user holds already. With none it always gets room
   */
  public boolean take(long bytes, long ownBytes) {
    long free = budgetBytes - usedBytes.addAndGet(bytes);
    boolean fits = ownBytes == 0 || ownBytes <= free;
    if (!fits) {
      giveBack(bytes);
    }
    return fits;
  }

  /** Frees bytes that were taken. */
  public void giveBack(long bytes) {
    usedBytes.addAndGet(-bytes);
  }
}
