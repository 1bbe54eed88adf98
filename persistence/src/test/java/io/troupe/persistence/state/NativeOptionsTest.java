package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeOptionsTest {
  /** The class under test cannot be initialized without the library. */
  @BeforeAll
  static void loadLibrary(@TempDir Path directory) throws IOException {
    NativeLibrary.load(directory);
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 3", "16, 10", "128, 16"})
  void the_background_jobs_follow_the_cores(int cores, int jobs) {
    assertThat(NativeOptions.backgroundJobs(cores)).isEqualTo(jobs);
  }
}
