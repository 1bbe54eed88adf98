package io.troupe.testkit.cluster;

import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A {@link TestCluster} whose nodes run {@link ApplicationRelease releases} of your application,
 * behind a load balancer. It rolls from one release to another as a production cluster does: one
 * node at a time, and the next one when the last is ready.
 *
 * <p>Clients are thread-safe. Start and end nodes from one thread. A method throws {@link
 * TrialFailure} if one of its steps takes longer than {@link Waiting#PATIENCE}.
 */
public final class Deployment implements AutoCloseable {
  private final TestCluster cluster;
  private final LoadBalancer balancer = new LoadBalancer(this::isReady);
  private final Map<String, ReleaseClassLoader> loaded = new HashMap<>();

  private Deployment(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Starts the bootstrap nodes with a release, and returns when all are ready. */
  public static Deployment start(TestCluster.Builder nodes, ApplicationRelease release) {
    Deployment deployment = new Deployment(nodes.build());
    try {
      deployment.start(deployment.cluster.nodes(), release);
    } catch (RuntimeException | Error failed) {
      TestCluster.cleanUp(failed, deployment::close);
      throw failed;
    }
    return deployment;
  }

  /**
   * Starts a node with a release, and returns when the node is ready and gets calls. A node that
   * has run before gets its data back, and a new name adds a node.
   *
   * @throws TrialFailure if the node is running, or its start fails
   */
  public void start(String node, ApplicationRelease release) {
    start(List.of(node), release);
  }

  /**
   * Starts several nodes at the same time, as is needed when most nodes are down. Otherwise as
   * {@link #start(String, ApplicationRelease)}.
   */
  public void start(List<String> nodes, ApplicationRelease release) {
    String seeds = runningNodesAsSeeds();
    Map<String, CompletionStage<Optional<Object>>> started = new LinkedHashMap<>();
    for (String node : nodes) {
      if (!cluster.running().contains(node)) {
        balancer.forget(node); // it may have ended by itself
      }
      ReleaseClassLoader classes = release.load();
      ActorSystem<?> system = Waiting.get(runWith(classes, () -> cluster.start(node, seeds)));
      Optional.ofNullable(loaded.put(node, classes)).ifPresent(ReleaseClassLoader::close);
      started.put(node, runWith(classes, () -> release.start(classes, system)));
    }
    started.forEach((node, start) -> {
      Optional<Object> application = Waiting.get(start);
      Waiting.until(
          node + " is ready", () -> StoreReadiness.objections(cluster.system(node)), List::isEmpty);
      application.ifPresent(it -> balancer.add(node, it));
    });
  }

  private boolean isReady(String node) {
    return cluster.running().contains(node)
        && StoreReadiness.objections(cluster.system(node)).isEmpty();
  }

  /** The founding nodes may all have been replaced. */
  private String runningNodesAsSeeds() {
    List<String> seeds =
        cluster.running().stream().map(node -> "\"" + cluster.address(node) + "\"").toList();
    return seeds.isEmpty() ? "" : "pekko.cluster.seed-nodes = " + seeds;
  }

  /** Pekko takes its classes and its configuration from the class loader of the thread. */
  private static <T> CompletionStage<T> runWith(ClassLoader classes, Supplier<T> step) {
    return CompletableFuture.supplyAsync(
        step,
        task -> {
          Thread thread = new Thread(task, "troupe-release-start");
          thread.setContextClassLoader(classes);
          thread.setDaemon(true);
          thread.start();
        });
  }

  /** Stops each running node in turn, and starts it with this release. */
  public void rollTo(ApplicationRelease release) {
    for (String node : cluster.running()) {
      stop(node);
      start(node, release);
    }
  }

  /**
   * Takes a node out of the load balancer, waits for its open calls, and {@link TestCluster#stop
   * stops} it.
   */
  public void stop(String node) {
    balancer.remove(node);
    cluster.stop(node);
  }

  /**
   * Takes a node out of the load balancer, waits for its open calls, and {@link TestCluster#kill
   * kills} it. Its entities still have the commands of the other nodes.
   */
  public void kill(String node) {
    balancer.remove(node);
    cluster.kill(node);
  }

  /**
   * Returns a client whose calls go to the ready nodes in turn. A call reaches the public method
   * with the same name and parameters, of the object that the release's start method has returned.
   * A call that returns a {@code CompletionStage} or a Scala {@code Future} is open until that
   * completes.
   *
   * @param api an interface of the test, which the releases need not implement. It must not use the
   *     application's classes, as each node has its own
   */
  public <T> T client(Class<T> api) {
    return balancer.client(api, any -> true);
  }

  /** Returns a client of one node. Its calls wait while that node is not ready. */
  public <T> T client(Class<T> api, String node) {
    return balancer.client(api, node::equals);
  }

  /** Returns the cluster, for its ActorSystems and for faults of the network. */
  public TestCluster cluster() {
    return cluster;
  }

  /** Kills all running nodes. */
  @Override
  public void close() {
    try {
      cluster.close();
    } finally {
      loaded.values().forEach(ReleaseClassLoader::close);
    }
  }
}
