package setups;

import static java.util.stream.Collectors.partitioningBy;
import static org.assertj.core.api.Assertions.assertThat;
import static setups.Built.classPath;
import static setups.Built.file;
import static setups.Built.jar;
import static setups.Built.libraries;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts the service in a JVM of its own, once for each row of the table in docs/build/setups.md.
 */
@Execution(ExecutionMode.CONCURRENT)
class SetupsTest {
  private static final Path THIS_JDK = Path.of(System.getProperty("java.home"));
  private static final String TRIAL = "setups.Trial";
  private static final String WITHOUT_PROJECTION = "-Dwithout.projection=true";

  /** Pekko needs the first four, and Logback the others. */
  private static final String MODULES =
      "java.base,jdk.unsupported,jdk.jfr,java.management,java.naming,java.xml";

  @TempDir Path directory;

  private record Ended(int exitCode, String output) {}

  @Test
  void it_runs_on_a_minimal_runtime() throws Exception {
    Path runtime = directory.resolve("runtime");
    int exitCode =
        ToolProvider.findFirst("jlink")
            .orElseThrow()
            .run(System.out, System.err, "--add-modules", MODULES, "--output", runtime.toString());
    assertThat(exitCode).isZero();

    passes(runtime, "-cp", classPath("trial", jar("trial")), TRIAL);
  }

  @Test
  void it_runs_under_play_and_keeps_its_data_through_a_reload() throws Exception {
    List<String> jars = new ArrayList<>(libraries("play"));
    jars.add(0, jar("play"));
    Map<Boolean, List<String>> isApplication =
        jars.stream().collect(partitioningBy(it -> it.matches(".*(play|trial|wallets)-1\\.jar")));
    String buildLink =
        jars.stream().filter(it -> it.contains("play-build-link")).findAny().orElseThrow();

    assertThat(
            passes(
                THIS_JDK,
                "-cp",
                Built.join(List.of(jar("play"), buildLink)),
                "setups.play.DevMode",
                Built.join(isApplication.get(false)),
                Built.join(isApplication.get(true))))
        .containsSubsequence("served by load 1", "(RELOAD)", "served by load 2");
  }

  @Test
  void it_runs_from_a_spring_boot_jar() throws Exception {
    passes(THIS_JDK, "-jar", file("spring-boot", "spring-boot-1-boot.jar"));
  }

  @Test
  void it_runs_from_a_shaded_jar() throws Exception {
    passes(THIS_JDK, "-jar", file("shaded", "service.jar"));
  }

  @Test
  void it_runs_with_an_old_slf4j_and_an_old_protobuf() throws Exception {
    assertThat(classPath("old-slf4j")).contains("slf4j-api-1.7.", "protobuf-java-3.");

    passes(THIS_JDK, "-cp", classPath("old-slf4j"), TRIAL);
  }

  @Test
  void it_runs_on_the_oldest_pekko() throws Exception {
    assertThat(classPath("oldest-pekko")).contains("pekko-actor_2.13-1.1.3");

    passes(THIS_JDK, WITHOUT_PROJECTION, "-cp", classPath("oldest-pekko"), TRIAL);
  }

  @Test
  void its_projection_runs_on_the_oldest_pekko_with_queries() throws Exception {
    assertThat(classPath("oldest-queries")).contains("pekko-actor_2.13-1.2.1");

    passes(THIS_JDK, "-cp", classPath("oldest-queries"), TRIAL);
  }

  @Test
  void queries_are_refused_by_name_on_the_oldest_pekko() throws Exception {
    Ended ended = run(THIS_JDK, "-cp", classPath("oldest-pekko"), "setups.PlainStart");

    assertThat(ended.output())
        .contains("refuses queries of events on Pekko 1.1.3: use Pekko 1.2")
        .doesNotContain("NoClassDefFound");
    assertThat(ended.exitCode()).isNotZero();
  }

  @Test
  void an_unsupported_pekko_is_refused_by_name() throws Exception {
    Ended ended = run(THIS_JDK, "-cp", classPath("refused-pekko"), "setups.PlainStart");

    assertThat(ended.output()).containsPattern("TroupeConfigurationException.*1\\.0\\.2");
    // The message names the range whose two ends these tests try.
    assertThat(classPath("pekko2-scala")).contains("pekko-actor_2.13-2.1.0");
    assertThat(ended.output())
        .contains("1.1.3 to 2.1.0")
        .doesNotContain("NoSuchMethod", "NoClassDefFound");
    assertThat(ended.exitCode()).isNotZero();
  }

  @Test
  void it_runs_on_scala_3() throws Exception {
    assertThat(classPath("scala3")).contains("pekko-actor_3").doesNotContain("_2.13");

    String classPath = classPath("scala3", jar("scala3"), jar("trial"));
    passes(THIS_JDK, WITHOUT_PROJECTION, "-cp", classPath, TRIAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pekko2-scala", "pekko2-scala3"})
  void it_runs_on_pekko_2(String setup) throws Exception {
    String classPath = classPath(setup, jar(setup), jar("trial"));

    passes(THIS_JDK, Built.FOR_PEKKO_2, WITHOUT_PROJECTION, "-cp", classPath, TRIAL);
  }

  @Test
  void pekko_2_is_refused_by_name_beside_the_pekko_http_of_pekko_1() throws Exception {
    String[] old =
        libraries("tutorial").stream()
            .filter(it -> Built.name(it).matches("pekko-(http|parsing|management).*"))
            .toArray(String[]::new);
    String classPath =
        Built.join(
            List.of(
                Built.join(List.of(old)), classPath("pekko2-tutorial", jar("pekko2-tutorial"))));

    Ended ended =
        run(
            THIS_JDK,
            Built.FOR_PEKKO_2,
            "-Dpekko.remote.artery.canonical.port=0",
            "-cp",
            classPath,
            "seats.Node");

    assertThat(ended.output())
        .contains("does not run on Pekko 2.1.0: depend on Pekko HTTP 2.x")
        .doesNotContain("NoSuchMethod", "NoClassDefFound");
    assertThat(ended.exitCode()).isNotZero();
  }

  @Test
  void under_the_agent_an_entity_logs_in_the_trace_of_its_caller() throws Exception {
    String output =
        passes(
            THIS_JDK,
            "-javaagent:" + file("tests", "dependency/agent.jar"),
            // The agent must neither send anything nor ask a cloud about this machine.
            "-Dotel.traces.exporter=none",
            "-Dotel.metrics.exporter=none",
            "-Dotel.logs.exporter=none",
            "-Dotel.resource.providers.aws.enabled=false",
            "-Dotel.resource.providers.azure.enabled=false",
            "-Dotel.resource.providers.gcp.enabled=false",
            "-Dwallets.log=DEBUG",
            "-cp",
            classPath("trial", jar("trial"), file("tests", "dependency/api") + "/*"),
            "setups.TracedTrial");

    assertThat(Pattern.compile("asking in trace (\\w+)").matcher(output).results())
        .hasSize(3)
        .allSatisfy(trace -> assertThat(output).contains(trace.group(1) + " - anna handles"));
  }

  /** Returns the output of a JVM in which both rounds have passed. */
  private String passes(Path runtime, String... arguments) throws Exception {
    Ended ended = run(runtime, arguments);
    assertThat(ended.output())
        .contains("round 1 has passed", "round 2 has passed")
        .doesNotContain("Native LevelDB does not load")
        .doesNotContainPattern("java\\.lang\\.\\w+Error");
    assertThat(ended.exitCode()).as(ended.output()).isZero();
    return ended.output();
  }

  private Ended run(Path runtime, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(runtime.resolve("bin/java").toString());
    command.addAll(List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    // The machine may be busy.
    command.add("-Dpekko.logger-startup-timeout=60s");
    command.add("-Dpekko.remote.artery.bind.bind-timeout=60s");
    command.addAll(List.of(arguments));
    Path log = directory.resolve("output.txt");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      // A start that has failed can leave threads behind, which are not worth the whole wait.
      boolean hasEnded = false;
      boolean hasFailed = false;
      for (int waits = 0; waits < 12 && !hasEnded && !hasFailed; waits++) {
        hasFailed = Files.readString(log).contains("Exception in thread \"main\"");
        hasEnded = process.waitFor(20, TimeUnit.SECONDS);
      }
      String output = Files.readString(log);
      assertThat(hasEnded).as("the JVM ends by itself:%n%s", output).isTrue();
      return new Ended(process.exitValue(), output);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
