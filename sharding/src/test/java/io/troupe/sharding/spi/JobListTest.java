package io.troupe.sharding.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import org.junit.jupiter.api.Test;

class JobListTest {
  private final JobList jobs = new JobList(1, () -> 7);

  @Test
  void many_short_jobs_push_out_neither_one_that_runs_nor_the_result_that_an_operator_polls() {
    String running = jobs.begin("export", "", false).id();
    String polled = jobs.begin("backup", "", true).id();
    jobs.end(polled, new AdminResult.Done<>("the backup"));
    for (int i = 0; i < 2 * JobList.MAX_KEPT; i++) {
      jobs.end(jobs.begin("erase", "", false).id(), new AdminResult.Done<>(i));
    }
    jobs.advance(running, new Progress("reading shards", 3, 7));

    assertThat(jobs.all()).hasSize(JobList.MAX_KEPT + 1);
    assertThat(jobs.find(polled).orElseThrow().end())
        .isEqualTo(new JobList.End(7, "the backup", null));
    assertThat(jobs.summaries())
        .hasSize(5)
        .startsWith(new JobSummary("export", "running", 7, "reading shards", 3, 7))
        .endsWith(new JobSummary("erase", "done", 7, "", 0, 0));
  }
}
