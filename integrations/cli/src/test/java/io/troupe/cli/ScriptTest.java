package io.troupe.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script of the archive, with a {@code java} that only tells its version. */
@DisabledOnOs(OS.WINDOWS)
class ScriptTest {
  /** A directory in memory may not allow programs. */
  @TempDir(factory = TempDirFactory.Standard.class)
  Path home;

  @ParameterizedTest
  @CsvSource({
    "1.8.0_452-b09, 5",
    "17.0.15+6, 5",
    "24+36, 5",
    "25.0.3+9-LTS, 0",
    "27-ea+1, 0",
    "unknown, 0"
  })
  void it_refuses_only_a_java_that_is_known_to_be_too_old(String version, int exitCode)
      throws Exception {
    Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho 'openjdk full version \"" + version + "\"' >&2");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    ProcessBuilder command = new ProcessBuilder("sh", "src/main/archive/troupe", "help");
    command.environment().put("JAVA_HOME", home.toString());

    Process troupe = command.redirectErrorStream(true).start();

    assertThat(new String(troupe.getInputStream().readAllBytes(), UTF_8))
        .contains(exitCode == 0 ? version : "install Java 25 or later");
    assertThat(troupe.waitFor()).isEqualTo(exitCode);
  }
}
