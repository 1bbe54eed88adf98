package io.troupe.cli.console;

import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Estimates when a long step ends, from what it has done while it was watched. Not thread-safe. */
final class StepRate {

  /** A shorter step needs no estimate, and would get a poor one. */
  private static final Duration MIN_WATCHED = Duration.ofSeconds(5);

  private final LongSupplier clock;
  private String watched = "";
  private long firstNanos;
  private long firstDone;
  private long lastDone;

  /**
   * @param clock monotonic, in nanoseconds
   */
  StepRate(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns the words to follow a step's progress; none while there is no estimate. */
  String after(String step, long done, long total) {
    long now = clock.getAsLong();
    // A step that goes on after an interruption begins with a leap.
    if (!step.equals(watched) || done < lastDone || lastDone == 0) {
      watched = step;
      firstNanos = now;
      firstDone = done;
    }
    lastDone = done;
    if (done == firstDone || now - firstNanos < MIN_WATCHED.toNanos()) {
      return "";
    }
    double inSecond = (done - firstDone) * 1e9 / (now - firstNanos);
    return ", "
        + rate(inSecond)
        + (total > done ? ", about " + time((total - done) / inSecond) + " left" : "");
  }

  private static String rate(double inSecond) {
    return inSecond >= 1
        ? String.format(Locale.ROOT, "%,.0f per second", inSecond)
        : String.format(Locale.ROOT, "one in %s", time(1 / inSecond));
  }

  private static String time(double seconds) {
    if (seconds < 100) {
      return (long) Math.ceil(seconds) + " s";
    }
    long minutes = Math.round(seconds / 60);
    return minutes < 100 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
  }
}
