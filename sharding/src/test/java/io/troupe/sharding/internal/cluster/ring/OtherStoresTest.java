package io.troupe.sharding.internal.cluster.ring;

import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.testkit.multijvm.FreePorts;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that could still join a cluster with a store founds none. */
class OtherStoresTest {
  private static final List<NodeId> FOUNDERS = List.of(new NodeId("node-1"));

  private static Optional<String> objection(ActorTestKit kit) {
    return OtherStores.objection(kit.system(), FOUNDERS).toCompletableFuture().join();
  }

  /** A node has no seed nodes if Cluster Bootstrap finds them. */
  @ParameterizedTest
  @ValueSource(strings = {"[]", "[${other}]", "[${other}, ${self}]", "[${self}, ${other}]"})
  void a_founder_waits_until_it_has_joined_if_it_may_meet_strangers(String seeds) {
    List<Integer> ports = FreePorts.take(2);
    String settings =
        """
        self = "pekko://bank@127.0.0.1:%1$d", other = "pekko://bank@127.0.0.1:%2$d"
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %1$d }
        pekko.cluster { seed-nodes = %3$s, seed-node-timeout = 1h }
        pekko.coordinated-shutdown.run-by-actor-system-terminate = off
        """
            .formatted(ports.get(0), ports.get(1), seeds);
    ActorTestKit kit =
        ActorTestKit.create("bank", ConfigFactory.load(ConfigFactory.parseString(settings)));
    try {
      assertThat(objection(kit).orElseThrow()).contains("has not joined");

      Cluster cluster = Cluster.get(kit.system());
      untilPresent(
          "the node has joined",
          () -> {
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            return Optional.of(objection(kit)).filter(Optional::isEmpty);
          });
    } finally {
      kit.shutdownTestKit();
    }
  }
}
