package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop.Done;
import java.io.IOException;

/** A running contestant, on which one {@link Load} after the other is measured. */
public interface Workload extends AutoCloseable {

  /** Does what must come before a turn, and is not measured. */
  void prepare(Load load) throws IOException;

  /** Puts the load on, and returns when no request is under way any more. */
  Done run(Load load, double seconds);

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
