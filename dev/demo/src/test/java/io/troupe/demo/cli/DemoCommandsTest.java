package io.troupe.demo.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.app.cli.TroupeCommand;
import io.troupe.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemoCommandsTest {
  private final Console console = new Console();

  @ParameterizedTest
  @ValueSource(strings = {"demo", "torture", "ring", "paxos", "raft"})
  void every_command_explains_itself(String command) {
    assertThat(console.run(command + " --help")).isEqualTo(ExitCode.OK);
    assertThat(console.out()).contains("Usage: troupe " + command);
  }

  @Test
  void the_usage_says_to_start_with_the_demo() {
    console.run("--help");

    assertThat(console.out()).contains("Start here:\n  ./troupe demo ", "\n  ./troupe node ");
  }

  @Test
  void the_help_has_each_listed_command_once_under_a_heading() {
    console.run("--help");

    assertThat(console.out())
        .contains("\nBack up and repair:\n  backup ")
        .doesNotContain("Commands:");
    new TroupeCommand()
        .commandLine()
        .getSubcommands()
        .keySet()
        .forEach(name ->
            assertThat(console.out().lines().filter(line -> line.startsWith("  " + name + " ")))
                .as(name)
                .hasSize(1));
  }

  @Test
  void torture_without_kills_is_refused() {
    assertThat(console.run("torture --kills 0")).isEqualTo(ExitCode.USAGE);
    assertThat(console.err()).contains("--kills 0");
  }
}
