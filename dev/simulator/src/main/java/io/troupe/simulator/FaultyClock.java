package io.troupe.simulator;

/** The faults of a node's monotonic clock. The clock never goes back. */
public interface FaultyClock {
  /** It runs faster or slower by {@code ppm} parts per million; 0: as it should. */
  void drift(int ppm);

  void jump(long forwardNanos);

  void freeze();

  void thaw();
}
