package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A release calls Troupe's classes where the release before it called Pekko's. */
@Tag("full")
class BesidePekkoTest {
  private final List<String> starts = new CopyOnWriteArrayList<>();

  private SingletonActor<String> singleton(String name, String side) {
    return SingletonActor.of(
        Behaviors.setup(context -> {
          starts.add(name + " on " + side);
          return Behaviors.empty();
        }),
        name);
  }

  private static boolean hasEnded(ActorSystem<?> system) {
    return system.getWhenTerminated().toCompletableFuture().isDone();
  }

  @Test
  void a_singleton_that_pekko_has_on_another_member_never_starts_on_troupe() {
    try (LoggedWarnings log = new LoggedWarnings("twice");
        Rig cluster = Rig.of(1).systemName("twice").onStart(ReplicatedSharding::get).start()) {
      ActorSystem<?> changed = cluster.system();
      ActorSystem<?> old = cluster.start("old", NodeSettings.GUEST);
      cluster.awaitPekkoMembers();
      ClusterSingleton.get(old).init(singleton("billing", "Pekko"));
      ReplicatedSingleton.get(changed).init(singleton("mail", "Troupe"));
      untilAsserted(() -> assertThat(starts).containsExactly("mail on Troupe"));

      ReplicatedSingleton.get(changed).init(singleton("billing", "Troupe"));

      untilAsserted(
          () -> assertThat(hasEnded(changed) || starts.contains("billing on Troupe")).isTrue());
      assertThat(starts).doesNotContain("billing on Troupe");
      assertThat(log.lines())
          .anyMatch(it -> it.startsWith("This node ends") && it.contains("singleton billing"));
    }
  }

  @Test
  void a_node_ends_that_starts_a_type_which_pekko_runs_on_another_member() {
    Entity<String, ?> cart =
        Entity.of(EntityTypeKey.create(String.class, "Cart"), entity -> Behaviors.empty());
    try (LoggedWarnings log = new LoggedWarnings("both");
        Rig cluster = Rig.of(1).systemName("both").onStart(ReplicatedSharding::get).start()) {
      ClusterSharding.get(cluster.system()).init(cart);
      ActorSystem<?> changed = cluster.start("changed", NodeSettings.GUEST);

      ReplicatedSharding.get(changed).init(cart);

      untilAsserted(() -> assertThat(hasEnded(changed)).isTrue());
      assertThat(log.lines())
          .anyMatch(it -> it.startsWith("This node ends") && it.contains("entity type Cart"));
    }
  }
}
