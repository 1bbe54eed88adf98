package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The launcher goes on silently if the training fails, so only this test would notice. */
@Tag("full")
class TrainingTest {
  @Test
  @Timeout(180)
  void the_training_serves_its_requests(@TempDir Path directory) throws Exception {
    assertThat(Training.run(Path.of("../../conf/common.conf").toRealPath(), directory)).isZero();
  }
}
