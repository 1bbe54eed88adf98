package io.troupe.cli;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.Logged;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Relay;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.sharding.spi.StuckDeliveries;
import io.troupe.testkit.multijvm.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator finds one stuck send among many, and drops the many. */
@Tag("full")
class ManyDeliveriesTest {
  private static final String TOKEN = "the-token-of-this-test";

  private final int port = FreePorts.take(1).get(0);
  private Rig node;

  @AfterEach
  void stop() {
    if (node != null) {
      node.close();
    }
  }

  @Test
  void the_list_filters_and_pages_and_only_what_fits_a_filter_is_dropped() {
    start("");
    // With 5 KB each, the sends of one shard do not fit into one answer.
    IntStream.range(0, 30).forEach(i -> tell("many", "send,Gone," + i + "," + "x".repeat(5_000)));
    tell("anna", "send,Bank,ben,pay");
    tell("anna", "send,Bank,ben,behind");
    tell("carl", "timer,alarm,0,held");
    List<StoredDelivery> all =
        until("all are stuck", () -> list(DeliveryFilter.ALL, 99), it -> it.size() == 32);

    assertThat(all).extracting(StoredDelivery::due).isSorted();
    assertThat(namesOf(list(DeliveryFilter.ALL, 7))).isEqualTo(namesOf(all));
    Optional<String> any = Optional.empty();
    assertThat(list(new DeliveryFilter(Optional.of("Gone"), any, any, Optional.empty(), any), 4))
        .hasSize(30);
    assertThat(run("deliveries --type Bank --limit 1").done()).contains("1 shown\n", "pay");
    assertThat(run("deliveries --receiver Gone|7").done()).contains("1 shown\n", "to Gone|7");
    assertThat(run("deliveries --sender Relay|anna").done()).contains("1 shown\n", "pay");
    assertThat(run("deliveries --kind timer").done()).contains("1 shown\n", "alarm");
    assertThat(run("deliveries --cause stashed").done()).contains("1 shown\n", "alarm");
    assertThat(run("deliveries --kind send --type Relay").done())
        .contains("no outbox message or timer");
    String place = run("deliveries --type Gone").done().replaceAll("(?s).*--after ", "").strip();
    assertThat(run("deliveries --type Gone --after " + place).done()).contains("10 shown\n");
    assertThat(run("deliveries --after yesterday").failed(1)).contains("an earlier page");

    assertThat(run("deliveries drop-stuck --yes").failed(2)).contains("say which");
    assertThat(run("deliveries drop-stuck --type Gone --cause= --yes").failed(2))
        .contains("is empty");
    assertThat(run("deliveries drop-stuck --type Gone").failed(2))
        .contains("outbox messages from Relay to Gone (30)", "--yes");
    assertThat(run("deliveries drop-stuck --type Gone --yes").done()).contains("dropped 30 ");
    assertThat(run("deliveries drop-stuck --type Gone --yes").failed(1))
        .contains("nothing is changed");

    List<DeliveryName> left = namesOf(list(DeliveryFilter.ALL, 99));
    assertThat(left)
        .extracting(DeliveryName::persistenceId)
        .containsExactlyInAnyOrder("Relay|anna", "Relay|carl");
    assertThat(done(admin().dropDeliveries(namesOf(all)))).isEqualTo(left);
    assertThat(admin().dropDeliveries(left).toCompletableFuture().join())
        .isInstanceOf(AdminResult.Refused.class);
    until("the next send is stuck", () -> run("deliveries").out(), it -> it.contains("behind"));
    assertThat(Logged.audit("node-1", "\"drop\"", "\"partly done\"", "" + left.get(0).number()))
        .singleElement()
        .asString()
        .doesNotContain("Relay|");
  }

  @Test
  void nothing_is_dropped_from_a_list_that_is_incomplete() {
    String one = "'deliveries':[{'persistenceId':'A|a','number':'7','timer':'x'}]";
    try (ScriptedServer server = new ScriptedServer()) {
      server.on("/deliveries", 200, "{%s,'next':null,'silentShards':[4]}".formatted(one));

      Ran.at(server.address(), "deliveries", "drop-stuck", "--type", "A", "--yes").failed(1);

      assertThat(server.requests()).hasSize(1);
    }
  }

  @Test
  void a_drop_that_is_interrupted_says_how_far_it_has_come() {
    String many = ",{'persistenceId':'A|a','number':'7','timer':'x'}".repeat(260).substring(1);
    try (ScriptedServer server = new ScriptedServer()) {
      server
          .on("/deliveries", 200, "{'deliveries':[" + many + "],'next':null}")
          .on("/deliveries/drop-many", 200, "{'dropped':[{},{}]}")
          .on("/deliveries/drop-many", 504, "{'detail':'no quorum'}");

      Ran ran = Ran.at(server.address(), "deliveries", "drop-stuck", "--type", "A", "--yes");

      assertThat(ran.failed(4)).contains("2 of 260 are dropped", "the 10 between: no quorum");
      assertThat(ran.out()).isEmpty();
    }
  }

  private void start(String settings) {
    node =
        Rig.of(1)
            .settings(NodeSettings.NO_NETWORK + settings)
            .settings(
                """
                pekko.management.http.port = %d
                troupe.management { token = %s }
                """
                    .formatted(port, TOKEN))
            .onStart(system -> Relay.start(system, "Relay"))
            .start();
    until("the management port", () -> run("deliveries"), ran -> ran.exitCode() == 0);
  }

  private void tell(String id, String command) {
    ReplicatedSharding.get(node.system()).entityRefOnce(Relay.TYPE, id).tell(command);
  }

  private Ran run(String command) {
    return Ran.of(
        Map.of("TROUPE_AT", "127.0.0.1:" + port, "TROUPE_TOKEN", TOKEN), command.split(" "));
  }

  private ShardingAdmin admin() {
    return ShardingAdmin.get(node.system());
  }

  private List<StoredDelivery> list(DeliveryFilter filter, int limit) {
    List<StoredDelivery> items = new ArrayList<>();
    Optional<String> next = Optional.empty();
    do {
      StuckDeliveries page =
          StuckDeliveries.read(node.system(), filter, next, limit)
              .orElseThrow()
              .toCompletableFuture()
              .join();
      assertThat(page.items()).hasSizeLessThanOrEqualTo(limit);
      items.addAll(page.items());
      next = page.next();
    } while (next.isPresent());
    return items;
  }

  private static List<DeliveryName> namesOf(List<StoredDelivery> items) {
    return items.stream().map(it -> new DeliveryName(it.persistenceId(), it.number())).toList();
  }
}
