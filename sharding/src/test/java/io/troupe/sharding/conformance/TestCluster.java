package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.typed.Cluster;

/** The nodes of a cluster in this JVM, with Cluster Sharding or with Troupe. */
final class TestCluster implements AutoCloseable {
  final boolean isTroupe;
  private final Path directory;
  private final List<Integer> seedPorts;
  private final List<ActorTestKit> kits = new CopyOnWriteArrayList<>();

  /**
   * Returns when all nodes are up and have shards.
   *
   * @param settings of each node, which override conformance.conf
   */
  TestCluster(boolean isTroupe, int size, IntFunction<String> settings) {
    this.isTroupe = isTroupe;
    LoggedDifferences.startListening();
    try {
      this.directory = Files.createTempDirectory("conformance");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.seedPorts = FreePorts.take(size);
    for (int node = 0; node < size; node++) {
      start(seedPorts.get(node), settings.apply(node));
    }
    systems().forEach(system -> sharding(system).init(Writers.entity()));
    awaitAllUp();
    if (size > 1) {
      kits.get(0).createTestProbe().awaitAssert(Run.TIMEOUT, this::requireShardsOnAllNodes);
    }
  }

  /** Starts a node that is no seed node, and so holds none of Troupe's shards. */
  ActorSystem<?> startNodeWithoutShards(String settings) {
    ActorSystem<?> system = start(0, settings);
    awaitAllUp();
    return system;
  }

  ActorSystem<?> start(int port, String settings) {
    ActorTestKit kit = ActorTestKit.create("conformance", config(port, settings));
    LoggedDifferences.forget(kit.system());
    kits.add(kit);
    return kit.system();
  }

  private void awaitAllUp() {
    for (ActorTestKit kit : kits) {
      kit.createTestProbe().awaitAssert(Run.TIMEOUT, () -> requireAllUp(kit.system()));
    }
  }

  private Config config(int port, String settings) {
    Config all = ConfigFactory.parseResources("conformance.conf");
    String own =
        """
        pekko.remote.artery.canonical.port = %d
        pekko.cluster.seed-nodes = [%s]
        pekko.cluster.min-nr-of-members = %d
        pekko.persistence.snapshot-store.local.dir = "%s"
        troupe.data-dir = "%s"
        """
            .formatted(
                port,
                seedPorts.stream()
                    .map(seed -> "\"pekko://conformance@127.0.0.1:" + seed + "\"")
                    .collect(Collectors.joining(", ")),
                Math.max(1, seedPorts.size()),
                directory.resolve("snapshots"),
                directory);
    return ConfigFactory.load(
        ConfigFactory.parseString(settings)
            .withFallback(ConfigFactory.parseString(own))
            .withFallback(all.getConfig(isTroupe ? "on-troupe" : "on-cluster-sharding"))
            .withFallback(all));
  }

  private boolean requireAllUp(ActorSystem<?> system) {
    assertThat(Cluster.get(system).state().getMembers())
        .filteredOn(member -> member.status().equals(MemberStatus.up()))
        .hasSize(kits.size());
    return true;
  }

  /** Troupe moves leaders after its start, which would restart the entities of a case. */
  private boolean requireShardsOnAllNodes() {
    List<String> nodes = Writers.writeOnce(sharding(kits.get(0).system()));
    if (isTroupe) {
      assertThat(nodes.stream().distinct()).hasSize(kits.size());
    }
    return true;
  }

  List<ActorSystem<?>> systems() {
    return kits.stream().<ActorSystem<?>>map(ActorTestKit::system).toList();
  }

  ActorTestKit kit(int node) {
    return kits.get(node);
  }

  /** The line that an application changes. */
  ClusterSharding sharding(ActorSystem<?> system) {
    return isTroupe ? ReplicatedSharding.get(system) : ClusterSharding.get(system);
  }

  /** Ends all at once: one after the other, each would look for a node to hand over to. */
  @Override
  public void close() {
    kits.stream()
        .map(
            kit -> CompletableFuture.runAsync(kit::shutdownTestKit, end -> new Thread(end).start()))
        .toList()
        .forEach(CompletableFuture::join);
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
