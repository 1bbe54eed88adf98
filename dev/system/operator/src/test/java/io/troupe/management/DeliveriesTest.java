package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.management.ManagementClient.Answer;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Relay;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Operators see and drop the sends and timers of a store. Each test leaves none waiting. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class DeliveriesTest {
  private static final String TOKEN = "the-token-of-this-test";
  private static final String DROP = "/troupe/deliveries/drop";
  private static final String SETTINGS =
      """
      troupe.sharding.entities.overdue-after = 1s
      troupe.management { token = %s }
      """
          .formatted(TOKEN);

  private Rig cluster;
  private ManagementClient node;

  @BeforeAll
  void start() {
    cluster = ManagedStores.alone(SETTINGS).onStart(system -> Relay.start(system, "Relay")).start();
    node = new ManagementClient(cluster.system());
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void health_leads_to_a_stuck_send_which_goes_when_it_is_mended_or_dropped() {
    tell(node, "secret", "send,Late,ben,first", "send,Late,ben,second", "timer,renew,86400,tick");

    String problem =
        until("health names it", () -> node.get("/troupe/health").body(), it -> it.contains("due"));
    JsonNode stuck = until("it has failed", this::stuck, it -> it.at("/0/failures").asInt() > 0);
    JsonNode all = until("all are stored", () -> deliveriesOf("secret"), it -> it.size() == 3);

    assertThat(problem)
        .contains("due for over 1 s: `troupe deliveries`", "an entity of type Late in shard")
        .doesNotContain("secret", "|ben");
    assertThat(node.get("/troupe/ready").status()).isEqualTo(200);
    assertThat(stuck).hasSize(1);
    assertThat(
            Logged.audit(
                "node-1", "GET /troupe/deliveries", Logged.digest(node.system(), "Relay|secret")))
        .as("the audit trail has the digest of Relay|secret")
        .isNotEmpty();
    assertThat(stuck.at("/0/number").isTextual()).as("JavaScript cannot round it").isTrue();
    assertThat(stuck.at("/0/persistenceId").asText()).isEqualTo("Relay|secret");
    assertThat(stuck.at("/0/receiver").asText()).isEqualTo("Late|ben");
    assertThat(stuck.at("/0/lastFailure").asText()).contains("the type Late is not started");
    assertThat(stuck.at("/0/number")).isEqualTo(all.at("/0/number"));
    assertThat(all.findValuesAsText("text")).containsExactly("first", "second", "tick");
    assertThat(all.at("/2/timer").asText()).isEqualTo("renew");
    assertThat(Instant.parse(all.at("/2/due").asText())).isAfter(Instant.now().plusSeconds(80_000));
    awaitSums(List.of(node), 2, 1, 1);
    until("it has an age", this::oldestDueSeconds, it -> it > 1);
    assertThat(node.get("/metrics").body()).doesNotContain("secret", "renew");

    assertThat(drop(node, "secret", all.at("/0/number")).status()).isEqualTo(200);
    drop(node, "secret", all.at("/0/number"))
        .assertRefused(409, "no outbox message or timer with the");
    drop(node, "other", all.at("/1/number")).assertRefused(409, "belongs to its sender");
    Relay.start(node.system(), "Late");

    awaitEvents("Late", "ben", "second");
    awaitSums(List.of(node), 0, 1, 0);
    assertThat(stuck()).isEmpty();
    until("none is due", this::oldestDueSeconds, it -> it == 0);
    until("health is silent", () -> node.get("/troupe/health").body(), it -> !it.contains("due"));
    assertThat(drop(node, "secret", all.at("/2/number")).status()).isEqualTo(200);
    assertThat(deliveriesOf("secret")).isEmpty();
  }

  @Test
  void a_dropped_send_in_a_stash_still_takes_effect_and_a_dropped_timer_does_not() {
    tell(node, "sender", "send,Relay,receiver,held");
    tell(node, "sleeper", "timer,alarm,0,held");
    for (String id : List.of("sender", "sleeper")) {
      JsonNode stashed =
          until("it is stashed", () -> deliveriesOf(id), it -> it.toString().contains("stashed"));
      assertThat(drop(node, id, stashed.at("/0/number")).status()).isEqualTo(200);
    }

    tell(node, "receiver", "open");
    tell(node, "sleeper", "open");

    awaitEvents("Relay", "receiver", "open", "held");
    awaitEvents("Relay", "sleeper", "timer,alarm,0,held", "open");
    tell(node, "sender", "send,Relay,sleeper,after");
    awaitEvents("Relay", "sleeper", "timer,alarm,0,held", "open", "after");
    awaitSums(List.of(node), 0, 0, 0);
  }

  @Test
  void the_lists_of_an_entity_and_of_the_store_are_bounded() {
    tell(node, "many", "send,Never,a,1", "send,Never,b,2", "send,Never,b,3", "timer,t,86400,4");
    JsonNode all = until("all are stored", () -> deliveriesOf("many"), it -> it.size() == 4);
    until("two are stuck", this::stuck, it -> it.size() == 2);
    String path = "/troupe/entity/deliveries?type=Relay&id=many&limit=2";

    JsonNode first = get(node, path).json();
    JsonNode last = get(node, path + "&from=" + first.get("next").asText()).json();
    JsonNode oldest = get(node, "/troupe/deliveries?limit=1").json();

    assertThat(first.findValuesAsText("text")).containsExactly("1", "2");
    assertThat(last.findValuesAsText("text")).containsExactly("3", "4");
    assertThat(last.get("next").isNull()).isTrue();
    assertThat(oldest.findValuesAsText("text")).containsExactly("1");
    assertThat(oldest.get("more").asBoolean()).isTrue();
    all.forEach(it -> assertThat(drop(node, "many", it.get("number")).status()).isEqualTo(200));
  }

  @Test
  void callers_without_the_token_neither_list_nor_drop() {
    node.get("/troupe/deliveries").assertRefused(401, "");
    node.get("/troupe/entity/deliveries?type=Relay&id=a").assertRefused(401, "");
    node.post(DROP, "{\"type\": \"Relay\", \"id\": \"a\", \"number\": 1}").assertRefused(401, "");
  }

  @Test
  void a_program_that_names_no_entity_or_number_is_refused() {
    ShardingAdmin admin = ShardingAdmin.get(node.system());

    assertThat(
            List.of(
                admin.dropDelivery("", "a", 1),
                admin.dropDelivery("Relay", "a", -1),
                admin.dropDelivery("Relay", "\ud800", 1),
                admin.dropDelivery("Relay", "a".repeat(200_000), 1)))
        .allMatch(result -> result.toCompletableFuture().join() instanceof AdminResult.Refused);
  }

  @Test
  @Tag("soak")
  void three_nodes_count_each_once_through_a_failover_and_name_the_shards_that_do_not_answer() {
    try (Rig cluster =
        ManagedStores.of(3)
            .settings(SETTINGS + "troupe.sharding.hold-timeout = 15s")
            .onStart(system -> Relay.start(system, "Relay"))
            .start()) {
      List<ManagementClient> nodes = cluster.systems().stream().map(ManagementClient::new).toList();
      ManagementClient last = nodes.get(2);
      for (int id = 0; id < 10; id++) {
        tell(last, "sender-" + id, "send,Never,a,1", "send,Never,a,2", "timer,t,86400,3");
      }

      awaitSums(nodes, 20, 10, 10);
      for (ManagementClient each : nodes) {
        until("all know", () -> each.get("/troupe/health").body(), it -> it.contains("been due"));
        assertThat(get(each, "/troupe/deliveries").json().get("deliveries")).hasSize(10);
      }
      cluster.kill("node-1");
      awaitSums(nodes.subList(1, 3), 20, 10, 10);
      cluster.kill("node-2");
      until(
          "both shards are silent",
          () -> get(last, "/troupe/deliveries").json().path("silentShards"),
          shards -> shards.size() == 2);
      Answer unknown = drop(last, "sender-1", 1);

      assertThat(unknown.status()).as(unknown.body()).isEqualTo(504);
      assertThat(unknown.body()).contains("shows whether it still waits");
    }
  }

  /** With a key, so that no change of a leader loses a command. */
  private static void tell(ManagementClient node, String id, String... commands) {
    for (String command : commands) {
      ReplicatedSharding.get(node.system()).entityRefOnce(Relay.TYPE, id).tell(command);
    }
  }

  private static Answer get(ManagementClient node, String path) {
    return node.get(path, "Authorization", "Bearer " + TOKEN);
  }

  private static Answer drop(ManagementClient node, String id, Object number) {
    return ManagementClient.send(
        node.port(),
        "POST",
        DROP,
        "{\"type\": \"Relay\", \"id\": \"%s\", \"number\": %s}".formatted(id, number),
        "Content-Type",
        "application/json",
        "Authorization",
        "Bearer " + TOKEN);
  }

  private JsonNode stuck() {
    return get(node, "/troupe/deliveries").json().get("deliveries");
  }

  private JsonNode deliveriesOf(String id) {
    return get(node, "/troupe/entity/deliveries?type=Relay&id=" + id).json().get("deliveries");
  }

  private void awaitEvents(String type, String id, String... events) {
    String path = "/troupe/entity/events?type=%s&id=%s".formatted(type, id);
    until(
        id + " has the events " + List.of(events),
        () -> get(node, path).json().findValuesAsText("text"),
        List.of(events)::equals);
  }

  private static void awaitSums(
      List<ManagementClient> nodes, double sends, double timers, double failing) {
    until(
        "the nodes count each once",
        () ->
            List.of(
                sum(nodes, "sends_waiting"),
                sum(nodes, "timers_waiting"),
                sum(nodes, "deliveries_failing")),
        List.of(sends, timers, failing)::equals);
  }

  private double oldestDueSeconds() {
    return sum(List.of(node), "deliveries_oldest_due_seconds");
  }

  private static double sum(List<ManagementClient> nodes, String metric) {
    return nodes.stream()
        .flatMap(it -> it.get("/metrics").body().lines())
        .filter(line -> line.startsWith("troupe_" + metric + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
