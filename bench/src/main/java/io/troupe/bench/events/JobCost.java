package io.troupe.bench.events;

import io.troupe.bench.driver.ProcessUse;
import java.io.IOException;

/**
 * What a restore or a refill has taken.
 *
 * @param use of all nodes or servers, until they are at rest
 */
record JobCost(double seconds, ProcessUse use) {
  /** Runs a job of PostgreSQL, whose servers and programs all stem from this JVM. */
  static JobCost ofChildren(Runnable job) throws IOException {
    double before = ProcessUse.cpuSecondsOfChildren();
    long began = System.nanoTime();
    job.run();
    double seconds = (System.nanoTime() - began) / 1e9;
    return new JobCost(seconds, new ProcessUse(ProcessUse.cpuSecondsOfChildren() - before, 0, 0));
  }

  /** Returns the figures of such a job as words of a report. */
  String describeOnDatabase() {
    return "%.0f s, in which it and the server use %.1f s of CPU"
        .formatted(seconds, use.cpuSeconds());
  }
}
