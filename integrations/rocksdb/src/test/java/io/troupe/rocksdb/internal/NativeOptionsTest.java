package io.troupe.rocksdb.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeOptionsTest {
  @ParameterizedTest
  @CsvSource({"1, 2", "2, 3", "16, 10", "128, 16"})
  void the_background_jobs_follow_the_cores(int cores, int jobs) {
    assertThat(NativeOptions.backgroundJobs(cores)).isEqualTo(jobs);
  }
}
