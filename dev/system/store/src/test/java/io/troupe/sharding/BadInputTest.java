package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.DurableFile;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Account.GetBalance;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding.Passivate;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes in configurations and code: each is named, and what can be served is served. */
@Tag("ci")
class BadInputTest {
  @TempDir Path directory;

  @Test
  void a_node_whose_configuration_differs_from_what_was_founded_says_so_and_serves() {
    try (Rig cluster = Rig.of(1, directory).start()) {
      cluster.systems().forEach(Accounts::init);
      Accounts.deposit(cluster.system("node-1"), "anna", 5);

      cluster.stop("node-1");
      cluster.startUnready("node-1", "troupe.sharding { shards = 11, replicas = 2 }");
      LoggingTestKit.error("differs from what the cluster was bootstrapped with")
          .withMessageRegex("troupe.sharding.shards = 3, not 11")
          .withCheckExcess(false)
          .expect(
              cluster.system("node-1"),
              () -> {
                Accounts.init(cluster.system("node-1"));
                return get(StoreNode.get(cluster.system("node-1")).shards().open());
              });

      assertThat(Accounts.balance(cluster.system("node-1"), "anna")).isEqualTo(5);
    }
  }

  @Test
  void messages_for_a_type_that_a_node_does_not_know_are_reported_by_name() {
    try (Rig cluster =
        Rig.of(1, directory).settings("troupe.sharding.entities.max-held-time = 1s").start()) {
      ReplicatedSharding.get(cluster.system("node-1"));
      ActorSystem<?> guest = cluster.start("guest", NodeSettings.GUEST);
      Accounts.init(guest);

      LoggingTestKit.warn("has not called ReplicatedSharding.init for that type")
          .withMessageRegex("type Account")
          .withCheckExcess(false)
          .expect(guest, () -> keepSending(guest, Account.TYPE, new GetBalance(guest.ignoreRef())));
    }
  }

  private static <M> Cancellable keepSending(
      ActorSystem<?> system, EntityTypeKey<M> type, M message) {
    EntityRef<M> entity = ReplicatedSharding.get(system).entityRefFor(type, "a");
    return system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            Duration.ofMillis(200),
            () -> entity.tell(message),
            system.executionContext());
  }

  @Test
  void an_entity_that_does_not_stop_takes_no_more_than_its_bound_and_harms_no_other() {
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "Stubborn");
    String bounds = "troupe.sharding { shards = 2, entities.max-held-messages = 10 }";
    try (Rig cluster = Rig.of(1, directory).settings(bounds).start()) {
      ReplicatedSharding sharding = ReplicatedSharding.get(cluster.system("node-1"));
      TestProbe<String> heard = TestProbe.create(cluster.system("node-1"));
      sharding.init(
          Entity.of(
                  type,
                  entity ->
                      Behaviors.receive((actor, message) -> {
                        heard.ref().tell(entity.getEntityId() + " " + message);
                        if (message.equals("leave")) {
                          entity.getShard().tell(new Passivate<>(actor.getSelf()));
                        }
                        return Behaviors.same();
                      }))
              .withStopMessage("stop"));
      EntityRef<String> stubborn = sharding.entityRefFor(type, "a");
      stubborn.tell("leave");
      heard.expectMessage(PATIENCE, "a leave");
      heard.expectMessage(PATIENCE, "a stop");

      LoggingTestKit.warn("are being passivated is full")
          .withCheckExcess(false)
          .expect(
              cluster.system("node-1"),
              () -> {
                for (int i = 0; i < 11; i++) {
                  stubborn.tell("more");
                  sharding.entityRefFor(type, "b" + i).tell("hello");
                  heard.expectMessage(PATIENCE, "b" + i + " hello");
                }
                return true;
              });
    }
  }

  @Test
  void entities_that_cannot_be_made_harm_no_other(@Shared Rig cluster) {
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "Fragile");
    ReplicatedSharding sharding = ReplicatedSharding.get(cluster.system("node-1"));
    TestProbe<String> heard = TestProbe.create(cluster.system("node-1"));
    sharding.init(
        Entity.of(
            type,
            entity -> {
              if (entity.getEntityId().startsWith("bad")) {
                throw new IllegalArgumentException("there is no entity " + entity.getEntityId());
              }
              heard.ref().tell("made");
              return Behaviors.receiveMessage(message -> {
                heard.ref().tell(message);
                return Behaviors.same();
              });
            }));
    sharding.entityRefFor(type, "good").tell("first");
    heard.expectMessage(PATIENCE, "made");
    heard.expectMessage(PATIENCE, "first");

    LoggingTestKit.error("there is no entity bad")
        .withOccurrences(8) // in several shards
        .expect(
            cluster.system("node-1"),
            () -> {
              for (int i = 0; i < 8; i++) {
                sharding.entityRefFor(type, "bad" + i).tell("hello");
              }
              return true;
            });

    LoggingTestKit.error("its id is empty")
        .withCheckExcess(false)
        .expect(
            cluster.system("node-1"),
            () -> {
              sharding.entityRefFor(type, "").tell("hello");
              return true;
            });

    sharding.entityRefFor(type, "good").tell("second");
    heard.expectMessage(PATIENCE, "second");
  }

  /** Such as the volume of the same node of a cluster for tests. */
  @Test
  void a_node_with_the_directory_of_another_store_says_so_and_ends() throws IOException {
    try (Rig cluster = Rig.of(1, directory).start()) {
      restartInOtherStore(cluster, known -> known, "This node ends");

      get(cluster.system("node-1").getWhenTerminated());
    }
  }

  @Test
  void a_node_that_hears_of_another_store_from_few_of_its_ring_voters_says_so_and_stays()
      throws IOException {
    try (Rig cluster = Rig.of(1, directory).start()) {
      restartInOtherStore(
          cluster, known -> known.addKeepers("x").addKeepers("y"), "They are ignored");

      Accounts.init(cluster.system("node-1"));
      assertThat(Accounts.balance(cluster.system("node-1"), "anna")).isZero();
    }
  }

  /** Changes the store that the node knows from its file, so that the ring answers for another. */
  private static void restartInOtherStore(
      Rig cluster, UnaryOperator<RingState.Builder> change, String consequence) throws IOException {
    Path file = ReplicaHost.get(cluster.system("node-1")).directory("ring");
    cluster.stop("node-1");
    RingState.Builder known = RingState.parseFrom(DurableFile.readAll(file)).toBuilder();
    DurableFile.write(
        file, change.apply(known.setFoundedMillis(1).setVersion(99)).build()::writeTo);
    cluster.startUnready("node-1");
    LoggingTestKit.error("belongs to a store that was bootstrapped at 1970-01-01")
        .withMessageRegex(consequence)
        .withCheckExcess(false)
        .expect(cluster.system("node-1"), () -> StoreNode.get(cluster.system("node-1")));
  }

  @Test
  void the_directory_of_another_node_is_refused() {
    try (Rig cluster = Rig.of(1, directory).start()) {
      cluster.stop("node-1");

      assertThatExceptionOfType(TroupeConfigurationException.class)
          .isThrownBy(() -> cluster.start("node-1", "troupe.node-id = node-2"))
          .withMessageContaining("expected node-2, found node-1");
    }
  }
}
