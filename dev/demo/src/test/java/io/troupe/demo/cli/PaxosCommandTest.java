package io.troupe.demo.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./troupe paxos propose} as its users call it. */
@Tag("full")
class PaxosCommandTest {
  private final Console console = new Console();

  @Test
  void the_first_value_is_chosen_and_whoever_is_late_gets_it(@TempDir Path directory)
      throws IOException {
    Path page = directory.resolve("recording.html");

    assertThat(console.run("paxos propose x y --nodes 3 --html " + page)).isEqualTo(ExitCode.OK);

    assertThat(console.out())
        .contains("prepares 1.n1: was asked to")
        .contains("promises 1.n1: it has promised nothing yet")
        .contains("I promise 1.n1; I have accepted nothing")
        .contains("proposes \"x\" under 1.n1: 2 promised; they have accepted nothing")
        .contains("I have accepted \"x\" under 1.n1")
        .contains("learns \"x\": a quorum has accepted 1.n1")
        .containsPattern("x +n1 +chosen is \"x\"\\R")
        .containsPattern("y +n3 +chosen is \"x\", not yours")
        .contains("\"x\" is chosen, and learned by all 3 nodes.")
        .contains(page.toString())
        .doesNotContain("\u001b[");
    assertThat(console.err()).isEmpty();
    assertThat(Console.page(page))
        .contains("Sequence diagram: Paxos: 3 nodes choose a value")
        .contains("prepares 1.n1", "promise 1.n1", "accepted &quot;x&quot;")
        .contains("./troupe paxos propose x y --nodes 3 --seed 1");
  }

  @Test
  void who_loses_a_duel_backs_off_and_both_get_the_same_value() throws IOException {
    assertThat(console.run("paxos propose x y --duel --json")).isEqualTo(ExitCode.OK);

    List<JsonNode> lines = console.lines();
    assertThat(lines).anyMatch(line -> line.path("what").asText().equals("backs off"));
    assertThat(lines.get(lines.size() - 1).at("/tables/1/rows"))
        .extracting(row -> row.path("learned").asText())
        .hasSize(5)
        .containsOnly(learned(lines, 0));
  }

  @Test
  void without_a_majority_nothing_is_chosen_and_the_exit_code_says_so() {
    assertThat(console.run("paxos propose x --nodes 2 --crash 2")).isEqualTo(ExitCode.NO);

    assertThat(console.out())
        .contains("unknown: no value was chosen in time")
        .contains("Nobody has learned of a chosen value.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "paxos propose | VALUE | paxos propose x y",
        "paxos propose x --duel | --duel takes 2 to 5 VALUEs | not 1",
        "paxos propose x y z --duel --nodes 2 | --duel takes 2 to 2 VALUEs | --nodes gives more",
        "paxos propose x --crash leader | --crash: there is no node \"leader\" | or proposer",
        "raft propose x --crash proposer | --crash: there is no node \"proposer\" | or leader"
      })
  void a_wrong_argument_is_named_with_the_fix(String command, String argument, String fix) {
    assertThat(console.run(command)).isEqualTo(ExitCode.USAGE);
    assertThat(console.err()).contains(argument).contains(fix);
    assertThat(console.out()).isEmpty();
  }

  private static String learned(List<JsonNode> lines, int node) {
    return lines.get(lines.size() - 1).at("/tables/1/rows/" + node).path("learned").asText();
  }
}
