package io.troupe.sharding.internal.admin;

import io.troupe.sharding.spi.Order;

/**
 * The choices of an operator for a job that loads data into the store.
 *
 * @param pausesCalls whether a restore or an import first pauses all calls
 * @param withoutErased whether the job leaves out what it knows as erased
 */
public record LoadOptions(boolean pausesCalls, boolean withoutErased) {

  public static final LoadOptions NONE = new LoadOptions(false, false);

  /** Adds the choices that were made to an order, for the audit trail. */
  Order notedIn(Order order) {
    Order paused = pausesCalls ? order.with("pauseCalls", true) : order;
    return withoutErased ? paused.with("withoutErased", true) : paused;
  }
}
