package io.troupe.sharding;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.JoinSeedNodes;

/** ActorSystems of one cluster in one JVM, with one configuration that differs in the port only. */
final class Nodes implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Path directory;
  private final String extraConfig;
  private final List<Integer> ports;
  private final List<ActorTestKit> kits = new ArrayList<>();

  Nodes(Path directory, int size, String extraConfig) {
    this.directory = directory;
    this.extraConfig = extraConfig;
    this.ports = new ArrayList<>(FreePorts.take(size));
    ports.forEach(port -> kits.add(start(port, "")));
  }

  ActorSystem<?> system(int node) {
    return kits.get(node).system();
  }

  /** Starts a node that is none of the founding nodes; returns its number. */
  int startGuest() {
    return startGuest("");
  }

  /** Does the same, with some settings of its own. */
  int startGuest(String settings) {
    ports.add(0);
    kits.add(start(0, settings));
    return kits.size() - 1;
  }

  /** Starts a node that is none of the founding nodes and can hold shards; returns its number. */
  int startHolder(String nodeId) {
    return startHolder(nodeId, "");
  }

  /** Does the same, with some settings of its own. */
  int startHolder(String nodeId, String settings) {
    ports.add(0);
    kits.add(
        start(
            0,
            "troupe.node-id = %s, troupe.data-dir = \"%s\", %s"
                .formatted(nodeId, directory.resolve(nodeId), settings)));
    return kits.size() - 1;
  }

  /** Returns how the founding nodes with these numbers are called in the configuration. */
  String addresses(int... founding) {
    return Arrays.stream(founding)
        .mapToObj(node -> "\"127.0.0.1:" + ports.get(node) + "\"")
        .collect(Collectors.joining(", "));
  }

  /** Returns a node's address as a seed node. */
  String seed(int node) {
    return "\"" + Cluster.get(system(node)).selfMember().address() + "\"";
  }

  /** Has a node without seed nodes join the Pekko Cluster of another. */
  void join(int node, int seed) {
    Address address = Cluster.get(system(seed)).selfMember().address();
    Cluster.get(system(node)).manager().tell(new JoinSeedNodes(List.of(address)));
  }

  void stop(int node) {
    kits.get(node).shutdownTestKit();
  }

  void restart(int node) {
    restart(node, "");
  }

  /** Starts a node again with some settings of its own. */
  void restart(int node, String settings) {
    kits.set(node, start(ports.get(node), settings));
  }

  private ActorTestKit start(int port, String settings) {
    return ActorTestKit.create(
        "bank",
        ConfigFactory.parseString(settings)
            .withFallback(ConfigFactory.parseString("pekko.remote.artery.canonical.port = " + port))
            .withFallback(config()));
  }

  private Config config() {
    String seeds =
        ports.stream()
            .filter(port -> port > 0)
            .map(port -> "\"pekko://bank@127.0.0.1:" + port + "\"")
            .collect(Collectors.joining(", "));
    return ConfigFactory.parseString(extraConfig)
        .withFallback(
            ConfigFactory.parseString(
                """
                pekko.actor { provider = cluster, allow-java-serialization = on }
                pekko.actor.warn-about-java-serializer-usage = off
                pekko.remote.artery.canonical.hostname = "127.0.0.1"
                pekko.cluster.seed-nodes = [%s]
                pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
                pekko.cluster.seed-node-timeout = 1s
                pekko.cluster.periodic-tasks-initial-delay = 100ms
                pekko.cluster.gossip-interval = 100ms
                pekko.cluster.leader-actions-interval = 100ms
                pekko.actor.testkit.typed.filter-leeway = 30s
                # Nodes that leave a cluster together may wait for each other for 10 s.
                pekko.actor.testkit.typed.system-shutdown-default = 30s
                pekko.coordinated-shutdown.exit-jvm = off
                pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                pekko.persistence.journal.plugin = troupe.sharding.journal
                pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
                troupe.data-dir = "%s"
                troupe.sharding.shards = 7
                """
                    .formatted(seeds, directory)))
        .withFallback(ConfigFactory.load());
  }

  static <T> T get(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Waits for a change, which must be done. */
  static <T> T done(CompletionStage<AdminResult<T>> change) {
    AdminResult<T> result = change.toCompletableFuture().join();
    if (result instanceof AdminResult.Done<T> done) {
      return done.value();
    }
    throw new AssertionError(result);
  }

  /** Returns an account as a node reaches it. */
  EntityRef<Account.Command> account(int node, String id) {
    return ReplicatedSharding.get(system(node)).entityRefFor(Account.TYPE, id);
  }

  static long ask(
      EntityRef<Account.Command> account,
      org.apache.pekko.japi.function.Function<ActorRef<Long>, Account.Command> question) {
    return get(account.<Long>ask(question, PATIENCE));
  }

  /** Ends all at once: one after the other, each would look for somebody to hand over to. */
  @Override
  public void close() {
    CompletableFuture.allOf(
            kits.stream()
                .map(
                    kit ->
                        CompletableFuture.runAsync(
                            kit::shutdownTestKit, end -> new Thread(end).start()))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }
}
