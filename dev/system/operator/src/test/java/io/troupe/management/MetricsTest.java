package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.troupe.management.ManagementClient.Answer;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.EventLog;
import io.troupe.rig.samples.EventLog.Append;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.spi.StoreListener;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics and the dashboard's routes of one node. Each test has an entity type of its own. */
@Tag("ci")
class MetricsTest {
  private static Rig cluster;
  private static ManagementClient node;

  @BeforeAll
  static void start() {
    cluster =
        ManagedStores.alone(
                """
                pekko.cluster.sharding.buffer-size = 2
                troupe.sharding.entities.stop-timeout = 500ms
                """)
            .start();
    node = new ManagementClient(cluster.system());
    awaitValue("troupe_ready", "", 1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void events_messages_and_asks_count_by_type_and_never_by_entity() {
    store(entity("Cart", "secret-1"), "a", "b", "c");
    store(entity("Cart", "secret-2"), "d");

    awaitValue("troupe_persisted_events_total", "Cart", 4);
    awaitValue("troupe_persist_seconds_count", "Cart", 2);
    awaitValue("troupe_delivered_messages_total", "Cart", 2);
    awaitValue("troupe_delivery_wait_seconds_count", "Cart", 2);
    awaitValue("troupe_ask_seconds_count", "Cart", 2);
    awaitValue("troupe_entities", "Cart", 2);
    assertThat(value("troupe_persist_seconds_sum", "Cart")).isPositive();
    assertThat(value("troupe_journal_sync_seconds_count", "")).isPositive();
    assertThat(value("troupe_shards_led", "")).isPositive().isEqualTo(value("troupe_shards", ""));
    assertThat(node.get("/metrics").body()).doesNotContain("secret");
  }

  @Test
  void a_persistence_id_that_names_no_entity_type_shows_no_part_of_itself() {
    Notes.add(node, "anna@example.org|notes", "a");

    until(
        "the event is counted",
        () -> value("troupe_persisted_events_total", "(other)"),
        count -> count >= 1);
    assertThat(node.get("/metrics").body()).doesNotContain("anna");
  }

  @Test
  @SuppressWarnings("unchecked")
  void a_durable_state_counts_as_an_event() {
    entity("Profile", "a");
    DurableStateUpdateStore<Object> states =
        DurableStateStoreRegistry.get(node.system())
            .getDurableStateStoreFor(
                DurableStateUpdateStore.class, "troupe.sharding.durable-state");

    states.upsertObject("Profile|a", 1, "state", "").toCompletableFuture().join();

    awaitValue("troupe_persisted_events_total", "Profile", 1);
  }

  @Test
  @Tag("full")
  void an_entity_that_cannot_recover_counts_by_its_type_until_it_is_erased() {
    Notes.add(node, "Unread|secret-3", "fine", "unreadable");
    entity("Unread", "secret-3").tell(new Append(List.of(), node.system().ignoreRef()));

    awaitValue("troupe_entities_failing", "Unread", 1);
    assertThat(node.get("/troupe/entities/failing").json().at("/entities/0").toString())
        .contains("secret-3", "\"sequenceNr\":2", "a note of a later version");
    assertThat(node.get("/metrics").body() + node.dashboard()).doesNotContain("secret");
    node.job("/troupe/erase", "{\"type\": \"Unread\", \"id\": \"secret-3\"}");
    awaitValue("troupe_entities_failing", "Unread", 0);
  }

  @Test
  void a_rejected_event_counts_as_a_failure_and_its_ask_as_a_timeout() {
    List<Object> unserializable = List.of(new Object());

    entity("Broken", "a")
        .<Integer>ask(it -> new Append(unserializable, it), Duration.ofMillis(100));

    awaitValue("troupe_persist_failures_total", "Broken", 1);
    awaitValue("troupe_ask_timeouts_total", "Broken", 1);
    awaitValue("troupe_entities", "Broken", 0);
    assertThat(value("troupe_persisted_events_total", "Broken")).isZero();
  }

  @Test
  void messages_beyond_the_buffer_of_an_entity_that_does_not_stop_count_as_dropped() {
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "Stubborn");
    AtomicInteger stopMessages = new AtomicInteger();
    ClusterSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(
        Entity.of(
                type,
                entity ->
                    Behaviors.<String>receive((context, message) -> {
                      if (message.equals("passivate")) {
                        entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
                      } else if (message.equals("stop")) {
                        stopMessages.incrementAndGet();
                      }
                      return Behaviors.same();
                    }))
            .withStopMessage("stop"));
    sharding.entityRefFor(type, "a").tell("passivate");
    until("the stop message arrives", stopMessages::get, count -> count == 1);

    Stream.of("1", "2", "3", "4", "5").forEach(sharding.entityRefFor(type, "a")::tell);

    awaitValue("troupe_dropped_messages_total", "Stubborn", 3);
  }

  @Test
  void an_application_gets_the_meters_in_its_own_registry_until_it_closes_them() {
    ActorSystem<?> system = node.system();
    MeterRegistry registry = new SimpleMeterRegistry();
    TroupeMetrics metrics = new TroupeMetrics(system);
    metrics.bindTo(registry);
    metrics.bindTo(registry);
    until(
        "the gauge is there",
        () -> registry.find("troupe.ready").gauges(),
        gauges -> gauges.size() == 1);

    store(entity("Own", "a"), "a");

    until(
        "the event is counted",
        () -> registry.find("troupe.persisted.events").tag("type", "Own").functionCounters(),
        counters -> counters.stream().anyMatch(counter -> counter.count() == 1));
    metrics.close();
    store(entity("Own", "a"), "b");
    assertThat(registry.getMeters()).isEmpty();
    awaitValue("troupe_persisted_events_total", "Own", 2);
  }

  @Test
  void a_listener_that_throws_is_removed_and_does_not_fail_the_journal() {
    AtomicInteger calls = new AtomicInteger();
    StoreMetrics.get(node.system())
        .addListener(
            new StoreListener() {
              @Override
              public void synced(long nanos) {
                calls.incrementAndGet();
                throw new IllegalStateException("a registry fails, as the test wants");
              }
            });

    store(entity("Heard", "a"), "a");
    store(entity("Heard", "a"), "b");

    assertThat(calls).hasValue(1);
    awaitValue("troupe_persisted_events_total", "Heard", 2);
  }

  @Test
  void the_age_of_the_last_backup_is_no_number_until_there_is_one(@TempDir Path target) {
    assertThat(node.get("/metrics").body()).containsPattern("troupe_backup_age_seconds.* NaN");
    assertThat(node.get("/metrics").body())
        .containsPattern("troupe_certificate_remaining_seconds.* NaN");

    ShardingAdmin.get(node.system())
        .backup(target.toUri(), true, progress -> {})
        .toCompletableFuture()
        .join();

    until(
        "the backup has an age",
        () -> value("troupe_backup_age_seconds", ""),
        age -> age >= 0 && age < 600);
  }

  @Test
  void the_state_of_a_running_entity_is_shown_and_one_that_does_not_run_is_not_started() {
    EntityTypeKey<Append> type = EntityTypeKey.create(Append.class, "Present");
    AtomicInteger starts = new AtomicInteger();
    ClusterSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(
        Entity.of(
            type,
            context -> {
              starts.incrementAndGet();
              return Behaviors.supervise(new Notes("Present|a/ü"))
                  .onFailure(SupervisorStrategy.restart());
            }));
    Notes.add(node, "Present|a/ü", "one");
    String route = "/troupe/entity/present?type=Present&id=a%2F%C3%BC";

    node.get(route).assertRefused(404, "does not run");
    assertThat(starts).hasValue(0);

    // It is looked into while it recovers, writes and takes snapshots. Its state counts its events.
    EntityRef<Append> entity = sharding.entityRefFor(type, "a/ü");
    CompletionStage<Integer> added = CompletableFuture.completedStage(1);
    for (int note = 0; note < 49; note++) {
      added =
          added.thenCompose(
              before -> entity.ask(it -> Notes.note("snap", it), ManagementClient.TIMEOUT));
    }
    until(
        "all events are in the state",
        () -> {
          Answer answer = node.get(route);
          assertThat(answer.body()).doesNotContain("Pekko");
          assertThat(answer.json().path("text").asInt())
              .isEqualTo(answer.json().path("sequenceNr").asInt());
          return answer.json().path("text").asInt();
        },
        count -> count == 50);
    assertThat(starts).hasValue(1);
    node.get("/troupe/entity/present?persistence-id=a").assertRefused(400, "type=TYPE");
  }

  @Test
  void an_entity_that_is_not_event_sourced_does_not_notice_a_look_at_its_state() {
    EntityTypeKey<Object> type = EntityTypeKey.create(Object.class, "Plain");
    TestProbe<Object> got = TestProbe.create(node.system());
    ClusterSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(
        Entity.of(type, it -> Behaviors.monitor(Object.class, got.getRef(), Behaviors.ignore())));
    sharding.entityRefFor(type, "a").tell("first");
    got.expectMessage(ManagementClient.TIMEOUT, "first");

    node.get("/troupe/entity/present?type=Plain&id=a")
        .assertRefused(404, "no EventSourcedBehavior");

    sharding.entityRefFor(type, "a").tell("second");
    got.expectMessage(ManagementClient.TIMEOUT, "second");
  }

  @Test
  void a_view_whose_rows_cannot_be_made_is_not_ready_and_has_entities_left() {
    EntityTypeKey<Append> type = EntityTypeKey.create(Append.class, "Viewed");
    Notes.add(node, "Viewed|a", "one");
    Notes.add(node, "Viewed|b", "one", "two");

    ReplicatedSharding.get(node.system())
        .init(
            Entity.of(type, it -> new Notes("Viewed|" + it.getEntityId())),
            DurableEffects.ofEvents(type, Object.class, Integer.class)
                .view(
                    View.of("good", String.class), (count, rows) -> rows.put(ViewKey.of(count), ""))
                .view(
                    View.of("bad", String.class),
                    (count, rows) -> rows.put(ViewKey.of(1 / (count - 2)), "")));

    awaitValue("troupe_view_failing", "bad", 1);
    awaitValue("troupe_view_entities_left", "bad", 1);
    awaitValue("troupe_view_ready", "bad", 0);
    awaitValue("troupe_view_ready", "good", 1);
  }

  @Test
  void the_state_of_an_entity_with_durable_effects_is_shown() {
    EntityTypeKey<Append> type = EntityTypeKey.create(Append.class, "Keyed");
    ReplicatedSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(Entity.of(type, it -> new Notes("Keyed|a")), DurableEffects.none(type));

    Waiting.get(
        sharding
            .entityRefOnce(type, "a")
            .<Integer>ask(it -> Notes.note("one", it), ManagementClient.TIMEOUT));

    assertThat(node.get("/troupe/entity/present?type=Keyed&id=a").json().path("text").asText())
        .isEqualTo("1");
  }

  /** Only a node with peers has their lag; MonitoringTest compares that row, too. */
  @Test
  void the_table_of_the_manual_is_that_of_the_route() throws IOException {
    String manual = Files.readString(Path.of("../../../docs/reference/metrics.md"));
    List<String> documented =
        pairs("(?m)^\\| `(troupe_(?!view_|projection_|call)\\w+)` \\| (\\w+) ", manual);

    List<String> served = pairs("(?m)^# TYPE (\\w+)(?<!_max) (\\w+)$", node.get("/metrics").body());

    assertThat(documented)
        .filteredOn(row -> !row.equals("troupe_replica_lag_entries gauge"))
        .containsExactlyInAnyOrderElementsOf(
            served.stream().filter(row -> !row.startsWith("troupe_view_")).toList());
  }

  private static List<String> pairs(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(found -> found.group(1) + " " + found.group(2))
        .toList();
  }

  @Test
  void the_dashboard_has_all_its_files_from_the_jar_and_serves_no_other() throws IOException {
    Answer page = node.get("/troupe/");
    Path sources =
        Path.of(
            "../../../integrations/management/src/main/resources/io/troupe/management/internal/dashboard");

    assertThat(page.body()).contains("dashboard/main.js");
    assertThat(page.headers().allValues("Content-Security-Policy"))
        .singleElement()
        .asString()
        .contains("default-src 'none'", "require-trusted-types-for 'script'")
        .doesNotContain("unsafe");
    try (Stream<Path> files = Files.list(sources)) {
      for (Path file : files.toList()) {
        String served = node.get("/troupe/dashboard/" + file.getFileName()).body();
        assertThat(served).isEqualTo(Files.readString(file));
        assertThat(served.replace("http://www.w3.org/2000/svg", "")).doesNotContain("://");
      }
    }
    node.get("/troupe/dashboard/Dashboard.class").assertRefused(404, "no such file");
    node.get("/troupe/dashboard/..%2F..%2Freference.conf").assertRefused(404, "");
  }

  @Test
  void the_first_event_of_the_dashboard_has_the_cluster_and_each_later_one_a_point()
      throws Exception {
    store(entity("Shown", "secret-3"), "a");
    awaitValue("troupe_entities", "Shown", 1);
    URI url = URI.create("http://127.0.0.1:" + node.port() + "/troupe/dashboard/events");

    HttpResponse<Stream<String>> response =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofLines());
    List<String> events;
    try (Stream<String> lines = response.body()) {
      events = lines.filter(line -> !line.isEmpty()).limit(2).toList();
    }

    assertThat(response.headers().firstValue("Content-Type")).contains("text/event-stream");
    assertThat(events).allMatch(it -> it.startsWith("data: ") && !it.contains("secret"));
    JsonNode first = new ObjectMapper().readTree(events.get(0).substring("data: ".length()));
    JsonNode second = new ObjectMapper().readTree(events.get(1).substring("data: ".length()));
    assertThat(first.at("/cluster/shards")).hasSize((int) value("troupe_shards", ""));
    assertThat(first.at("/cluster/shards/0/leader")).isEqualTo(first.at("/cluster/node"));
    assertThat(second.get("points")).hasSize(1);
    assertThat(second.at("/now/types").findValuesAsText("name")).contains("Shown");
  }

  private static EntityRef<Append> entity(String type, String id) {
    EntityTypeKey<Append> key = EntityTypeKey.create(Append.class, type);
    ClusterSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(Entity.of(key, context -> new EventLog(type + "|" + context.getEntityId())));
    return sharding.entityRefFor(key, id);
  }

  private static void store(EntityRef<Append> entity, Object... events) {
    entity
        .<Integer>ask(replyTo -> new Append(List.of(events), replyTo), ManagementClient.TIMEOUT)
        .toCompletableFuture()
        .join();
  }

  private static void awaitValue(String metric, String type, double expected) {
    until(
        metric + " of " + type + " is " + expected,
        () -> value(metric, type),
        value -> value == expected);
  }

  /** Returns NaN if there is no such series of a type or view. */
  private static double value(String metric, String type) {
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(metric + "{"))
        .filter(line -> type.isEmpty() || line.contains("=\"" + type + "\""))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findAny()
        .orElse(Double.NaN);
  }
}
