package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Command;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.internal.node.plugins.LeftBehind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The actors and types that an application starts before the cutover. */
@Tag("full")
class ClosedStoreTest {
  private final String url = BothStores.newDatabase(Optional.empty());

  @TempDir Path data;

  @Test
  void persistent_actors_wait_for_the_cutover_beyond_their_timeouts_and_hold_no_permit() {
    List<String> ids = List.of(Kind.CENTS.id("a"), Kind.CLASSIC.id("a"), Kind.STATE.id("a"));
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 5);
      ids.forEach(id -> old.ledgers().add(id, 7));
    }
    String settings =
        """
        pekko.persistence {
          max-concurrent-recoveries = 2
          journal-plugin-fallback.recovery-event-timeout = 5s
          state-plugin-fallback.recovery-timeout = 5s
        }
        """;
    try (ShopNode node = ShopNode.switched(url, data, settings + ShopNode.KEY)) {
      Shop.startCarts(node.system());
      TestProbe<Ledger> answers = node.kit().createTestProbe();
      ids.forEach(id ->
          node.kit().spawn(behaviorOf(id)).tell(new Command(Action.GET, 0, answers.getRef())));
      node.start();
      assertThat(node.verify().verification().orElseThrow().same()).isPositive();
      answers.expectNoMessage(Duration.ofSeconds(6));

      done(node.cutOver());

      assertThat(answers.receiveSeveralMessages(ids.size(), Duration.ofSeconds(10)))
          .extracting(Ledger::amounts)
          .containsOnly("7 ");
    }
  }

  @Test
  void types_that_remember_their_entities_outside_the_copied_journals_are_named() {
    try (ShopNode node = ShopNode.switched(url, data, ShopNode.KEY)) {
      ClusterShardingSettings plain = ClusterShardingSettings.create(node.system());
      ClusterShardingSettings ddata = plain.withRememberEntities(true);
      ClusterShardingSettings events =
          ddata.withRememberEntitiesStoreMode(
              ClusterShardingSettings.rememberEntitiesStoreModeEventSourced());
      Map.of(
              "Plain", plain,
              "Alarm", ddata,
              "Copied", events,
              "Named", events.withJournalPluginId("jdbc-journal"),
              "Far", events.withJournalPluginId("other-journal"))
          .forEach((type, settings) ->
              ClusterSharding.get(node.system())
                  .init(
                      Entity.of(EntityTypeKey.create(String.class, type), _ -> Behaviors.empty())
                          .withSettings(settings)));

      assertThat(LeftBehind.on(node.system()))
          .satisfiesExactly(
              alarm -> assertThat(alarm).contains("Alarm", "ddata", "GetShardRegionState"),
              far -> assertThat(far).contains("Far", "other-journal"));
    }
  }

  private static Behavior<Command> behaviorOf(String id) {
    return Kind.of(id).isClassic()
        ? Behaviors.setup(context -> {
          ActorRef<Command> child = Adapter.toTyped(Adapter.actorOf(context, Ledgers.classic(id)));
          return Behaviors.receiveMessage(command -> {
            child.tell(command);
            return Behaviors.same();
          });
        })
        : Ledgers.typed(id, Action.GET);
  }
}
