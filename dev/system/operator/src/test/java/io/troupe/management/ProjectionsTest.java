package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.management.ManagementClient.Answer;
import io.troupe.rig.Rig;
import io.troupe.sharding.spi.ProjectionClaim;
import io.troupe.sharding.spi.ProjectionFeed;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Operators see and change projections, on a node that has no class of Pekko Projections. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class ProjectionsTest {
  private static final String TOKEN = "the-token-of-this-test";

  private Rig cluster;
  private ManagementClient node;
  private StoredProjections store;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    Path tokens = Files.writeString(directory.resolve("tokens"), "wanda watch w-" + TOKEN);
    cluster =
        ManagedStores.alone(
                "troupe.management { token = %s, named-tokens-file = \"%s\" }"
                    .formatted(TOKEN, tokens))
            .start();
    node = new ManagementClient(cluster.system());
    store = new StoredProjections(node.system());
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void a_failing_projection_shows_its_lag_and_is_paused_resumed_and_reset() throws IOException {
    Notes.add(node, "Notes|anna", "one", "two");
    ProjectionFeed feed = new ProjectionFeed(false, "Notes", 0, 1023, false);
    ProjectionClaim claim =
        Waiting.get(store.slot("mail", "all").claim(Optional.of(feed), () -> false));
    assertThat(worker("mail").get("state").asText()).isEqualTo("running");
    Waiting.get(claim.release(Optional.empty(), Optional.of(new ArithmeticException("secret"))));

    JsonNode failing = until("it fails", () -> worker("mail"), it -> it.hasNonNull("failure"));

    assertThat(failing.get("state").asText()).isEqualTo("failing");
    assertThat(failing.get("failure").asText()).isEqualTo("java.lang.ArithmeticException");
    assertThat(failing.at("/next/persistenceId").asText()).isEqualTo("Notes|anna");
    assertThat(failing.at("/next/sequenceNr").asInt()).isOne();
    assertThat(failing.at("/next/offset").textValue()).containsOnlyDigits();
    assertThat(failing.at("/lag/waiting").asInt()).isEqualTo(2);
    assertThat(node.get("/troupe/projections", "Authorization", "Bearer w-" + TOKEN).body())
        .contains("failing")
        .doesNotContain("anna", "Arithmetic");
    List<String> documented =
        all(
            "(?m)^\\| `(troupe_projection_\\w+)`",
            Files.readString(Path.of("../../../docs/reference/metrics.md")));
    // Gauges are registered one by one, so a scrape may have only some of them.
    Waiting.untilAsserted(() -> {
      String metrics = node.get("/metrics").body();
      assertThat(metrics)
          .containsPattern("troupe_projection_failing\\{[^}]*mail[^}]*} 1.0")
          .containsPattern("troupe_projection_waiting\\{[^}]*mail[^}]*} 2.0");
      assertThat(all("(?m)^# TYPE (troupe_projection_\\w+) gauge", metrics))
          .containsExactlyInAnyOrderElementsOf(documented);
    });

    assertThat(post("pause", "{'name': 'mail'}").json().get("keys")).hasSize(1);
    assertThat(worker("mail").get("state").asText()).isEqualTo("paused");
    post("resume", "{'name': 'mail', 'key': 'all'}");
    post("reset", "{'name': 'mail', 'offset': '9007199254740993000'}");
    assertThat(worker("mail").get("state").asText()).isEqualTo("stopped");
    assertThat(worker("mail").get("offset").textValue()).isEqualTo("9007199254740993000");
    assertThat(worker("mail").at("/lag/waiting").asInt(-1)).isZero();
    post("reset", "{'name': 'mail'}");
    assertThat(worker("mail").get("offset").isNull()).isTrue();
  }

  @Test
  void ranges_are_changed_and_wrong_requests_are_refused() {
    Waiting.get(store.ranges("sliced", 1));

    assertThat(post("ranges", "{'name': 'sliced', 'ranges': 2}").json().get("keys"))
        .map(JsonNode::asText)
        .containsExactly("0-511", "512-1023");

    post("ranges", "{'name': 'sliced', 'ranges': 257}").assertRefused(400, "1 to 256");
    post("ranges", "{'name': 'other', 'ranges': 2}").assertRefused(409, "initBySlices");
    post("pause", "{'name': 'other'}").assertRefused(404, "No projection has this name");
    post("pause", "{'name': 'a|b'}").assertRefused(400, "choose a name without");
    post("pause", "{'name': 'sliced', 'key': '0-1023'}").assertRefused(404, "no such key");
    post("reset", "{'name': 'sliced', 'offset': -1}").assertRefused(400, "whole number");
    assertThat(node.post("/troupe/projections/reset", "{\"name\": \"sliced\"}").status())
        .isEqualTo(401);
  }

  @Test
  void the_list_of_projections_and_the_state_of_an_entity_need_the_token() {
    assertThat(node.get("/troupe/projections").status()).isEqualTo(401);
    assertThat(node.get("/troupe/entity/present?type=Notes&id=anna").status()).isEqualTo(401);
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  private JsonNode worker(String name) {
    return node
        .get("/troupe/projections", "Authorization", "Bearer " + TOKEN)
        .json()
        .findParents("name")
        .stream()
        .filter(it -> it.get("name").asText().equals(name))
        .findAny()
        .orElseThrow();
  }

  private Answer post(String action, String body) {
    return ManagementClient.send(
        node.port(),
        "POST",
        "/troupe/projections/" + action,
        body.replace('\'', '"'),
        "Content-Type",
        "application/json",
        "Authorization",
        "Bearer " + TOKEN);
  }
}
