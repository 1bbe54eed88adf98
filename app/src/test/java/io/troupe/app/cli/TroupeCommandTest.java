package io.troupe.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.cli.OperatorCommand;
import io.troupe.cli.console.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TroupeCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @ValueSource(strings = {"node", "journal", "put", "get", "delete", "status", "group"})
  void every_command_explains_itself(String command) {
    assertThat(run(command, "--help")).isEqualTo(ExitCode.OK);
    assertThat(out.toString()).contains("Usage: troupe " + command);
  }

  @Test
  void help_is_a_command() {
    assertThat(run("help")).isEqualTo(ExitCode.OK);
    assertThat(out.toString()).contains("Exit codes:");
  }

  @Test
  void it_has_all_commands_of_the_operator() {
    assertThat(new TroupeCommand().commandLine().getSubcommands().keySet())
        .containsAll(new OperatorCommand(Map.of()).commandLine().getSubcommands().keySet());
  }

  @Test
  void without_a_node_group_ends_with_5_and_others_with_3() throws IOException {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.1", 0));
      String nobody = "127.0.0.1:" + notListening.getLocalPort();

      assertThat(run("group", "--at", nobody, "status")).isEqualTo(ExitCode.FAILED);
      assertThat(run("status", "--at", nobody)).isEqualTo(ExitCode.UNAVAILABLE);
      assertThat(err.toString().lines()).hasSize(2).allMatch(line -> line.contains(nobody));
    }
  }

  @Test
  void without_a_command_the_usage_says_where_to_start() {
    run();

    assertThat(err.toString()).contains("./troupe node").contains("Exit codes:");
  }

  @Test
  void a_misspelt_command_is_answered_with_the_nearest() {
    assertThat(run("jurnal")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("jurnal").contains("troupe journal");
  }

  @Test
  void a_missing_argument_is_named() {
    assertThat(run("node")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("CONF");
  }

  @Test
  void a_configuration_that_does_not_exist_is_named_in_one_line() {
    assertThat(run("node", "conf/node-9.conf")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).startsWith("troupe: conf/node-9.conf: no such file");
    assertThat(err.toString().lines()).hasSize(1);
  }

  private int run(String... arguments) {
    return TroupeCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }
}
