package io.troupe.sharding.internal.admin;

import io.troupe.sharding.spi.Order;

/** The choice of an operator for the calls that an import may cause. */
public enum ImportedCalls {
  /** The import refuses a file with sends, timers or calls. */
  UNDECIDED,
  /** The import first pauses all calls. */
  PAUSED,
  ALLOWED;

  /** Adds the choice to an order, for the audit trail. */
  Order notedIn(Order order) {
    return switch (this) {
      case UNDECIDED -> order;
      case PAUSED -> order.with("pauseCalls", true);
      case ALLOWED -> order.with("allowCalls", true);
    };
  }
}
