package io.troupe.bench;

import java.io.IOException;
import org.HdrHistogram.Histogram;

/** A running contestant, on which one {@link Load} after the other is measured. */
public interface Workload extends AutoCloseable {

  /**
   * The result of a turn.
   *
   * @param latencies of the requests that succeeded, in nanoseconds
   * @param nanos the time that they took together
   * @param failures the number of the other requests
   */
  record Done(Histogram latencies, long nanos, long failures) {
    public long operations() {
      return latencies.getTotalCount();
    }
  }

  /** Does what must come before a turn, and is not measured. */
  void prepare(Load load) throws IOException;

  /** Puts the load on, and returns when no request is under way any more. */
  Done run(Load load, double seconds) throws InterruptedException;

  /** Removes from memory what only this turn needed. */
  default void tidyUp(Load load) {}

  /** Returns the number of events in the store of the present turn. */
  default long storedEvents() {
    return 0;
  }

  /** Returns the number of entities that were created and have left memory. */
  default long sleepingEntities() {
    return 0;
  }

  /** Returns how many writes were found; throws if one that was acknowledged is missing. */
  long readBack();

  /** Returns the settings that decide the result, for the report. */
  String settings();

  @Override
  void close();
}
