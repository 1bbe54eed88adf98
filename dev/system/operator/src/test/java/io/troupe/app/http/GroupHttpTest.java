package io.troupe.app.http;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.app.cli.TroupeCommand;
import io.troupe.app.node.AppNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./troupe group} and {@code ./troupe nodes}, asked of a real node over HTTP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class GroupHttpTest {
  private final List<AppNode> nodes = new ArrayList<>();

  private record Answer(int exitCode, String text) {}

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    nodes.add(AppNode.start(AppSettings.ofOneNode(directory)));
    untilAsserted(() -> assertThat(run("status --check").exitCode()).isZero());
  }

  @AfterAll
  void stop() {
    nodes.forEach(AppNode::close);
  }

  private Answer run(String command) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    String all = command + " --at http://127.0.0.1:" + nodes.get(0).httpAddress().getPort();
    return new Answer(TroupeCommand.run(out, out, all.split(" ")), text.toString());
  }

  @Test
  void the_status_shows_every_group_with_its_members() {
    Answer answer = run("group status");

    assertThat(answer.exitCode()).isZero();
    assertThat(answer.text()).containsPattern("kv +.*node-1").containsPattern("shard-2 +.*node-1");
  }

  @Test
  void a_change_that_starts_from_other_members_is_refused() throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/troupe/groups/kv/members?voters=node-1&from=gone"
                .formatted(nodes.getFirst().httpAddress().getPort()));
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> answer =
          client.send(
              HttpRequest.newBuilder(uri).PUT(HttpRequest.BodyPublishers.noBody()).build(),
              HttpResponse.BodyHandlers.ofString());

      assertThat(answer.statusCode()).isEqualTo(409);
      assertThat(answer.body()).contains("starts from [gone], but the members are node-1");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "status             | 0 | 3 shards, as",
        "status             | 0 | node-1   unnamed        1       3",
        "nodes drain node-1 | 1 | node node-1 cannot be drained: all 1 nodes are needed",
        "nodes drain node-9 | 1 | there is no node node-9 that takes shards, only [node-1]",
        "nodes admit node-9 | 0 | node-9 takes its share of the shards when it runs",
        "nodes drain        | 2 | Missing required parameter: 'NODE'"
      })
  void every_command_about_shards_has_one_clear_answer(String command, int exitCode, String text) {
    Answer answer = run(command);

    assertThat(answer.text()).contains(text);
    assertThat(answer.exitCode()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "status nope              | 1 | This node has [kv, ring, shard-0, shard-1, shard-2], and"
            + " no",
        "add kv --node node-1     | 0 | nothing to do, the members are node-1",
        "add kv --node node-9     | 2 | 2 members tolerate the loss of 0",
        "add kv --node node-9 --even | 1 | This node has never met node-9",
        "add kv --node node-9 --instead-of node-1 | 1 | This node has never met node-9",
        "remove kv --node node-1  | 2 | that would leave the group without members",
        "add ring --node node-9 --even | 1 | belongs to the store",
        "replace kv --node node-1 | 1 | only another voter can be renewed",
        "replace kv --node node-9 | 2 | node-9 is not a member: use add",
        "transfer kv --node node-9 | 1 | node-9 is not a member of kv, only [node-1] are",
        "transfer kv --node node-1 | 0 | kv: node-1 leads",
        "recover kv --yes         | 0 | kv: node-1 leads, nothing to do",
        "recover                  | 0 | nothing is changed",
        "add kv                   | 2 | Missing required option: '--node=NODE'"
      })
  void what_cannot_be_gets_one_clear_answer(String command, int exitCode, String text) {
    Answer answer = run("group " + command);

    assertThat(answer.text()).contains(text);
    assertThat(answer.exitCode()).isEqualTo(exitCode);
  }
}
