package io.troupe.sharding.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in JVMs that warn of, or forbid, native access and writes of final fields. */
@Tag("full")
class StrictJvmTest {
  private static final String NO_NATIVE_ACCESS = "--illegal-native-access=deny";
  private static final String NATIVE_FLAG = "--enable-native-access=ALL-UNNAMED";
  private static final String FINAL_FLAG = "--enable-final-field-mutation=ALL-UNNAMED";

  @TempDir Path directory;

  /** Returns the output of one of the {@link Programs}. */
  private String run(String program, String settings, String... options) throws IOException {
    Path log = directory.resolve("output");
    JvmSpec spec =
        JvmSpec.of("node", Programs.class, log)
            .withArguments(program, directory.toString(), settings)
            .withOptions(
                Stream.concat(
                        Stream.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                        Stream.of(options))
                    .toArray(String[]::new));
    try (JvmGroup jvm = JvmGroup.of(List.of(spec))) {
      jvm.startAll();
      Waiting.until(
          "the program ends",
          Duration.ofMinutes(3),
          () -> Optional.of(jvm.alive()).filter(List::isEmpty));
    }
    return Files.readString(log);
  }

  private static String failureIn(String output) {
    return output.lines().filter(it -> it.startsWith("failed with")).findFirst().orElse(output);
  }

  @Test
  void with_the_flags_of_the_tutorial_the_jvm_warns_of_nothing() throws IOException {
    String start =
        Files.readAllLines(Path.of("../../../docs/start/tutorial.md")).stream()
            .filter(line -> line.startsWith("$ start()"))
            .findFirst()
            .orElseThrow();
    String[] flags =
        Pattern.compile("--\\S+")
            .matcher(start)
            .results()
            .map(MatchResult::group)
            .toArray(String[]::new);

    assertThat(run("store", "", flags)).contains("balance 300").doesNotContain("WARNING:");
  }

  @Test
  void without_native_access_the_store_is_refused_with_the_flag() throws IOException {
    assertThat(failureIn(run("store", "", NO_NATIVE_ACCESS)))
        .contains("RocksDB", NATIVE_FLAG)
        .doesNotContain("libstdc++");
  }

  @Test
  void without_native_access_the_journal_takes_its_java_engine() throws IOException {
    assumeThat(System.getProperty("os.arch")).isIn("amd64", "x86_64");
    assumeThat(System.getenv("TROUPE_LEVELDB")).isNull();

    String settings = "troupe { sharding.auto-start = off, registers.seats.members = [node-1] }";

    assertThat(run("register", settings, NO_NATIVE_ACCESS))
        .contains("Committed[", "pure-Java engine", NATIVE_FLAG);
  }

  @Test
  void a_switched_node_that_replaces_no_plugin_writes_no_final_field() throws IOException {
    String settings = "troupe.sharding.switch { enabled = on, replaces = nothing }";

    assertThat(run("store", settings, StrictFinalFields.option(directory)))
        .contains("balance 300")
        .doesNotContain(StrictFinalFields.ATTEMPT);
  }

  @Test
  void replaced_plugins_are_refused_by_name_where_final_fields_are_final() throws IOException {
    String settings = "troupe.sharding.switch { enabled = on, replaces = jdbc }";

    assertThat(failureIn(run("store", settings, StrictFinalFields.option(directory))))
        .contains("TroupeConfigurationException", "troupe.sharding.switch.replaces", FINAL_FLAG);
    assertThat(directory.resolve("node-1")).doesNotExist();
  }

  @Test
  void the_check_of_messages_is_refused_by_name_where_final_fields_are_final() throws IOException {
    String settings = "pekko.actor.serialize-messages = on";

    assertThat(failureIn(run("store", settings, StrictFinalFields.option(directory))))
        .contains("serialize-messages", "no-serialization-verification-needed", FINAL_FLAG);
  }

  @Test
  void a_passed_on_refusal_is_known_as_such_where_final_fields_are_final() throws IOException {
    assertThat(run("pass-on", "", StrictFinalFields.option(directory)))
        .contains(StrictFinalFields.ATTEMPT)
        .contains("own: AskFailure[effect=NO", "passed on: AskFailure[effect=UNKNOWN");
  }
}
