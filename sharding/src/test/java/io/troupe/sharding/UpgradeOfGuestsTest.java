package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Troupe;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.node.StoreNode;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that hold no shards are upgraded last. One that is held at level 1 stands for 58752d80. */
class UpgradeOfGuestsTest {
  @Test
  void an_upgraded_front_end_does_not_cut_off_an_older_one_that_it_has_not_met(
      @TempDir Path directory) {
    try (Nodes nodes = new Nodes(directory, 1, "troupe.sharding.shards = 2")) {
      ActorSystem<?> holder = nodes.system(0);
      LocalNode.join(holder);
      int older = nodes.startGuest("troupe.compatibility.max-level = 1");
      StoreNode olderStore = StoreNode.get(nodes.system(older));
      NodeId olderId = olderStore.run().self();
      await(holder, () -> Troupe.get(holder).addressOf(olderId).isPresent());
      Nodes.get(StoreNode.get(holder).shards().open());

      // It reaches the store before it has joined the Pekko Cluster.
      ActorSystem<?> upgraded =
          nodes.system(
              nodes.startGuest(
                  """
                  pekko.cluster.seed-nodes = []
                  troupe.sharding.founding-nodes = [%s]
                  troupe.gateway.contact-points = [%s]
                  """
                      .formatted(nodes.addresses(0), nodes.seed(0))));
      Nodes.get(Nodes.get(StoreNode.get(upgraded).shards().open()).of("a").newest("a", 0));

      assertThat(levelOf(upgraded)).isOne();
      assertThat(levelOf(holder)).isOne();
      Nodes.get(Nodes.get(olderStore.shards().open()).of("a").newest("a", 0));

      nodes.stop(older);
      await(holder, () -> levelOf(holder) > 1 && levelOf(upgraded) > 1);
    }
  }

  private static int levelOf(ActorSystem<?> system) {
    return ReplicaHost.get(system).compatibility().level();
  }

  private static void await(ActorSystem<?> system, BooleanSupplier condition) {
    TestProbe.create(system)
        .awaitAssert(Nodes.PATIENCE, () -> assertThat(condition.getAsBoolean()).isTrue());
  }
}
