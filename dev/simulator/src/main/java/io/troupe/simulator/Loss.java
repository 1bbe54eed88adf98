package io.troupe.simulator;

/** The effect of a crash on writes that were not synced yet. */
public enum Loss {
  /** All of them had reached the disk by chance. */
  NOTHING,
  /**
   * Some of the first had reached it. The next one is torn and cut off, and so are all after it.
   */
  SUFFIX,
  /** None of them had reached it. */
  EVERYTHING
}
