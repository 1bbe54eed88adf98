package io.troupe.management.internal.jobs;

import io.troupe.actors.spi.Stages;
import io.troupe.management.spi.Problem;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running and the latest jobs of a node, in memory. Thread-safe. */
public final class Jobs {
  static final int MAX_RUNNING = 8;
  static final int MAX_KEPT = 100;

  private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);

  /** Keeps a client from taking a job of the next run of this node for its own. */
  private final String run = "%08x".formatted(ThreadLocalRandom.current().nextInt());

  /** The oldest first. */
  private final Map<String, JobView> jobs = new LinkedHashMap<>();

  private long lastNumber;

  /**
   * Starts work, and returns its job.
   *
   * @param work if it throws an {@link IllegalArgumentException}, the job is refused
   * @param view turns its value into what is shown as JSON
   * @throws Problem.Raised if too many jobs run
   */
  public <T> JobView start(
      String kind,
      String subject,
      Function<Consumer<Progress>, CompletionStage<AdminResult<T>>> work,
      Function<T, Object> view) {
    JobView job = add(kind, subject);
    // The subject stays out of the log: it may be the id of a person who is being erased.
    LOG.info("Job {} has begun: {}", job.id(), kind);
    begin(work, progress -> update(job.id(), it -> it.with(progress)))
        .thenApply(result -> ending(result, view))
        .exceptionally(failure -> failed(job, failure))
        .thenAccept(
            end ->
                update(job.id(), end)
                    .ifPresent(it -> LOG.info("Job {} is {}", it.id(), it.state())));
    return find(job.id()).orElse(job);
  }

  public synchronized Optional<JobView> find(String id) {
    return Optional.ofNullable(jobs.get(id));
  }

  /** Returns all jobs, the newest first. */
  public synchronized List<JobView> all() {
    List<JobView> all = new ArrayList<>(jobs.values());
    Collections.reverse(all);
    return all;
  }

  private synchronized JobView add(String kind, String subject) {
    if (jobs.values().stream().filter(JobView::runs).count() >= MAX_RUNNING) {
      throw new Problem(
              429,
              "Too many jobs",
              MAX_RUNNING + " jobs run on this node: wait until one of /troupe/jobs has ended.")
          .raised();
    } else if (jobs.size() >= MAX_KEPT) {
      jobs.remove(jobs.values().stream().filter(job -> !job.runs()).findFirst().orElseThrow().id());
    }
    lastNumber++;
    String id = run + "-" + lastNumber;
    Progress none = new Progress("working", 0, 0);
    JobView job = new JobView(id, kind, subject, JobView.RUNNING, now(), null, none, null, null);
    jobs.put(id, job);
    return job;
  }

  private synchronized Optional<JobView> update(String id, UnaryOperator<JobView> change) {
    return Optional.ofNullable(jobs.computeIfPresent(id, (same, job) -> change.apply(job)));
  }

  private static <T> CompletionStage<AdminResult<T>> begin(
      Function<Consumer<Progress>, CompletionStage<AdminResult<T>>> work,
      Consumer<Progress> progress) {
    try {
      return work.apply(progress);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedStage(
          new AdminResult.Refused<>(String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  private static <T> UnaryOperator<JobView> ending(
      AdminResult<T> result, Function<T, Object> view) {
    return result.<UnaryOperator<JobView>>match(
        done -> {
          Object shown = view.apply(done.value());
          return job -> job.ended("done", now(), shown, null);
        },
        refused -> job -> job.ended("refused", now(), null, refused.message()),
        unknown -> job -> job.ended("unknown", now(), null, unknown.message()));
  }

  private static UnaryOperator<JobView> failed(JobView begun, Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    LOG.error("Job {} failed", begun.id(), cause);
    return job -> job.ended("unknown", now(), null, String.valueOf(cause));
  }

  private static String now() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
  }
}
