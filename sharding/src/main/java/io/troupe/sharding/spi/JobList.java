package io.troupe.sharding.spi;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The running and the latest jobs of a node, whoever has begun them. In memory. Thread-safe. */
public final class JobList {
  /**
   * Of each kind of {@link Entry#isPolled}, so that an application cannot push out an operator's
   * job.
   */
  public static final int MAX_KEPT = 100;

  private static final int MAX_SUMMARIES = 5;

  /**
   * A job at one moment.
   *
   * @param subject may name a file
   * @param isPolled whether its requester learns the result only from this list
   * @param end null while it runs
   */
  public record Entry(
      String id,
      String kind,
      String subject,
      boolean isPolled,
      JobSummary summary,
      @Nullable End end) {
    private Entry with(JobSummary now, @Nullable End ended) {
      return new Entry(id, kind, subject, isPolled, now, ended);
    }
  }

  /**
   * The end of a job.
   *
   * @param value of a polled job that is done
   * @param message why the job is refused or unknown
   */
  public record End(long millis, @Nullable Object value, @Nullable String message) {}

  private final String run;
  private final LongSupplier currentMillis;

  /** The oldest first. */
  private final Map<String, Entry> jobs = new LinkedHashMap<>();

  private long lastNumber;

  /**
   * @param run keeps a client from taking a job of the next run of this node for its own
   */
  public JobList(long run, LongSupplier currentMillis) {
    this.run = HexFormat.of().toHexDigits((int) run);
    this.currentMillis = currentMillis;
  }

  /** Returns done, refused or unknown. */
  public static String stateOf(AdminResult<?> result) {
    return result.match(done -> "done", refused -> "refused", unknown -> "unknown");
  }

  /** Adds a job that runs. Jobs that have ended are forgotten first. */
  public synchronized Entry begin(String kind, String subject, boolean isPolled) {
    List<Entry> alike = jobs.values().stream().filter(it -> it.isPolled() == isPolled).toList();
    surplus(alike, MAX_KEPT - 1).forEach(jobs::remove);
    lastNumber++;
    JobSummary summary =
        new JobSummary(kind, JobSummary.RUNNING, currentMillis.getAsLong(), "", 0, 0);
    Entry job = new Entry(run + "-" + lastNumber, kind, subject, isPolled, summary, null);
    jobs.put(job.id(), job);
    return job;
  }

  /** Sets the {@link JobSummary#action}, which anybody may see. */
  public void describe(String id, String action) {
    update(
        id,
        null,
        it ->
            new JobSummary(action, it.state(), it.startMillis(), it.step(), it.done(), it.total()));
  }

  public void advance(String id, Progress now) {
    update(
        id,
        null,
        it ->
            new JobSummary(
                it.action(), it.state(), it.startMillis(), now.step(), now.done(), now.total()));
  }

  /** Ends a job. Only a polled job keeps its value, which may be large. */
  public synchronized void end(String id, AdminResult<?> result) {
    long now = currentMillis.getAsLong();
    boolean isPolled = find(id).filter(Entry::isPolled).isPresent();
    End end =
        result.match(
            done -> new End(now, isPolled ? done.value() : null, null),
            refused -> new End(now, null, refused.message()),
            unknown -> new End(now, null, unknown.message()));
    update(
        id,
        end,
        it ->
            new JobSummary(
                it.action(), stateOf(result), it.startMillis(), it.step(), it.done(), it.total()));
  }

  public synchronized Optional<Entry> find(String id) {
    return Optional.ofNullable(jobs.get(id));
  }

  /** Returns all jobs, the oldest first. */
  public synchronized List<Entry> all() {
    return List.copyOf(jobs.values());
  }

  /** Returns the latest five jobs, the oldest first. Jobs that have ended are left out first. */
  public List<JobSummary> summaries() {
    List<Entry> all = all();
    Set<String> leftOut = surplus(all, MAX_SUMMARIES);
    return all.stream().filter(it -> !leftOut.contains(it.id())).map(Entry::summary).toList();
  }

  /** A job that has ended stays as it is. */
  private synchronized void update(String id, @Nullable End end, UnaryOperator<JobSummary> change) {
    jobs.computeIfPresent(
        id, (same, it) -> it.end() == null ? it.with(change.apply(it.summary()), end) : it);
  }

  private static Set<String> surplus(List<Entry> oldestFirst, int kept) {
    return oldestFirst.stream()
        .sorted(Comparator.comparing(it -> it.end() == null))
        .limit(Math.max(0, oldestFirst.size() - kept))
        .map(Entry::id)
        .collect(Collectors.toSet());
  }
}
