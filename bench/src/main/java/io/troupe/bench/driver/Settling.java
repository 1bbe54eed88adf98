package io.troupe.bench.driver;

/**
 * Waits until the JVM has compiled what runs. Three busy nodes leave the compiler little of two
 * cores, and it may need two minutes. Until then a run measures the compiler, and the more so the
 * more code a system has.
 */
final class Settling {
  /** The longest wait is so many times the shortest. */
  private static final int MAX_WAIT_FACTOR = 8;

  private static final double LOOK_SECONDS = 5;
  private static final double QUIET_SHARE = 0.05;

  private Settling() {}

  /** Waits for some seconds, and then until the compiler works less than 5 % of the time. */
  static void underLoad(double seconds) {
    double look = Math.min(seconds, LOOK_SECONDS);
    boolean isQuiet = false;
    for (double waited = 0;
        waited < (isQuiet ? seconds : MAX_WAIT_FACTOR * seconds);
        waited += look) {
      isQuiet = ResourceUse.during(look).shareOfCompiler() < QUIET_SHARE;
    }
  }
}
