package io.troupe.management.internal.jobs;

import io.troupe.sharding.Progress;
import org.jspecify.annotations.Nullable;

/**
 * A job at one moment.
 *
 * @param subject what it works on, such as a node or a location
 * @param state running; then done, refused or unknown
 * @param result of a job that is done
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
  static final String RUNNING = "running";

  boolean runs() {
    return state.equals(RUNNING);
  }

  JobView with(Progress now) {
    return runs() ? new JobView(id, kind, subject, state, startedAt, null, now, null, null) : this;
  }

  JobView ended(String how, String time, @Nullable Object value, @Nullable String why) {
    return new JobView(id, kind, subject, how, startedAt, time, progress, value, why);
  }
}
