package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.samples.Account;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit of active entities, as Cluster Sharding's passivation strategies have it. */
@Tag("full")
class ActiveEntityLimitTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(
                  """
                  pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
                  pekko.persistence.journal.plugin = troupe.sharding.journal
                  pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
                  pekko.cluster.sharding.passivation {
                    strategy = few
                    few.active-entity-limit = 4
                  }
                  """)
              .withFallback(ConfigFactory.load()));

  private final ReplicatedSharding sharding = ReplicatedSharding.get(KIT.system());

  /** The limit holds for each type, so each test has its own. */
  private final EntityTypeKey<Account.Command> type =
      EntityTypeKey.create(Account.Command.class, "Account-" + UUID.randomUUID());

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  private Entity<Account.Command, ?> accounts() {
    return Entity.of(type, entity -> Account.storedAs(type.name() + "|" + entity.getEntityId()));
  }

  private long deposit(String id, long amount) {
    return get(
        sharding.entityRefFor(type, id).<Long>ask(to -> new Account.Deposit(amount, to), PATIENCE));
  }

  private long balance(String id) {
    return get(sharding.entityRefFor(type, id).<Long>ask(Account.GetBalance::new, PATIENCE));
  }

  private Set<String> awake() {
    CurrentShardRegionState state =
        get(
            AskPattern.ask(
                sharding.shardState(),
                to -> new GetShardRegionState(type, to),
                PATIENCE,
                KIT.scheduler()));
    Set<String> ids = new HashSet<>();
    state.getShards().forEach(shard -> ids.addAll(shard.getEntityIds()));
    return ids;
  }

  @Test
  void an_idle_entity_stops_and_comes_back() {
    ClusterShardingSettings settings = ClusterShardingSettings.create(KIT.system());
    sharding.init(
        accounts()
            .withSettings(
                settings.withPassivationStrategy(
                    settings
                        .passivationStrategySettings()
                        .withIdleEntityPassivation(Duration.ofMillis(100)))));
    deposit("anna", 5);

    until("no entity is awake", this::awake, Set::isEmpty);

    assertThat(balance("anna")).isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"few.replacement.policy = least-frequently-used", "strategy = default-strategy"})
  void an_entity_that_is_used_often_outlasts_many_that_are_used_once(String strategy) {
    String limits = "few.active-entity-limit = 20, default-strategy.active-entity-limit = 20, ";
    Config config =
        ConfigFactory.parseString(limits + strategy)
            .atKey("passivation")
            .withFallback(KIT.system().settings().config().getConfig("pekko.cluster.sharding"));
    sharding.init(accounts().withSettings(ClusterShardingSettings.fromConfig(config)));

    for (int i = 0; i < 80; i++) {
      String id = i < 20 && i % 2 == 0 ? "regular" : "passer-" + i;
      balance(id);
    }

    Set<String> left =
        until("only few entities are awake", this::awake, awake -> awake.size() <= 20);
    assertThat(left).contains("regular");
  }

  @Test
  void entities_that_were_used_least_recently_make_room_and_come_back() {
    sharding.init(accounts());

    for (int i = 0; i < 12; i++) {
      assertThat(deposit("account-" + i, i)).isEqualTo(i);
    }

    Set<String> left =
        until("only few entities are awake", this::awake, awake -> awake.size() <= 4);
    assertThat(left).contains("account-11").doesNotContain("account-0");
    assertThat(balance("account-7")).isEqualTo(7);
  }
}
