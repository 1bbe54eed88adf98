package io.troupe.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code troupe copy} sends, and what it makes of the answers. */
@Tag("ci")
class CopyCommandTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @AutoClose private final ScriptedServer node = new ScriptedServer();
  @TempDir private Path directory;

  private static String done(String result) {
    return "{'id':'j1','state':'done','result':{" + result + "}}";
  }

  private static JsonNode json(String text) throws IOException {
    return MAPPER.readTree(text.replace('\'', '"'));
  }

  private Ran run(String command) {
    node.on("/jobs", 200, "[]").on("/copy-from/ids", 200, "{'idList':'l1'}");
    return Ran.at(node.address(), command.split(" "));
  }

  private Ran runWithIds(Path file) {
    node.on("/copy-from", 202, done("'events':1"));
    return run("copy --from old --ids " + file);
  }

  private List<JsonNode> sentTo(String route) throws IOException {
    String start = "POST /troupe" + route + " ";
    List<JsonNode> bodies = new ArrayList<>();
    for (String request : node.requests()) {
      if (request.startsWith(start)) {
        bodies.add(MAPPER.readTree(request.substring(start.length())));
      }
    }
    return bodies;
  }

  private List<String> sentIds() throws IOException {
    List<String> ids = new ArrayList<>();
    sentTo("/copy-from/ids").forEach(part -> part.get("ids").forEach(id -> ids.add(id.asText())));
    return ids;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "--from j                          | {'journal':'j'}",
        "--from j --snapshot-store s       | {'journal':'j','snapshotStore':'s'}",
        "--from --state-store d            | {'stateStore':'d'}",
        "--state-store d --from            | {'stateStore':'d'}",
        "--from j --tag a,b --tag c        | {'journal':'j','tags':['a,b','c']}",
        "--from j --leave-unlisted-ids     | {'journal':'j','leaveUnlistedIds':true}",
        "--from j --type A --split-tag t   | {'journal':'j','types':['A'],'splitTags':['t']}",
        "--from j --read-journal r         | {'journal':'j','readJournal':'r'}"
      })
  void the_options_name_the_source(String options, String body) throws IOException {
    node.on("/copy-from", 202, done("'events':7,'warnings':['ids may be missing']"));

    assertThat(run("copy " + options).done()).contains("ids may be missing", "copied (events 7)");
    assertThat(sentTo("/copy-from")).containsExactly(json(body));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--from                              | name a journal",
        "--from --snapshot-store s           | name a journal",
        "--from= --state-store d             | name a journal",
        "--from j --journal k                | either that or --from",
        "--from j --leave-sends-and-timers   | either that or --from",
        "--from j --tag a --no-tags          | either --no-tags or --tag",
        "--from j --tag=                     | is empty",
        "--from j --ids no-such-file         | does not exist",
        "--journal j --split-tag t           | name them with --type"
      })
  void options_that_do_not_fit_together_send_nothing(String options, String words) {
    assertThat(run("copy " + options).failed(2)).contains(words);
    assertThat(node.requests()).isEmpty();
  }

  @Test
  void refused_ids_are_listed_and_end_with_1() {
    node.on("/copy-from", 202, done("'events':7,'refused':{'A|a':'it has other events here'}"));

    Ran ran = run("copy --from j");

    assertThat(ran.failed(1)).contains("events 7", "except the 1 ids");
    assertThat(ran.out()).contains("A|a: it has other events here");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void ids_are_read_as_editors_save_them(String charset) throws IOException {
    String text = "\uFEFFA|ä\r\n\r\n  A|b c\t\rA|ä\n\uFEFF#d";
    Path file = Files.writeString(directory.resolve("ids"), text, Charset.forName(charset));

    runWithIds(file).done();

    assertThat(sentIds()).containsExactly("A|ä", "A|b c", "#d");
  }

  @Test
  void a_file_that_would_name_other_ids_or_none_is_refused() throws IOException {
    Path file = directory.resolve("ids");

    assertThat(runWithIds(Files.writeString(file, "A|ä\n", ISO_8859_1)).failed(2))
        .contains("UTF-8");
    assertThat(runWithIds(Files.writeString(file, "A|a\n", UTF_16LE)).failed(2)).contains("UTF-8");
    assertThat(runWithIds(Files.writeString(file, "\n \n")).failed(2)).contains("has no ids");
    assertThat(runWithIds(directory).failed(2)).contains("cannot be read");
    assertThat(node.requests()).isEmpty();
  }

  @Test
  void many_ids_travel_in_parts_that_a_node_accepts() throws IOException {
    List<String> ids = IntStream.range(0, 10_000).mapToObj(n -> "Account|" + n).toList();

    runWithIds(Files.write(directory.resolve("ids"), ids)).done();

    assertThat(sentIds()).isEqualTo(ids);
    assertThat(node.requests()).allMatch(request -> request.length() < 64 << 10);
    assertThat(sentTo("/copy-from/ids").stream().skip(1)).allMatch(part -> part.has("idList"));
    assertThat(sentTo("/copy-from")).containsExactly(json("{'journal':'old','idList':'l1'}"));
  }

  @Test
  void a_copy_to_another_journal_shows_the_offsets_for_projections() {
    node.on("/copy", 202, done("'events':7,'offsets':{'deposit':'9007199254740993'}"));

    assertThat(run("copy --journal j").done())
        .containsPattern("deposit +9007199254740993")
        .contains("copied (events 7)");
  }
}
