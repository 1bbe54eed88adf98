package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.multijvm.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests as Pekko's users write them, with no setting of Troupe but the ids of the plugins. */
@Timeout(120)
@Tag("ci")
class TestKitsTest {
  private static final String CLUSTER =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
      pekko.cluster.jmx.enabled = off
      """;

  private static final String CHECKS =
      """
      pekko.actor { serialize-messages = on, serialize-creators = on }
      """;

  private final List<ActorTestKit> kits = new ArrayList<>();

  @AfterEach
  void stopAll() {
    kits.forEach(ActorTestKit::shutdownTestKit);
  }

  private ActorTestKit start(String name, String settings) {
    return start(name, ConfigFactory.parseString(settings));
  }

  private ActorTestKit start(String name, Config settings) {
    Config plugins =
        ConfigFactory.parseString(
            """
            pekko.persistence.journal.plugin = troupe.sharding.journal
            pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
            pekko.actor.allow-java-serialization = on
            pekko.actor.warn-about-java-serializer-usage = off
            """);
    ActorTestKit kit = ActorTestKit.create(name, settings.withFallback(plugins));
    kits.add(kit);
    return kit;
  }

  private static void join(ActorTestKit kit, ActorTestKit seed) {
    Cluster.get(kit.system())
        .manager()
        .tell(Join.create(Cluster.get(seed.system()).selfMember().address()));
  }

  private static long deposit(ActorTestKit kit) {
    Accounts.init(kit.system());
    TestProbe<Long> probe = kit.createTestProbe();
    ReplicatedSharding.get(kit.system())
        .entityRefFor(Account.TYPE, "anna")
        .tell(new Account.Deposit(5, probe.ref()));
    return probe.receiveMessage(PATIENCE);
  }

  @Test
  void a_node_on_port_0_that_joins_itself_keeps_a_temporary_store_and_says_so() {
    try (LoggedWarnings warnings = new LoggedWarnings("joinsItself")) {
      ActorTestKit kit = start("joinsItself", CLUSTER);
      join(kit, kit);

      assertThat(deposit(kit)).isEqualTo(5);
      assertThat(warnings.lines()).singleElement().asString().contains("temporary directory");
    }
  }

  @Test
  @Tag("soak")
  void a_second_node_on_port_0_uses_the_store_of_the_first() {
    ActorTestKit first = start("two", CLUSTER);
    ActorTestKit second = start("two", CLUSTER);
    Accounts.init(second.system());
    join(first, first);
    join(second, first);

    assertThat(List.of(deposit(first), deposit(second))).containsExactly(5L, 10L);
  }

  @Test
  void a_node_on_a_fixed_port_that_lacks_its_settings_founds_no_store() {
    ActorTestKit kit =
        start(
            "forgot", CLUSTER + "pekko.remote.artery.canonical.port = " + FreePorts.take(1).get(0));
    join(kit, kit);

    assertThatThrownBy(() -> deposit(kit)).hasMessageContaining("founding-nodes is empty");
  }

  @Test
  void the_serialization_checks_pass_over_the_messages_of_troupe_and_still_find_others() {
    ActorTestKit kit = start("checked", CHECKS + CLUSTER);
    join(kit, kit);
    assertThat(deposit(kit)).isEqualTo(5);

    TestProbe<Object> probe = kit.createTestProbe();
    probe.ref().tell(new Object());
    probe.ref().tell("has one");
    probe.expectMessage("has one");
  }

  @Test
  void an_entity_persists_while_manual_time_stands_still_and_after_it_has_leapt() {
    ActorTestKit kit = start("manual", ManualTime.config());
    assertThat(deposit(kit)).isEqualTo(5);

    ManualTime.get(kit.system()).timePasses(Duration.ofMinutes(5));

    assertThat(deposit(kit)).isEqualTo(10);
  }

  @Test
  void an_entity_persists_with_manual_time_on_a_node_that_has_joined_itself() {
    ActorTestKit kit =
        start(
            "manualCluster", ManualTime.config().withFallback(ConfigFactory.parseString(CLUSTER)));
    join(kit, kit);

    assertThat(deposit(kit)).isEqualTo(5);

    // Pekko Cluster does not end unless time passes.
    kit.system().terminate();
    while (!kit.system().getWhenTerminated().toCompletableFuture().isDone()) {
      ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(2));
    }
  }
}
