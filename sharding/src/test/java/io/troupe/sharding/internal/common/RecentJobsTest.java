package io.troupe.sharding.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.spi.JobSummary;
import org.junit.jupiter.api.Test;

class RecentJobsTest {
  @Test
  void many_short_jobs_do_not_push_out_one_that_runs() {
    RecentJobs jobs = new RecentJobs();
    jobs.begin("long", "export", 0);
    for (int key = 1; key <= 100; key++) {
      jobs.begin(key, "erase the entity", key);
      jobs.end(key, "done");
    }
    jobs.advance("long", "reading shards", 3, 7);

    assertThat(jobs.all())
        .hasSize(RecentJobs.MAX_KEPT)
        .startsWith(new JobSummary("export", "running", 0, "reading shards", 3, 7))
        .endsWith(new JobSummary("erase the entity", "done", 100, "", 0, 0));
  }
}
