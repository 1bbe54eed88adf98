package io.troupe.demo.cli;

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

/** The script {@code ./troupe} meets a {@code java} that it cannot use. */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
  /** A directory in memory may not allow programs. */
  @TempDir(factory = TempDirFactory.Standard.class)
  Path home;

  @ParameterizedTest
  @CsvSource({
    "echo Unable to locate a Java Runtime >&2; exit 1, Unable to locate a Java Runtime",
    "exit 0, does not tell its version",
    "echo java.specification.version = 11, Java 11 is too old",
    "echo java.specification.version = 24, Java 24 is too old"
  })
  void it_says_what_to_install(String stub, String reason) throws Exception {
    Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
    assertThat(Files.writeString(java, "#!/bin/sh\n" + stub).toFile().setExecutable(true)).isTrue();
    Path script = Files.copy(Path.of("../../troupe"), home.resolve("troupe"));
    ProcessBuilder command = new ProcessBuilder("bash", script.toString(), "--help");
    command.environment().put("JAVA_HOME", home.toString());

    Process troupe = command.redirectErrorStream(true).start();

    assertThat(new String(troupe.getInputStream().readAllBytes(), UTF_8))
        .contains(reason, "install JDK 25 or later");
    assertThat(troupe.waitFor()).isEqualTo(2);
  }
}
