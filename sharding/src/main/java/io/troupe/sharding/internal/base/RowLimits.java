package io.troupe.sharding.internal.base;

import java.time.Duration;

/** The limits of keyed commands, sends and timers. With them, each row fits into a message. */
public final class RowLimits {
  /** The most kinds of call that are paused by their names, or that a shard reports. */
  public static final int MAX_KINDS_OF_CALL = 100;

  /** The names of all classes in one digest. */
  public static final int MAX_CLASS_NAME_CHARS = 2_048;

  /** The longest key, name of a timer, or {@code TYPE|id}, in bytes of UTF-8. */
  public static final int MAX_NAME_BYTES = 1 << 10;

  /** The largest serialized command of a send or a timer, and the largest stored reply. */
  public static final int MAX_OBJECT_BYTES = 64 << 10;

  /** The most sends and changes of timers in one write. */
  public static final int MAX_ROWS = 1_000;

  /** The longest reason that is stored for a failed attempt, in characters. */
  public static final int MAX_REASON_CHARS = 500;

  /**
   * The time for which the receipt of an automatic key or of a send is kept, and the least time for
   * any receipt.
   */
  public static final Duration SHORT_RETENTION = Duration.ofMinutes(10);

  private RowLimits() {}
}
