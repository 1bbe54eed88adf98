package io.troupe.management.internal.jobs;

import io.troupe.actors.spi.Stages;
import io.troupe.management.spi.Problem;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import io.troupe.sharding.spi.JobList;
import io.troupe.sharding.spi.Requester;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts jobs for clients that poll for the result, and shows the node's {@link JobList}.
 * Thread-safe.
 */
public final class Jobs {
  static final int MAX_RUNNING = 8;
  private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);

  private final Supplier<Optional<JobList>> list;
  private final Semaphore running = new Semaphore(MAX_RUNNING);

  /**
   * @param list empty while the store does not run
   */
  public Jobs(Supplier<Optional<JobList>> list) {
    this.list = list;
  }

  /**
   * Starts work, and returns its job. The store must run.
   *
   * @param work calls the admin API before it returns. If it throws an {@link
   *     IllegalArgumentException}, the job is refused
   * @param view turns its value into what is shown as JSON
   * @throws Problem.Raised if too many jobs run
   */
  public <T> JobView start(
      String kind,
      String subject,
      Function<Consumer<Progress>, CompletionStage<AdminResult<T>>> work,
      Function<T, Object> view) {
    JobList jobs = list.get().orElseThrow();
    if (!running.tryAcquire()) {
      throw new Problem(
              429,
              "Too many jobs",
              MAX_RUNNING + " jobs run on this node: wait until one of /troupe/jobs has ended.")
          .raised();
    }
    JobList.Entry job = jobs.begin(kind, subject, /* isPolled= */ true);
    Requester.current()
        .inJob(job.id())
        .run(() -> begin(work, progress -> jobs.advance(job.id(), progress)))
        .<AdminResult<?>>thenApply(result ->
            result instanceof AdminResult.Done<T> done
                ? new AdminResult.Done<>(view.apply(done.value()))
                : result)
        .exceptionally(failure -> failed(job.id(), failure))
        .thenAccept(result -> {
          running.release();
          jobs.end(job.id(), result);
        });
    return JobView.of(jobs.find(job.id()).orElse(job));
  }

  public Optional<JobView> find(String id) {
    return list.get().flatMap(jobs -> jobs.find(id)).map(JobView::of);
  }

  /** Returns all jobs, the newest first. */
  public List<JobView> all() {
    List<JobList.Entry> all = new ArrayList<>(list.get().map(JobList::all).orElse(List.of()));
    Collections.reverse(all);
    return all.stream().map(JobView::of).toList();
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

  private static AdminResult<?> failed(String id, Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    LOG.error("Job {} failed", id, cause);
    return new AdminResult.Unknown<>(String.valueOf(cause));
  }
}
