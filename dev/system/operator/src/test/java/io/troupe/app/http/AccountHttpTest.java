package io.troupe.app.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.app.node.AppNode;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts on a real node, over real HTTP; the node is started twice on the same directory. */
@Tag("full")
class AccountHttpTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private URI url = URI.create("http://127.0.0.1");

  @Test
  void money_moves_once_however_often_it_is_told_to_also_after_a_restart(@TempDir Path directory)
      throws Exception {
    AppNode node = start(directory);
    try (node) {
      assertThat(put("alice/deposits/d1?amount=100")).isEqualTo(204);
      assertThat(put("alice/deposits/d1?amount=100")).isEqualTo(204);
      assertThat(put("alice/transfers/t1?to=bob&amount=30")).isEqualTo(204);
      assertThat(put("alice/transfers/t1?to=bob&amount=30")).isEqualTo(204);

      assertThat(put("alice/transfers/t1?to=bob&amount=31")).isEqualTo(409);
      assertThat(put("alice/transfers/d1?to=bob&amount=30")).isEqualTo(409);
      assertThat(put("alice/transfers/t2?to=bob&amount=71")).isEqualTo(409);
      assertThat(put("alice/transfers/t2?to=bob&amount=0")).isEqualTo(400);
      assertThat(put("alice/transfers/t2?amount=1")).isEqualTo(400);
      assertThat(put("alice/transfers/t2?to=bob&amount=1&after=soon")).isEqualTo(400);

      assertThat(put("carol/deposits/d1?amount=5")).isEqualTo(204);
      assertThat(put("carol/transfers/t1?to=dave&amount=2&after=1")).isEqualTo(202);
      assertThat(put("carol/transfers/t2?to=dave&amount=3&after=9999")).isEqualTo(202);
    }
    AppNode again = start(directory);
    try (again) {
      assertThat(put("alice/transfers/t1?to=bob&amount=30")).isEqualTo(204);

      JsonNode alice = get("alice");
      assertThat(alice.path("balance").asLong()).isEqualTo(70);
      assertThat(alice.path("underway").asLong()).isZero();
      assertThat(alice.path("node").asText()).isEqualTo("node-1");
      assertThat(get("bob").path("balance").asLong()).isEqualTo(30);
      assertThat(get("alice/history").findValuesAsText("event"))
          .containsExactly("deposited", "withdrawn", "delivered");
      assertThat(get("bob/history").findValuesAsText("id")).containsExactly("alice/t1");

      assertThat(put("carol/transfers/t1?to=dave&amount=2&after=1")).isEqualTo(202);
      Waiting.untilAsserted(() -> assertThat(get("carol").path("underway").asLong()).isEqualTo(3));
      assertThat(get("dave").path("balance").asLong()).isEqualTo(2);
    }
  }

  private AppNode start(Path directory) throws Exception {
    AppNode node = AppNode.start(AppSettings.ofOneNode(directory));
    url = URI.create("http://127.0.0.1:" + node.httpAddress().getPort());
    HttpRequest read = HttpRequest.newBuilder(URI.create(url + "/accounts/alice")).build();
    Waiting.until(
        "an account answers",
        Duration.ofMinutes(2),
        () ->
            Optional.of(http.sendAsync(read, BodyHandlers.discarding()).join())
                .filter(response -> response.statusCode() == 200));
    return node;
  }

  private int put(String path) throws IOException, InterruptedException {
    return http.send(
            HttpRequest.newBuilder(URI.create(url + "/accounts/" + path))
                .PUT(BodyPublishers.noBody())
                .build(),
            BodyHandlers.discarding())
        .statusCode();
  }

  private JsonNode get(String path) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/accounts/" + path)).build();
    HttpResponse<String> response = Waiting.get(http.sendAsync(request, BodyHandlers.ofString()));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    try {
      return MAPPER.readTree(response.body());
    } catch (IOException noJson) {
      throw new AssertionError(response.body(), noJson);
    }
  }
}
