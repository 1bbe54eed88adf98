package io.troupe.sharding.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A supervisor that restarts a process only after a failure must see a refused start as one. */
@Tag("full")
class FailedStartTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"troupe.shards = 3", "troupe.sharding.switch { enabled = on, replaces = x }"})
  void a_refused_start_exits_with_a_failure(String mistake, @TempDir Path directory)
      throws Exception {
    Path log = directory.resolve("output");
    Process node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Programs.class.getName(),
                "refused",
                directory.toString(),
                "pekko.coordinated-shutdown.exit-jvm = on, " + mistake)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(node.waitFor(Duration.ofMinutes(3))).as("the process ends").isTrue();
      assertThat(node.exitValue()).as(Files.readString(log)).isEqualTo(255);
    } finally {
      node.destroyForcibly();
    }
  }
}
