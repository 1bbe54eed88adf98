package io.troupe.management.internal.jobs;

import io.troupe.management.spi.Call;
import io.troupe.sharding.Progress;
import io.troupe.sharding.spi.JobList;
import io.troupe.sharding.spi.JobSummary;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A job at one moment.
 *
 * @param subject what it works on, such as a node or a location
 * @param state running; then done, refused or unknown
 * @param result of a job that was begun by a route, and is done
 * @param message why it is refused or unknown
 */
public record JobView(
    String id,
    String kind,
    String subject,
    String state,
    String startedAt,
    @Nullable String endedAt,
    Progress progress,
    @Nullable Object result,
    @Nullable String message) {
  static JobView of(JobList.Entry job) {
    JobSummary now = job.summary();
    JobList.End end = job.end();
    return new JobView(
        job.id(),
        job.kind(),
        job.subject(),
        now.state(),
        Instant.ofEpochMilli(now.startMillis()).toString(),
        end == null ? null : Instant.ofEpochMilli(end.millis()).toString(),
        new Progress(now.step().isEmpty() ? "working" : now.step(), now.done(), now.total()),
        end == null ? null : end.value(),
        end == null ? null : end.message());
  }

  /** Leaves out what may name a user: the subject, the result and the message. */
  public JobView withoutData() {
    return new JobView(
        id,
        kind,
        "",
        state,
        startedAt,
        endedAt,
        progress,
        null,
        message == null ? null : Call.HIDDEN);
  }
}
