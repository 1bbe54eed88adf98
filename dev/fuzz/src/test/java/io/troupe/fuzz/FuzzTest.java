package io.troupe.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs Jazzer on each decoder, in a JVM with a small heap. Its output, its corpus and an input that
 * fails stay in {@code target/fuzz/NAME}, and the next run goes on from there.
 */
@Tag("soak")
class FuzzTest {
  private static final int SECONDS = Integer.getInteger("fuzz.seconds", 15);
  private static final int SPARE_SECONDS = 300;

  /** The code that protobuf generates is large, and not Troupe's. */
  private static final String GENERATED =
      String.join(
          File.pathSeparator,
          "io.troupe.actors.internal.wire.proto.**",
          "io.troupe.sharding.internal.proto.**");

  static List<FuzzTarget> targets() {
    String wanted = System.getProperty("fuzz.targets", ".*");
    return Stream.of(FuzzTarget.values()).filter(it -> it.name().matches(wanted)).toList();
  }

  @ParameterizedTest
  @MethodSource("targets")
  void only_declared_exceptions_come_out_and_memory_stays_bounded(FuzzTarget target)
      throws IOException, InterruptedException {
    Path directory = Path.of("target", "fuzz", target.name());
    Path corpus = Files.createDirectories(directory.resolve("corpus"));
    List<byte[]> seeds = target.newDecoder().seeds();
    for (int at = 0; at < seeds.size(); at++) {
      Files.write(corpus.resolve("seed-" + at), seeds.get(at));
    }
    Path log = directory.resolve("output.log");
    Process jazzer =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:-OmitStackTraceInFastThrow",
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + FuzzTarget.class.getName(),
                "--target_args=" + target,
                "--instrumentation_includes=io.troupe.**",
                "--custom_hook_includes=io.troupe.**",
                "--instrumentation_excludes=" + GENERATED,
                "--custom_hook_excludes=" + GENERATED,
                "--reproducer_path=" + directory,
                "-artifact_prefix=" + directory + "/",
                "-max_total_time=" + SECONDS,
                "-timeout=120",
                corpus.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(jazzer.waitFor(SECONDS + SPARE_SECONDS, TimeUnit.SECONDS)).isTrue();
    } finally {
      jazzer.destroyForcibly();
    }

    List<String> output = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
    String end = String.join("\n", output.subList(Math.max(0, output.size() - 40), output.size()));
    assertThat(jazzer.exitValue()).as(end).isZero();
    assertThat(end).as("more than the seeds were tried").containsPattern("Done \\d{3,} runs");
    output.stream()
        .filter(line -> line.startsWith("Done "))
        .forEach(line -> System.out.println(target + ": " + line));
  }
}
