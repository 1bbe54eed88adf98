package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.rig.Rig;
import io.troupe.sharding.ShardingAdmin;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with one token, on loopback. */
@Tag("ci")
class AuditTrailTest {
  private static final String NODE = "audited";
  private static final String TOKEN = "the-token-of-this-test";
  private static final String[] BEARER = {"Authorization", "Bearer " + TOKEN};
  private static Rig cluster;
  private static ManagementClient node;

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster =
        ManagedStores.alone(
                settings(NODE, directory) + "troupe.sharding.founding-nodes = [" + NODE + "]")
            .start();
    node = new ManagementClient(cluster.system(), BEARER);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Tag("full")
  void the_digest_of_an_erased_id_finds_who_read_and_erased_it_and_no_line_has_the_id() {
    Notes.add(node, "Patient|rosalind", "a diagnosis");

    node.get("/troupe/entity/events?type=Patient&id=rosalind");
    node.get("/troupe/entity/state?persistence-id=Patient%7Crosalind&rosalind=" + TOKEN);
    node.get("/troupe/entity?type=Patient%7Crosalind");
    node.post(
        "/troupe/export",
        "{\"target\": \"/rosalind.jsonl\", \"type\": \"Patient\", \"id\": \"rosalind\"}");
    JsonNode job = node.job("/troupe/erase", "{\"type\": \"Patient\", \"id\": \"rosalind\"}");

    assertThat(Logged.audit(NODE, "[\"" + Logged.digest(node.system(), "Patient|rosalind") + "\"]"))
        .map(Logged::gist)
        .containsExactlyInAnyOrder(
            "token 127.0.0.1 GET /troupe/entity/events done",
            "token 127.0.0.1 GET /troupe/entity/state refused",
            "token 127.0.0.1 POST /troupe/export denied",
            "token 127.0.0.1 erase begun",
            "token 127.0.0.1 POST /troupe/erase accepted",
            "token 127.0.0.1 erase done");
    assertThat(Logged.audit(NODE, "\"job\":" + job.get("id"))).hasSize(3);
    assertThat(String.join("\n", Logged.audit(NODE)))
        .doesNotContain("rosalind", "diagnosis", TOKEN);
    assertThat(node.get("/troupe/jobs").json().findValuesAsText("kind")).containsOnlyOnce("erase");
  }

  @Test
  void a_second_id_in_the_query_or_the_body_does_not_hide_the_one_that_is_read() {
    Notes.add(node, "Patient|real", "its note");

    String answer =
        ManagementClient.send(
                node.port(),
                "GET",
                "/troupe/entity/events?type=Patient&id=real&id=decoy",
                "{\"id\": \"decoy\"}",
                BEARER)
            .body();

    assertThat(answer).contains("its note");
    assertThat(Logged.audit(NODE, "/events", Logged.digest(node.system(), "Patient|real")))
        .hasSize(1);
  }

  /** The digest is from {@code printf %s 'Patient|real' | sha256sum}. */
  @Test
  void the_hash_of_a_guessed_id_finds_no_line() {
    node.get("/troupe/entity?type=Patient&id=real");

    assertThat(Logged.audit(NODE, "GET /troupe/entity\"")).isNotEmpty();
    assertThat(Logged.audit(NODE, "7124b0f7f1bac989")).isEmpty();
  }

  @Test
  void a_job_of_the_admin_api_is_in_the_list_of_jobs_and_in_the_audit_trail(@TempDir Path target) {
    backUp(target);

    assertThat(node.get("/troupe/jobs").json())
        .filteredOn(job -> job.get("subject").asText().equals(target.toUri().toString()))
        .map(job -> job.get("kind").asText() + " " + job.get("state").asText())
        .containsExactly("backup done");
    String caller = "application " + getClass().getName() + ".backUp";
    assertThat(Logged.audit(NODE, "\"action\":\"backup\""))
        .map(Logged::gist)
        .containsExactly(caller + " backup begun", caller + " backup done");
  }

  @Test
  void a_callers_text_stays_within_its_field() {
    String forged = "forged\"}\r\n\u2028\u001b{\"who\":\"another\\";

    node.get("/troupe/entities?type=" + URLEncoder.encode(forged, UTF_8));

    assertThat(Logged.audit(NODE, "forged"))
        .singleElement()
        .satisfies(line -> {
          assertThat(line).matches("[ -~]+").containsOnlyOnce("\"who");
          assertThat(Logged.json(line).at("/details/type").asText()).isEqualTo(forged);
        });
  }

  @Test
  void wrong_tokens_are_summed_up_and_none_is_lost_when_the_node_stops(@TempDir Path directory) {
    try (PlainApplication own = new PlainApplication(settings("flooded", directory))) {
      ManagementClient flooded = new ManagementClient(own.system());
      for (int i = 0; i < 68; i++) {
        flooded
            .get("/troupe/entity?type=T&id=" + i, "Authorization", "Bearer a-guess-" + i)
            .assertRefused(401, "Bearer");
      }
      assertThat(Logged.audit("flooded")).isNotEmpty();
    }

    List<String> lines =
        until(
            "all are counted",
            () -> Logged.audit("flooded"),
            all ->
                all.stream().mapToInt(it -> Logged.json(it).at("/details/count").asInt(1)).sum()
                    == 68);
    assertThat(lines)
        .hasSizeLessThan(10)
        .noneMatch(line -> line.contains("a-guess"))
        .map(Logged::gist)
        .containsOnly("unknown 127.0.0.1 GET /troupe/entity denied");
  }

  private static void backUp(Path target) {
    ShardingAdmin.get(node.system())
        .backup(target.toUri(), true, progress -> {})
        .toCompletableFuture()
        .join();
  }

  private static String settings(String id, Path directory) {
    return "troupe { node-id = %s, data-dir = \"%s\", management.token = %s }\n"
        .formatted(id, directory, TOKEN);
  }
}
