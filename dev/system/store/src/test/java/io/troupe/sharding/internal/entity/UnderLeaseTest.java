package io.troupe.sharding.internal.entity;

import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreModule;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.shard.client.Activity;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.SAME_THREAD) // the tests count the rounds of one node
@Tag("ci")
class UnderLeaseTest {
  private static final int MESSAGES = 100;
  private static final Config CONFIG =
      ConfigFactory.parseString(
              """
              pekko.actor.testkit.typed.single-expect-default = 30s
              troupe.sharding.entities.under-lease = [listed, remembered]
              """)
          .withFallback(ConfigFactory.load());
  private static final ActorTestKit KIT = ActorTestKit.create(CONFIG);

  private final ReplicatedSharding sharding = ReplicatedSharding.get(KIT.system());
  private final TestProbe<String> got = KIT.createTestProbe();

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  private EntityTypeKey<String> start(String name, boolean remembers) {
    EntityTypeKey<String> key = EntityTypeKey.create(String.class, name);
    sharding.init(
        Entity.of(
                key,
                context ->
                    Behaviors.monitor(
                        String.class,
                        got.ref(),
                        Behaviors.<String>receiveMessage(any -> Behaviors.same())))
            .withSettings(
                ClusterShardingSettings.create(KIT.system()).withRememberEntities(remembers)));
    return key;
  }

  /** Sends each message to an idle store, and counts those that have made it busy. */
  private long roundsFor(EntityRef<String> entity) {
    StoreNode store = StoreNode.get(KIT.system());
    store.shards().open().toCompletableFuture().join();
    entity.tell("start");
    got.expectMessage("start");
    long rounds = 0;
    long before = periodOnceIdle(store.shards().activity());
    for (int i = 0; i < MESSAGES; i++) {
      entity.tell("next");
      got.expectMessage("next");
      long after = periodOnceIdle(store.shards().activity());
      rounds += after - before > 2 ? 1 : 0;
      before = after;
    }
    return rounds;
  }

  /**
   * A round may still count as under way when its message is handled. Each look at an idle store
   * begins a new period, so this call adds two.
   */
  private static long periodOnceIdle(Activity activity) {
    return untilPresent(
        "the store is idle",
        () -> {
          long first = activity.busyPeriod();
          return Optional.of(activity.busyPeriod()).filter(second -> second > first);
        });
  }

  @Test
  void only_a_reference_under_the_lease_does_without_rounds() {
    EntityTypeKey<String> key = start("plain", false);

    assertThat(roundsFor(sharding.entityRefFor(key, "a"))).isGreaterThan(MESSAGES / 2);
    assertThat(roundsFor(sharding.entityRefUnderLease(key, "a"))).isLessThan(MESSAGES / 10);
  }

  @Test
  void a_listed_type_does_without_rounds() {
    EntityTypeKey<String> key = start("listed", false);

    assertThat(roundsFor(sharding.entityRefFor(key, "a"))).isLessThan(MESSAGES / 10);
  }

  @Test
  void messages_of_both_kinds_keep_their_order() {
    EntityTypeKey<String> key = start("mixed", false);
    List<String> sent = IntStream.range(0, 1_000).mapToObj(String::valueOf).toList();

    for (int i = 0; i < sent.size(); i++) {
      (i % 7 == 0 ? sharding.entityRefFor(key, "a") : sharding.entityRefUnderLease(key, "a"))
          .tell(sent.get(i));
    }

    assertThat(got.receiveSeveralMessages(sent.size())).isEqualTo(sent);
  }

  @Test
  void an_entity_is_remembered_before_it_gets_a_message_under_the_lease() {
    EntityTypeKey<String> key = start("remembered", true);
    StoreNode store = StoreNode.get(KIT.system());

    for (int id = 0; id < 20; id++) {
      sharding.entityRefFor(key, "e" + id).tell("start");
      got.expectMessage("start");
      Shard shard = store.shards().open().toCompletableFuture().join().of("remembered|e" + id);
      Query query =
          Query.newBuilder().setRemembered(ReadRemembered.newBuilder().setType(key.name())).build();
      assertThat(shard.read(query).toCompletableFuture().join().getItemsList())
          .extracting(Item::getPersistenceId)
          .contains("e" + id);
    }
  }

  @Test
  void a_listed_type_without_leases_is_refused() {
    Config config =
        ConfigFactory.parseString("troupe.sharding.raft.leases = off")
            .withFallback(KIT.system().settings().config());

    assertThatThrownBy(() -> new StoreModule().check(config))
        .isInstanceOf(TroupeConfigurationException.class)
        .hasMessageContainingAll("entities.under-lease", "raft.leases");
  }
}
