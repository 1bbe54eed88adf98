package io.troupe.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.management.Logged;
import io.troupe.management.TroupeManagement;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Note;
import io.troupe.rig.samples.Note.Write;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search, the ranges of a view's keys, and the summaries of entities. */
@Tag("full")
class SearchTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final EntityTypeKey<Write> ORDER = EntityTypeKey.create(Write.class, "Order");
  private static final View<String> BY_NAME = View.of("by-name", String.class);
  private static final View<String> BY_NUMBER = View.of("by-number", String.class);
  private static final View<String> BY_TIME = View.of("by-time", String.class);
  private static final String ODD = "[<b>\"a\", b|c</b>%2F&\n\u0000\u202e";

  private static NotesApplication node;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    Path tokens =
        Files.writeString(
            directory.resolve("tokens"),
            "wanda watch the-token-for-watch\nsue read the-token-for-read\n");
    node =
        NotesApplication.start(
            directory.resolve("data"),
            directory,
            "troupe.management.named-tokens-file = \"%s\"".formatted(tokens));
    ReplicatedSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(
        Entity.of(ORDER, it -> new Note(PersistenceId.ofUniqueId("Order|" + it.getEntityId()))),
        DurableEffects.ofEvents(ORDER, String.class, String.class)
            .view(BY_NAME, (it, rows) -> rows.put(ViewKey.of(it.split(";")[0], timeIn(it)), it))
            .view(BY_TIME, (it, rows) -> rows.put(ViewKey.of(timeIn(it)), it))
            .view(BY_NUMBER, (it, rows) -> rows.put(ViewKey.of(it.indexOf(';')), it)));
    order("o1", "anna;2030-01-30T23:30:00Z");
    order("o2", "anna;2030-01-31T12:00:00Z");
    order("o3", "annabel;2030-02-01T00:00:00Z");
    order("o4", "ben;2031-01-01T00:00:00Z");
    order(ODD, ODD + ";2032-01-01T00:00:00Z");
    List.of(BY_NAME, BY_NUMBER, BY_TIME)
        .forEach(view -> Waiting.get(Views.get(node.system()).whenReady(view, now -> {})));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Instant timeIn(String order) {
    return Instant.parse(order.split(";")[1]);
  }

  private static void order(String id, String text) {
    order(node.system(), id, text);
  }

  private static void order(ActorSystem<?> system, String id, String text) {
    Waiting.get(
        ReplicatedSharding.get(system)
            .entityRefFor(ORDER, id)
            .<String>ask(replyTo -> new Write(text, replyTo), Waiting.PATIENCE));
  }

  /** Takes the names and the values of the parameters in turn. */
  private static JsonNode get(ActorSystem<?> system, String role, String route, String... query) {
    StringBuilder target = new StringBuilder(route + "?json=true");
    for (int at = 0; at < query.length; at += 2) {
      target.append("&" + query[at] + "=" + URLEncoder.encode(query[at + 1], UTF_8));
    }
    int port = Waiting.get(TroupeManagement.get(system).address()).orElseThrow().getPort();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/troupe/" + target))
            .header("Authorization", "Bearer the-token-for-" + role)
            .build();
    try {
      return JSON.readTree(Waiting.get(HTTP.sendAsync(request, BodyHandlers.ofString())).body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode read(String route, String... query) {
    return get(node.system(), "read", route, query);
  }

  private static List<String> idsIn(JsonNode part) {
    assertThat(part.isArray()).as("%s is a list", part).isTrue();
    return part.findValuesAsText("persistenceId").stream()
        .map(id -> id.replaceFirst("^Order\\|", ""))
        .distinct()
        .toList();
  }

  private static List<String> entities(String text) {
    return idsIn(read("search", "prefix", text).path("entities"));
  }

  private static JsonNode inView(String view, String text) {
    return read("search", "prefix", text).path("views").findParents("name").stream()
        .filter(it -> it.get("name").asText().equals(view))
        .findAny()
        .orElseThrow();
  }

  private static List<String> matches(String view, String text) {
    return idsIn(inView(view, text).path("matches"));
  }

  private static List<String> rows(String... query) {
    return idsIn(read("views/rows", query).path("rows"));
  }

  @SuppressWarnings("unchecked")
  private static void putState(ActorSystem<?> system, String id) {
    DurableStateUpdateStore<Object> states =
        DurableStateStoreRegistry.get(system)
            .getDurableStateStoreFor(
                DurableStateUpdateStore.class, "troupe.sharding.durable-state");
    Waiting.get(states.upsertObject(id, 1, "a state", ""));
  }

  @Test
  void a_search_takes_an_id_a_persistence_id_or_the_beginning_of_a_key() {
    putState(node.system(), "Account-1");
    putState(node.system(), "NeverStarted|o1x");

    assertThat(entities("o1")).containsExactly("o1", "NeverStarted|o1x");
    assertThat(entities("Order|o2")).containsExactly("o2");
    assertThat(entities("Account-")).containsExactly("Account-1");
    assertThat(matches("by-name", "anna")).containsExactly("o2", "o1", "o3");
    assertThat(matches("by-name", "an")).containsExactly("o1", "o2", "o3");
    assertThat(matches("by-number", "7")).containsExactly("o3");
    assertThat(matches("by-time", "2030-01")).containsExactly("o2", "o1");
  }

  @Test
  void a_search_forgives_case_and_spaces_and_names_the_stored_spelling() {
    assertThat(entities(" order | O2 ")).containsExactly("o2");
    assertThat(matches("by-name", "AN NA ")).containsExactly("o2", "o1", "o3");
    assertThat(inView("by-name", "ANNA").get("beginnings")).hasToString("[\"anna\"]");
    assertThat(matches("by-number", " 7 ")).containsExactly("o3");
    assertThat(matches("by-time", "2030-01-31t12 utc")).containsExactly("o2");
    assertThat(read("search", "prefix", " ").get("detail").asText()).contains("only spaces");
  }

  @Test
  void a_search_says_when_there_is_more() {
    IntStream.rangeClosed(10, 30).forEach(id -> node.add("many" + id, "many"));

    assertThat(entities("many")).hasSize(20);
    assertThat(read("search", "prefix", "many").get("more").asBoolean()).isTrue();
    assertThat(matches("notes", "many")).hasSize(20);
    assertThat(inView("notes", "many").get("more").asBoolean()).isTrue();
    assertThat(read("search", "prefix", "many1").findValuesAsText("more")).containsOnly("false");
  }

  @Test
  void markup_separators_and_control_characters_stay_text() {
    for (int length = 1; length <= ODD.length(); length++) {
      assertThat(entities(ODD.substring(0, length))).containsExactly(ODD);
      assertThat(matches("by-name", ODD.substring(0, length))).containsExactly(ODD);
    }
    assertThat(rows("view", "by-name", "key-begins", ODD)).containsExactly(ODD);
    assertThat(matches("by-name", "x".repeat(1_500))).isEmpty();
    assertThat(read("search", "prefix", "").get("detail").asText()).contains("prefix is missing");
  }

  @Test
  void a_range_includes_both_ends_and_is_paged_in_both_directions() {
    assertThat(rows("view", "by-name", "key-from", "annab", "key-to", "b"))
        .containsExactly("o3", "o4");
    assertThat(rows("view", "by-number", "key-from", "3", "key-to", "4"))
        .containsExactly("o4", "o1", "o2");
    assertThat(rows("view", "by-time", "key-from", "2030-01-31", "key-to", "2030-01-31"))
        .containsExactly("o2");
    assertThat(rows("view", "by-time", "key-begins", "2030-01-31 00 UTC+1")).containsExactly("o1");
    assertThat(rows("view", "by-name", "key-begins", "a", "key-from", "[\"anna\",\"2030-01-31\"]"))
        .containsExactly("o2", "o3");
    assertThat(rows("view", "by-name", "key-from", "b", "key-to", "a")).isEmpty();

    JsonNode first =
        read(
            "views/rows", "view", "by-time", "key-to", "2030", "order", "descending", "limit", "2");
    String next = first.get("next").asText();
    assertThat(idsIn(first.get("rows"))).containsExactly("o3", "o2");
    assertThat(rows("view", "by-time", "key-to", "2030", "order", "descending", "after", next))
        .containsExactly("o1");
  }

  @Test
  void a_key_of_the_wrong_kind_gets_a_message_that_names_the_right_kind() {
    JsonNode refusal = read("views/rows", "view", "by-name", "key-to", "[\"anna\",\"2030-02-30\"]");

    assertThat(refusal.get("status").asInt()).isEqualTo(400);
    assertThat(refusal.get("detail").asText()).contains("2030-02-30", "part 2", "is a time");
    assertThat(read("views/rows", "view", "by-number", "key-begins", "anna").get("detail").asText())
        .contains("a whole number");
    assertThat(inView("by-number", "anna").get("problem").isNull()).isTrue();
    assertThat(inView("by-number", "99").get("problem").isNull()).isTrue();
    assertThat(node.run("views", "by-number", "--prefix", "7").done())
        .contains("no rows", "is a whole number", "[42]");
    assertThat(node.run("views", "by-number", "--prefix", "[99]").done().strip())
        .isEqualTo("no rows");
  }

  @Test
  void a_search_needs_the_role_read_and_its_audit_line_has_only_digests() {
    assertThat(get(node.system(), "watch", "search", "prefix", "ben").get("status").asInt())
        .isEqualTo(403);
    assertThat(
            get(node.system(), "watch", "entities/summaries", "type", "Order")
                .get("status")
                .asInt())
        .isEqualTo(403);
    read("search", "prefix", "ben");
    read("views/rows", "view", "by-name", "key-from", "anna", "key-to", "ben", "key-begins", "b");

    assertThat(Logged.audit("node-1", "sue"))
        .anySatisfy(it -> assertThat(it).contains("GET /troupe/search", "prefix", "done"))
        .anySatisfy(it -> assertThat(it).contains("key-from", "key-to", "key-begins"))
        .allSatisfy(it -> assertThat(it).doesNotContain("anna", "\"ben\"", "Order|"));
  }

  @Test
  void a_summary_has_the_history_and_the_failures_and_wakes_no_entity() {
    Instant before = Instant.now().minusSeconds(1);
    node.add("sum-fine", "a", "b", "c");
    node.add("sum-mail", "mail me");
    node.storeUnreadableEvent("Notes|sum-asleep");
    node.storeUnreadableEvent("Notes|sum-broken");
    putState(node.system(), "Notes|sum-state");
    ReplicatedSharding.get(node.system())
        .entityRefFor(EntityTypeKey.create(Write.class, "Notes"), "sum-broken")
        .tell(new Write("a", node.system().ignoreRef()));

    JsonNode all =
        Waiting.until(
            "the recovery and the send have failed",
            () -> read("entities/summaries", "type", "Notes", "prefix", "sum-").get("entities"),
            it -> it.at("/1/failure").isTextual() && it.at("/3/failingDelivery").isObject());

    assertThat(all.findValuesAsText("events")).containsExactly("1", "1", "3", "1", "0");
    assertThat(all.findValuesAsText("complete")).containsOnly("true");
    assertThat(all.at("/3/failingDelivery/receiver").asText()).isEqualTo("Mail|sum-mail");
    assertThat(all.at("/4/revision").asLong()).isEqualTo(1);
    assertThat(Instant.parse(all.at("/2/lastChange").asText())).isBetween(before, Instant.now());
    assertThat(List.of(all.at("/2/failure"), all.at("/2/failingDelivery")))
        .allMatch(JsonNode::isNull);
    assertThat(StoreMetrics.get(node.system()).failingEntities())
        .map(it -> it.id())
        .containsExactly("sum-broken");
  }

  @Test
  void a_summary_is_not_complete_if_there_are_too_many_deliveries_to_look_through() {
    EntityTypeKey<Write> type = EntityTypeKey.create(Write.class, "Busy");
    Write large = new Write("x".repeat(60_000), node.system().ignoreRef());
    ReplicatedSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(
        Entity.of(type, it -> new Note(PersistenceId.of("Busy", it.getEntityId()))),
        DurableEffects.ofEvents(type, String.class, String.class)
            .on(
                String.class,
                (state, timers, out) ->
                    IntStream.range(0, Integer.parseInt(timers))
                        .forEach(it -> out.schedule("timer " + it, Duration.ofDays(1), large))));
    for (String timers : List.of("12", "6")) {
      Waiting.get(
          sharding
              .entityRefFor(type, "z" + timers)
              .<String>ask(replyTo -> new Write(timers, replyTo), Waiting.PATIENCE));
    }

    assertThat(read("entities/summaries", "type", "Busy").findValuesAsText("complete"))
        .containsExactly("false", "true");
  }

  @Test
  void a_search_names_a_shard_that_does_not_answer_and_finds_the_rest(@TempDir Path directory) {
    try (Rig cluster =
        Rig.of(3, directory)
            .settings(
                """
                troupe.sharding.replicas = 1
                troupe.management.token = the-token-for-read
                """)
            .onStart(system ->
                ReplicatedSharding.get(system)
                    .init(
                        Entity.of(
                            ORDER, it -> new Note(PersistenceId.of("Order", it.getEntityId()))),
                        DurableEffects.ofEvents(ORDER, String.class, String.class)
                            .view(BY_NAME, (it, rows) -> rows.put(ViewKey.of(it), it))))
            .start()) {
      ActorSystem<?> asked = cluster.system("node-1");
      List<String> ids = IntStream.range(0, 12).mapToObj(id -> "a" + id).toList();
      ids.forEach(id -> order(asked, id, "anna"));
      Waiting.get(Views.get(asked).whenReady(BY_NAME, now -> {}));
      Function<String, EntityReader> readerOf =
          id -> EntityReader.of(asked, "Order|" + id).orElseThrow();
      List<String> lost =
          ids.stream()
              .filter(id -> readerOf.apply(id).nodes().get(0).toString().equals("node-3"))
              .toList();
      List<String> rest = ids.stream().filter(id -> !lost.contains(id)).toList();

      cluster.kill("node-3");
      JsonNode found = get(asked, "read", "search", "prefix", "a");

      assertThat(found.path("silentShards").toString())
          .as("%s", found)
          .isEqualTo("[" + readerOf.apply(lost.get(0)).shard() + "]");
      assertThat(idsIn(found.get("entities"))).isNotEmpty().hasSameElementsAs(rest);
      assertThat(idsIn(found.at("/views/0/matches"))).hasSameElementsAs(rest);
    }
  }

  @Test
  void each_of_three_nodes_finds_entities_and_starts_none(@TempDir Path directory) {
    AtomicInteger starts = new AtomicInteger();
    try (Rig cluster =
        Rig.of(3, directory)
            .settings(
                """
                troupe.sharding.shards = 5
                troupe.management.token = the-token-for-read
                """)
            .onStart(system ->
                ReplicatedSharding.get(system)
                    .init(
                        Entity.of(
                            ORDER,
                            it -> {
                              starts.incrementAndGet();
                              return Note.withState(PersistenceId.of("Order", it.getEntityId()));
                            })))
            .start()) {
      IntStream.range(0, 10).forEach(id -> putState(cluster.system(), "Order|a" + id));

      for (ActorSystem<?> system : cluster.systems()) {
        for (String text : List.of("a", "Order|a")) {
          JsonNode found =
              Waiting.until(
                  "all leaders answer",
                  () -> get(system, "read", "search", "prefix", text),
                  it ->
                      it.has("entities")
                          && it.path("silentShards").isEmpty()
                          && !it.findValuesAsText("complete").contains("false"));
          assertThat(idsIn(found.get("entities"))).hasSize(10);
        }
      }

      assertThat(starts).hasValue(0);
    }
  }
}
