package io.troupe.sharding.conformance;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.Rig;
import io.troupe.sharding.ReplicatedSharding;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** One side of the comparison: a {@link Rig} with Cluster Sharding, or one with Troupe. */
final class Contender implements AutoCloseable {
  final boolean isTroupe;
  private final Rig cluster;

  /** Has the nodes that have ended, too. */
  private final List<ActorSystem<?>> systems = new CopyOnWriteArrayList<>();

  /**
   * Returns when all nodes are up and have shards.
   *
   * @param settings of each node, which override conformance.conf
   */
  Contender(boolean isTroupe, int size, boolean hasProxies, IntFunction<String> settings) {
    this.isTroupe = isTroupe;
    LoggedDifferences.startListening();
    Config all = ConfigFactory.parseResources("conformance.conf");
    Rig.Builder builder =
        Rig.of(Math.max(1, size))
            .systemName("conformance")
            .settings(all)
            .settings(all.getConfig(isTroupe ? "on-troupe" : "on-cluster-sharding"))
            .settings("pekko.cluster.min-nr-of-members = " + Math.max(1, size))
            .onStart(LoggedDifferences::forget)
            .onStart(systems::add);
    this.cluster = (hasProxies ? builder.withProxies() : builder).build();
    for (int node = 0; node < size; node++) {
      start(cluster.nodes().get(node), settings.apply(node));
    }
    if (hasProxies) {
      // The first node shall be the oldest. Of nodes that come up together, that has the lowest
      // port.
      systems.sort(Comparator.comparing(system -> system.address().getPort().orElseThrow()));
    }
    systems().forEach(system -> sharding(system).init(Writers.entity()));
    cluster.awaitPekkoMembers();
    if (size > 1) {
      untilAsserted(this::requireShardsOnAllNodes);
    }
  }

  /** Starts a node that is no seed node, and so holds none of Troupe's shards. */
  ActorSystem<?> startNodeWithoutShards(String settings) {
    ActorSystem<?> system = startOnAnyPort(settings);
    cluster.awaitPekkoMembers();
    return system;
  }

  ActorSystem<?> startOnAnyPort(String settings) {
    return start("added-" + systems.size(), "pekko.remote.artery.canonical.port = 0\n" + settings);
  }

  /** Starts no store, which Cluster Sharding must do without. All nodes share their snapshots. */
  private ActorSystem<?> start(String node, String settings) {
    Path snapshots = cluster.directory(node).resolveSibling("snapshots");
    return cluster.startUnready(
        node,
        "pekko.persistence.snapshot-store.local.dir = \"%s\"\n".formatted(snapshots) + settings);
  }

  /** Troupe moves leaders after its start, which would restart the entities of a case. */
  private void requireShardsOnAllNodes() {
    List<String> nodes = Writers.writeOnce(sharding(systems.get(0)));
    if (isTroupe) {
      assertThat(nodes.stream().distinct()).hasSize(systems.size());
    }
  }

  List<ActorSystem<?>> systems() {
    return List.copyOf(systems);
  }

  void stop(int node) {
    cluster.stop(cluster.nodes().get(node));
  }

  ActorSystem<?> startAgain(int node) {
    ActorSystem<?> system = start(cluster.nodes().get(node), "");
    sharding(system).init(Writers.entity());
    return system;
  }

  void cutOff(Address node) {
    cluster.nodes().stream()
        .filter(it -> cluster.address(it).equals(node))
        .forEach(cluster::cutOff);
  }

  /** Returns whether a case has turned the switch off, and so must ask for Troupe by name. */
  boolean needsTheLine(ActorSystem<?> system) {
    return isTroupe && !system.settings().config().getBoolean("troupe.sharding.switch.enabled");
  }

  ClusterSharding sharding(ActorSystem<?> system) {
    return needsTheLine(system) ? ReplicatedSharding.get(system) : ClusterSharding.get(system);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
