package io.troupe.demo.trial;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Four nodes in three racks under a {@link SteadyLoad}, which may be killed and started at any
 * time. With one node more than a shard has replicas, shards move when one stays away. Thread-safe.
 */
final class WatchedCluster implements AutoCloseable {
  static final List<String> NODES = List.of("node-1", "node-2", "node-3", "node-4");
  static final int REPLACE_AFTER_SECONDS = 20;

  private static final String SETTINGS =
      """
      troupe.groups.kv.voters = [node-1, node-2, node-3]
      troupe.sharding.founding-nodes = [
        { node = node-1, rack = a }, { node = node-2, rack = b }, { node = node-3, rack = c }]
      troupe.sharding.replace-after = %d s
      """
          .formatted(REPLACE_AFTER_SECONDS);

  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration BETWEEN_PROBES = Duration.ofMillis(250);
  private static final String JOINING = "node-4";
  private static final String JOINS = "troupe { sharding.bootstrap = command, sharding.rack = c }";

  private final List<Integer> managementPorts = FreePorts.take(NODES.size());
  private final LocalCluster cluster;
  private @Nullable SteadyLoad load;
  private boolean isClosed;

  /** Writes the nodes' configuration. Starts nothing yet. */
  WatchedCluster(Path home, Path directory) {
    this.cluster = LocalCluster.of(NODES.size(), home, directory, this::settingsOf);
  }

  private List<String> settingsOf(String node) {
    return List.of(
        SETTINGS,
        "pekko.management.http.port = " + management(node).getPort(),
        node.equals(JOINING) ? JOINS : "");
  }

  /** Starts the founding nodes, and when they are ready, the load and the fourth node. */
  void start() {
    List<NodeProcess> founders = cluster.nodes().subList(0, NODES.indexOf(JOINING));
    founders.forEach(node -> startNode(node.name()));
    founders.forEach(this::awaitReady);
    startNode(JOINING);
    synchronized (this) {
      load = isClosed ? null : SteadyLoad.start(cluster);
    }
  }

  /** Waits until a node is ready; fails at once, with the end of its log, if it has ended. */
  private void awaitReady(NodeProcess node) {
    URI ready = management(node.name()).resolve("troupe/ready");
    Waiting.until(
        node.name() + " is ready",
        START_TIMEOUT,
        () -> {
          node.jvm().requireAlive();
          Waiting.pause(BETWEEN_PROBES.toNanos());
          return cluster.api().json(ready);
        });
  }

  /** Returns the address of a node's management port. */
  URI management(String node) {
    return URI.create("http://127.0.0.1:" + managementPorts.get(NODES.indexOf(node)) + "/");
  }

  /** Returns for each node whether its process runs. */
  Map<String, Boolean> running() {
    Map<String, Boolean> running = new LinkedHashMap<>();
    cluster.nodes().forEach(node -> running.put(node.name(), node.jvm().isAlive()));
    return running;
  }

  /** Kills a node with {@code kill -9}, unless it has ended. */
  synchronized void kill(String node) {
    cluster.jvms().member(node).destroy();
  }

  /** Starts a node on what its directory holds, unless it runs. */
  synchronized void startNode(String node) {
    JvmProcess jvm = cluster.jvms().member(node);
    if (!isClosed && !jvm.isAlive()) {
      jvm.start();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (load != null) {
      load.close();
    }
    cluster.close();
  }
}
