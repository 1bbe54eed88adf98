package io.troupe.actors;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** A node on any port that has no replica, and calls the group of a {@link TestCluster}. */
final class TestGuest implements AutoCloseable {
  final ActorTestKit kit;
  final Troupe troupe;
  final Group<String, String, String> group;

  TestGuest(TestCluster cluster, String name, Path directory) {
    kit = ActorTestKit.create("test", cluster.config(0, "", directory));
    troupe = Troupe.get(kit.system());
    ReplicaHost.get(kit.system()).runAsGuest(new NodeId(name), directory);
    group = troupe.call(Ledger.GROUP);
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
