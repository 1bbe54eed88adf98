package io.troupe.sharding;

import static io.troupe.actors.spi.Compatibility.OLDEST;
import static io.troupe.rig.NodeSettings.GUEST;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Troupe;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.node.StoreNode;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that hold no shards are upgraded last. One that is held at the oldest level is older. */
@Tag("ci")
class UpgradeOfGuestsTest {
  @Test
  void an_upgraded_front_end_does_not_cut_off_an_older_one_that_it_has_not_met(
      @TempDir Path directory) {
    try (Rig cluster = Rig.of(1, directory).settings("troupe.sharding.shards = 2").startUnready()) {
      ActorSystem<?> holder = cluster.system("node-1");
      LocalNode.join(holder);
      cluster.startUnready("older", GUEST + "troupe.compatibility.max-level = " + OLDEST);
      StoreNode olderStore = StoreNode.get(cluster.system("older"));
      NodeId olderId = olderStore.run().self();
      until("they have met", () -> Troupe.get(holder).addressOf(olderId).isPresent());
      get(StoreNode.get(holder).shards().open());

      // It reaches the store before it has joined the Pekko Cluster.
      ActorSystem<?> upgraded =
          cluster.startUnready(
              "upgraded",
              GUEST
                  + "pekko.cluster.seed-nodes = [], troupe.gateway.contact-points = [\"%s\"]"
                      .formatted(cluster.address("node-1")));
      get(get(StoreNode.get(upgraded).shards().open()).of("a").newest("a", 0));

      assertThat(levelOf(upgraded)).isEqualTo(OLDEST);
      assertThat(levelOf(holder)).isEqualTo(OLDEST);
      get(get(olderStore.shards().open()).of("a").newest("a", 0));

      cluster.stop("older");
      until("the level rises", () -> levelOf(holder) > OLDEST && levelOf(upgraded) > OLDEST);
    }
  }

  private static int levelOf(ActorSystem<?> system) {
    return ReplicaHost.get(system).compatibility().level();
  }
}
