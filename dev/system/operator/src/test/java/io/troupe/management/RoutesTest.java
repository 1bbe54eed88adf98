package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.management.ManagementClient.Answer;
import io.troupe.management.internal.server.Exchanges;
import io.troupe.management.spi.HttpLimits;
import io.troupe.rig.Rig;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application with one node that has only added the dependency, asked over HTTP. */
@Tag("ci")
class RoutesTest {
  private static Rig cluster;
  private static ManagementClient node;
  private static Path files;

  @BeforeAll
  static void start(@TempDir Path directory) {
    files = directory;
    cluster =
        ManagedStores.alone("troupe.management.locations = [\"%s\"]".formatted(directory)).start();
    node = new ManagementClient(cluster.system());
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void the_probes_and_the_status_show_a_store_that_works() {
    JsonNode status = node.get("/troupe/status").json();

    assertThat(node.get("/alive").status()).isEqualTo(200);
    assertThat(node.get("/troupe/ready").json().get("yes").asBoolean()).isTrue();
    assertThat(node.get("/troupe/health").json().get("node").asText()).isEqualTo(self());
    assertThat(status.get("shards").asInt()).isEqualTo(2);
    assertThat(status.at("/nodes/0/holds").asInt()).isEqualTo(2);
    until(
        "the node counts in all groups",
        () -> node.get("/troupe/status").json().at("/nodes/0"),
        it -> it.path("state").asText().equals("ready") && it.get("notCounting").asInt() == 0);
    assertThat(status.at("/table/1/nodes/0").asText()).isEqualTo(self());
    assertThat(status.get("replicas").findValuesAsText("group")).contains("ring", "shard-1");
  }

  @Test
  void the_only_node_is_neither_drained_nor_safe_to_stop() {
    Answer canStop = node.get("/troupe/nodes/" + self() + "/can-stop");

    node.post("/troupe/nodes/" + self() + "/drain", "").assertRefused(409, "cannot be drained");
    assertThat(canStop.status()).isEqualTo(503);
    assertThat(canStop.json().get("reasons")).isNotEmpty();
    assertThat(node.post("/troupe/nodes/other/admit", "").json().get("shards").asInt())
        .isEqualTo(2);
  }

  @Test
  void members_that_the_leader_does_not_have_are_not_confirmed() {
    String members = "/troupe/groups/ring/members?";

    ManagementClient.send(node.port(), "PUT", members + "from=gone", "")
        .assertRefused(409, "starts from [gone], but the members are " + self());
    assertThat(ManagementClient.send(node.port(), "PUT", members + "from=" + self(), "").status())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ring", "shard-1"})
  void the_voters_of_a_group_of_the_store_are_not_changed(String group) {
    String path = "/troupe/groups/" + group + "/members?voters=" + self();

    ManagementClient.send(node.port(), "PUT", path, "").assertRefused(409, "troupe nodes drain");
  }

  @Test
  void a_job_ends_with_its_outcome_and_stays_in_the_list() {
    JsonNode job = node.job("/troupe/nodes/nobody/replace", "");

    assertThat(job.get("state").asText()).isEqualTo("refused");
    assertThat(job.get("message").asText()).contains("nobody");
    assertThat(node.get("/troupe/jobs").json()).contains(job);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a|b", "a/b", "100%", "a b+c", "\"a\" 'b' <c>&d=", "🐘", "..", "a\nb"})
  void an_entity_is_found_whatever_its_id_contains(String id) {
    Notes.add(node, "Odd|" + id, id);
    String query = "?type=Odd&id=" + URLEncoder.encode(id, UTF_8);

    JsonNode place = node.get("/troupe/entity" + query).json();
    JsonNode events = node.get("/troupe/entity/events" + query).json();

    assertThat(place.get("persistenceId").asText()).isEqualTo("Odd|" + id);
    assertThat(place.get("lastSequenceNr").asLong()).isEqualTo(1);
    assertThat(place.get("leader").asText()).isEqualTo(self());
    assertThat(events.at("/events/0/payload/bytes").asInt()).isEqualTo(id.getBytes(UTF_8).length);
  }

  @Test
  void a_bar_in_a_query_needs_no_encoding() throws IOException {
    String end = " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";

    assertThat(node.raw("GET /troupe/entity?persistence-id=A|1" + end)).contains("\"A|1\"");
    assertThat(node.raw("GET /troupe/entity?persistence-id=100%" + end)).startsWith("HTTP/1.1 400");
  }

  @Test
  void events_and_snapshots_come_in_pages() {
    Notes.add(node, "paged", "one", "snap", "three", "snap", "snap", "six");
    String events = "/troupe/entity/events?persistence-id=paged&limit=3";
    String snapshots = "/troupe/entity/snapshots?persistence-id=paged&limit=2";

    JsonNode first = node.get(events).json();
    JsonNode last = node.get(events + "&from=" + first.get("next")).json();
    JsonNode newest = node.get(snapshots).json();
    JsonNode oldest = node.get(snapshots + "&from=" + newest.get("next")).json();

    assertThat(first.findValuesAsText("sequenceNr")).containsExactly("1", "2", "3");
    assertThat(first.at("/events/0/payload/text").asText())
        .isEqualTo("{\"text\":\"one\",\"@class\":\"Notes.Note\"}");
    assertThat(first.at("/events/0/tags/0").asText()).isEqualTo("notes");
    assertThat(last.findValuesAsText("sequenceNr")).containsExactly("4", "5", "6");
    assertThat(last.get("next").isNull()).isTrue();
    assertThat(newest.findValuesAsText("text")).containsExactly("5", "4");
    assertThat(oldest.findValuesAsText("text")).containsExactly("2");
    assertThat(oldest.get("next").isNull()).isTrue();
  }

  @Test
  void an_unreadable_or_large_event_spoils_no_other() {
    Notes.add(node, "mixed", "unreadable", "fine", "x".repeat(300_000));
    String path = "/troupe/entity/events?persistence-id=mixed";

    JsonNode events = node.get(path).json().get("events");
    JsonNode large = node.get(path + "&from=3").json().at("/events/0/payload");

    assertThat(events.at("/0/payload/problem").asText()).contains("a later version");
    assertThat(events.at("/0/payload/manifest").asText()).isEqualTo("note");
    assertThat(events.at("/1/payload/text").asText()).contains("fine");
    assertThat(large.get("bytes").asInt()).isEqualTo(300_000);
    assertThat(large.get("truncated").asBoolean()).isTrue();
  }

  @Test
  @SuppressWarnings("unchecked")
  void a_durable_state_is_shown_with_its_revision() {
    DurableStateUpdateStore<String> states =
        DurableStateStoreRegistry.get(node.system())
            .getDurableStateStoreFor(
                DurableStateUpdateStore.class, "troupe.sharding.durable-state");
    states.upsertObject("Cart|1", 1, "two apples", "").toCompletableFuture().join();

    JsonNode state = node.get("/troupe/entity/state?type=Cart&id=1").json();

    assertThat(state.get("revision").asLong()).isEqualTo(1);
    assertThat(state.at("/payload/text").asText()).isEqualTo("two apples");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          GET;  /troupe/nothing;                          '';  404; is not served here
          GET;  /troupe/nodes/a/drain;                    '';  405; use POST
          GET;  /troupe/jobs/1;                           '';  404; has no job 1
          GET;  /troupe/groups/none;                      '';  404; no group none
          GET;  /troupe/entity?type=A;                    '';  400; ?type=TYPE&id=ID
          GET;  /troupe/entity/state?type=A&id=1;         '';  404; A|1 has no durable state
          GET;  /troupe/entity/events?type=A&id=1&limit=0; ''; 400; from 1 to 1000
          GET;  /troupe/entity/events?type=A&id=1&from=x; '';  400; from=x is invalid
          GET;  /troupe/entity/deliveries?type=A&id=1&from=1; ''; 400; of an earlier page
          GET;  /troupe/deliveries?limit=251;             '';  400; from 1 to 250
          GET;  /troupe/deliveries?kind=mail;             '';  400; send, timer or call
          GET;  /troupe/deliveries?call=a%7Cb;            '';  400; name of a DurableCall
          POST; /troupe/calls/pause; {}; 400; Give either
          POST; /troupe/calls/resume; {"kind": "a", "all": true}; 400; Give either
          POST; /troupe/calls/fail; {"deliveries": []}; 409; from 1 to 250 calls
          GET;  /troupe/deliveries?sender=anna;           '';  400; as TYPE
          POST; /troupe/deliveries/drop-many; {"deliveries": [{"type": "A"}]}; 400; without "type"
          POST; /troupe/deliveries/drop-many; {"deliveries": []}; 409; from 1 to 250
          GET;  /troupe/deliveries/drop;                  '';  405; use POST
          POST; /troupe/deliveries/drop; {"type": "A", "id": "1"}; 400; "number" must be a whole
          POST; /troupe/deliveries/drop; {"type": "A", "id": "1", "number": 1.5}; 400; above 0
          POST; /troupe/deliveries/drop; {"type":"A","id":"1","number":9999999999999999999}; 400; 0
          POST; /troupe/nodes/a%20b/drain;                '';  400; a b
          PUT;  /troupe/groups/ring/members;              '';  400; exactly one of
          PUT;  /troupe/groups/kv/members?voters=a,b;     '';  409; even=yes
          PUT;  /troupe/groups/ring/members?renewed=a,b;  '';  400; one node
          PUT;  /troupe/groups/ring/members?renewed=a&from=a; ''; 400; ?from
          POST; /troupe/recover; '';                           400; Send a JSON object
          POST; /troupe/recover; {"survivors": [;              400; Send a JSON object
          POST; /troupe/recover; {"survivors": "a"};           400; a list of texts
          POST; /troupe/export;  {"target": "/x", "typ": "A"}; 400; without "typ"
          POST; /troupe/export;  {"target": "x"};              400; is relative
          POST; /troupe/backup;  {"target": "/not/allowed"};   403; troupe.management.locations
          POST; /troupe/restore; {"source": "s3://elsewhere"}; 403; troupe.management.locations
          POST; /troupe/erase;   {"type": "A"};                400; "id" must be a text
          POST; /troupe/import;  {"source": "/not/allowed"};   403; troupe.management.locations
          """)
  void bad_input_is_refused_with_the_fix(
      String method, String path, String body, int status, String detail) {
    ManagementClient.send(node.port(), method, path, body, "Content-Type", "application/json")
        .assertRefused(status, detail);
  }

  @Test
  void a_backup_is_taken_and_restored_into_another_node() {
    Notes.add(node, "Saved|1", "kept");
    Path target = files.resolve("a backup");
    String settings =
        "troupe.sharding.bootstrap = command\ntroupe.management.locations = [\"%s\"]"
            .formatted(files);

    JsonNode backup =
        node.job("/troupe/backup", "{\"target\": \"%s\", \"full\": true}".formatted(target));

    assertThat(backup.at("/result/full").asBoolean()).as(backup.toString()).isTrue();
    try (Rig own = ManagedStores.alone(settings).startUnready()) {
      ManagementClient empty = new ManagementClient(own.system());
      String events = "/troupe/entity/events?type=Saved&id=1";
      until("the node waits", () -> empty.get(events).body(), body -> body.contains("troupe init"));
      empty.get(events).assertRefused(503, "troupe backup restore");

      JsonNode restore =
          empty.job("/troupe/restore", "{\"source\": \"%s\"}".formatted(target.toUri()));

      ObjectNode restored = restore.get("result").deepCopy();
      assertThat(restored.get("warnings").toString()).contains("troupe calls resume --all");
      restored.putArray("warnings");
      assertThat(restored).as(restore.toString()).isEqualTo(backup.get("result"));
      until("the event is shown", () -> empty.get(events).body(), body -> body.contains("kept"));
    }
  }

  @Test
  void an_entity_is_exported_and_imported_under_another_id() throws IOException {
    Notes.add(node, "Moved|old", "one", "two");
    Path exported = files.resolve("old.jsonl");
    Path renamed = files.resolve("new.jsonl");

    JsonNode export =
        node.job(
            "/troupe/export",
            "{\"target\": \"%s\", \"type\": \"Moved\", \"id\": \"old\"}".formatted(exported));
    assertThat(export.at("/result/events").asInt()).as(export.toString()).isEqualTo(2);
    Files.writeString(renamed, Files.readString(exported).replace("Moved|old", "Moved|new"));
    JsonNode imported =
        node.job("/troupe/import", "{\"source\": \"%s\"}".formatted(renamed.toUri()));

    assertThat(imported.get("result")).as(imported.toString()).isEqualTo(export.get("result"));
    assertThat(node.get("/troupe/entity/events?type=Moved&id=new").body()).contains("two");
  }

  @Test
  void a_copy_into_a_plugin_that_does_not_exist_is_refused() {
    JsonNode copy = node.job("/troupe/copy", "{\"journal\": \"no-such-journal\"}");

    assertThat(copy.get("state").asText()).isEqualTo("refused");
    assertThat(copy.get("message").asText()).contains("no-such-journal");
  }

  @Test
  @Tag("soak")
  void an_erased_entity_has_no_events_and_no_job_names_it() {
    Notes.add(node, "Person|erika", "one");

    JsonNode erase = node.job("/troupe/erase", "{\"type\": \"Person\", \"id\": \"erika\"}");

    assertThat(erase.get("result").toString()).as(erase.toString()).isEqualTo("{\"away\":[]}");
    assertThat(node.get("/troupe/entity/events?type=Person&id=erika").json().get("events"))
        .isEmpty();
    assertThat(node.get("/troupe/jobs").body()).doesNotContain("erika");
  }

  @Test
  void a_form_of_a_page_is_no_body() {
    ManagementClient.send(
            node.port(), "POST", "/troupe/recover", "{}", "Content-Type", "text/plain")
        .assertRefused(415, "application/json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/ready", "/troupe/status", "/troupe/nothing"})
  void every_route_checks_host_and_origin_and_has_security_headers(String path) throws IOException {
    String get = "GET " + path + " HTTP/1.1\r\nConnection: close\r\n";

    assertThat(node.raw(get + "Host: evil.example\r\n\r\n")).startsWith("HTTP/1.1 403");
    node.get(path, "Origin", "http://evil.example").assertRefused(403, "other origins");
    assertThat(node.raw(get + "Host: 192.0.2.7:7626\r\n\r\n"))
        .doesNotStartWith("HTTP/1.1 403")
        .containsOnlyOnce("X-Content-Type-Options: nosniff")
        .contains("frame-ancestors 'none'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 1073741824\r\n\r\n",
        "Content-Length: 1073741824\r\nExpect: 100-continue\r\n\r\n",
        "Transfer-Encoding: chunked\r\n\r\n40000000\r\n"
      })
  void a_body_of_a_gibibyte_is_refused_before_it_is_sent(String announcement) throws IOException {
    assertThat(node.raw("POST /troupe/recover HTTP/1.1\r\nHost: localhost\r\n" + announcement))
        .startsWith("HTTP/1.1 413")
        .contains("troupe.management.max-body-bytes");
  }

  @Test
  void a_handler_that_never_answers_has_an_unknown_outcome() {
    HttpLimits limits =
        new HttpLimits("", 8, Duration.ZERO, 0, Duration.ZERO, Duration.ofMillis(1));

    HttpResponse response =
        new Exchanges(node.system(), limits)
            .answer(HttpRequest.POST("/"), request -> new CompletableFuture<>())
            .toCompletableFuture()
            .join();

    assertThat(response.status().intValue()).isEqualTo(504);
  }

  private static String self() {
    return node.get("/troupe/status").json().get("node").asText();
  }
}
