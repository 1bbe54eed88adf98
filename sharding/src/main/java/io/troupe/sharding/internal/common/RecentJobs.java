package io.troupe.sharding.internal.common;

import io.troupe.sharding.spi.JobSummary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The latest jobs of a node, for monitoring. Jobs that have ended are forgotten first. Thread-safe.
 */
public final class RecentJobs {
  static final int MAX_KEPT = 5;

  /** The oldest first. */
  private final Map<Object, JobSummary> jobs = new LinkedHashMap<>();

  /**
   * Notes the start of a job.
   *
   * @param key names the job in later calls
   */
  public synchronized void begin(Object key, String action, long millis) {
    if (jobs.size() == MAX_KEPT) {
      jobs.remove(
          jobs.entrySet().stream()
              .filter(it -> !it.getValue().state().equals(JobSummary.RUNNING))
              .findFirst()
              .orElse(jobs.entrySet().iterator().next())
              .getKey());
    }
    jobs.put(key, new JobSummary(action, JobSummary.RUNNING, millis, "", 0, 0));
  }

  public synchronized void advance(Object key, String step, long done, long total) {
    jobs.computeIfPresent(
        key,
        (same, it) -> new JobSummary(it.action(), it.state(), it.startMillis(), step, done, total));
  }

  public synchronized void end(Object key, String state) {
    jobs.computeIfPresent(
        key,
        (same, it) ->
            new JobSummary(it.action(), state, it.startMillis(), it.step(), it.done(), it.total()));
  }

  /** Returns the jobs, the oldest first. */
  public synchronized List<JobSummary> all() {
    return List.copyOf(jobs.values());
  }
}
