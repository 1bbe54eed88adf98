package io.troupe.management.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.management.spi.Problem;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import io.troupe.sharding.spi.JobList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class JobsTest {
  private final JobList list = new JobList(1, () -> 0);
  private final Jobs jobs = new Jobs(() -> Optional.of(list));
  private final List<Consumer<Progress>> reporters = new ArrayList<>();

  @Test
  void a_job_shows_its_progress_and_then_its_result() {
    CompletableFuture<AdminResult<Integer>> work = new CompletableFuture<>();
    String id = start(work).id();

    reporters.get(0).accept(new Progress("copying", 1, 2));
    JobView running = jobs.find(id).orElseThrow();
    work.complete(new AdminResult.Done<>(7));
    reporters.get(0).accept(new Progress("late", 2, 2));

    assertThat(running.state()).isEqualTo("running");
    assertThat(running.progress().done()).isEqualTo(1);
    assertThat(jobs.find(id).orElseThrow().state()).isEqualTo("done");
    assertThat(jobs.find(id).orElseThrow().result()).isEqualTo("seen 7");
  }

  @Test
  void work_that_fails_is_unknown_and_not_refused() {
    assertThat(start(CompletableFuture.completedFuture(new AdminResult.Refused<>("no"))).state())
        .isEqualTo("refused");
    assertThat(start(CompletableFuture.completedFuture(new AdminResult.Unknown<>("?"))).state())
        .isEqualTo("unknown");
    assertThat(start(CompletableFuture.failedFuture(new IllegalStateException("planted"))).state())
        .isEqualTo("unknown");
  }

  @Test
  void the_oldest_job_that_has_ended_is_forgotten_and_never_one_that_runs() {
    String running = start(new CompletableFuture<>()).id();
    List<String> ended = new ArrayList<>();
    while (ended.size() < JobList.MAX_KEPT) {
      ended.add(start(CompletableFuture.completedFuture(new AdminResult.Done<>(1))).id());
    }

    assertThat(jobs.all()).hasSize(JobList.MAX_KEPT);
    assertThat(jobs.find(running)).isPresent();
    assertThat(jobs.find(ended.get(0))).isEmpty();
  }

  @Test
  void one_job_too_many_is_not_begun() {
    while (reporters.size() < Jobs.MAX_RUNNING) {
      start(new CompletableFuture<>());
    }

    assertThatThrownBy(() -> start(new CompletableFuture<>())).isInstanceOf(Problem.Raised.class);
    assertThat(reporters).hasSize(Jobs.MAX_RUNNING);
  }

  private JobView start(CompletableFuture<AdminResult<Integer>> work) {
    return jobs.start(
        "test",
        "",
        progress -> {
          reporters.add(progress);
          return work;
        },
        value -> "seen " + value);
  }
}
