package io.troupe.rig;

import com.typesafe.config.Config;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A {@link TestCluster} whose nodes have the store's plugins, and whose starts return when the
 * cluster is {@linkplain #awaitReady ready}. A test that needs less calls {@code startUnready}.
 *
 * <pre>{@code
 * try (Rig cluster = Rig.of(3, directory).onStart(Accounts::init).start()) {
 *   Accounts.deposit(cluster.system("node-1"), "anna", 5);
 *   cluster.kill("node-2");
 *   assertThat(Accounts.balance(cluster.start("node-2"), "anna")).isEqualTo(5);
 * }
 * }</pre>
 *
 * <p>A test that changes no setting and ends no node borrows a {@link Shared} cluster instead. The
 * methods without a comment are those of {@link TestCluster}.
 */
public final class Rig implements AutoCloseable {

  private final TestCluster cluster;
  private final Runnable afterClose;

  /** Describes a {@link Rig}. Not thread-safe. */
  public static final class Builder {

    private final TestCluster.Builder cluster;
    private final Runnable afterClose;

    private Builder(int size, Path directory, Runnable afterClose) {
      this.cluster = TestCluster.in(directory).size(size).settings(NodeSettings.USUAL);
      this.afterClose = afterClose;
    }

    public Builder systemName(String name) {
      cluster.systemName(name);
      return this;
    }

    public Builder settings(String settings) {
      cluster.settings(settings);
      return this;
    }

    public Builder settings(Config settings) {
      cluster.settings(settings);
      return this;
    }

    /**
     * Adds what runs at each start of a node. Start entity types here if a node is restarted or
     * added, as a node waits 30 seconds for the types that the others have before it is ready.
     */
    public Builder onStart(Consumer<ActorSystem<?>> action) {
      cluster.onStart(action);
      return this;
    }

    public Builder withProxies() {
      cluster.withProxies();
      return this;
    }

    /** Returns the cluster with no node running yet. */
    public Rig build() {
      return new Rig(cluster.build(), afterClose);
    }

    /** Starts the founding nodes, and returns when the cluster is ready. */
    public Rig start() {
      return buildAnd(Rig::startAll);
    }

    /** Starts the founding nodes, and waits for nothing. A node's store starts at its first use. */
    public Rig startUnready() {
      return buildAnd(Rig::startAllUnready);
    }

    private Rig buildAnd(Consumer<Rig> start) {
      Rig rig = build();
      try {
        start.accept(rig);
        return rig;
      } catch (RuntimeException | Error failed) {
        try (rig) {
          throw failed;
        }
      }
    }
  }

  private Rig(TestCluster cluster, Runnable afterClose) {
    this.cluster = cluster;
    this.afterClose = afterClose;
  }

  /**
   * Begins to describe a cluster of three shards, founded by {@code node-1}, {@code node-2} and so
   * on.
   *
   * @param directory gets a subdirectory for each node; the caller deletes it
   */
  public static Builder of(int size, Path directory) {
    return new Builder(size, directory, () -> {});
  }

  /** Begins to describe one cluster, whose files are deleted when it is closed. */
  public static Builder of(int size) {
    Path directory = TemporaryDirectories.create();
    return new Builder(size, directory, () -> TemporaryDirectories.delete(directory));
  }

  /** Starts a node again, or adds one with a new name, and returns when the cluster is ready. */
  public ActorSystem<?> start(String node) {
    return start(node, "");
  }

  /** Does the same with settings for this one start, such as {@link NodeSettings#GUEST}. */
  public ActorSystem<?> start(String node, String ownSettings) {
    ActorSystem<?> system = cluster.start(node, ownSettings);
    awaitReady();
    return system;
  }

  /** Starts all nodes that do not run, and returns when the cluster is ready. */
  public void startAll() {
    stopped().forEach(cluster::start);
    awaitReady();
  }

  /** Starts a node, and waits for nothing. Its store starts at its first use. */
  public ActorSystem<?> startUnready(String node) {
    return startUnready(node, "");
  }

  /** Does the same with settings for this one start. */
  public ActorSystem<?> startUnready(String node, String ownSettings) {
    return cluster.start(node, "troupe.sharding.auto-start = off\n" + ownSettings);
  }

  private void startAllUnready() {
    stopped().forEach(this::startUnready);
  }

  private List<String> stopped() {
    return nodes().stream().filter(node -> !running().contains(node)).toList();
  }

  /**
   * Starts the store on the running nodes, and waits until each of them
   *
   * <ul>
   *   <li>is ready, as {@code ShardingAdmin.readiness} says;
   *   <li>has the highest compatibility level that all of them allow;
   *   <li>knows those with a node id as members of the store;
   *   <li>sees all of them up in the Pekko Cluster. This is left out while any node does not run,
   *       since Pekko takes in no member while another is unreachable.
   * </ul>
   */
  public void awaitReady() {
    Waiting.until("the cluster is ready", () -> Obstacles.ofStore(systems()), List::isEmpty);
    if (running().equals(nodes())) {
      awaitPekkoMembers();
    }
  }

  /** Waits until the running nodes see each other up in the Pekko Cluster. Starts no store. */
  public void awaitPekkoMembers() {
    Waiting.until("all members are up", () -> Obstacles.ofPekkoCluster(systems()), List::isEmpty);
  }

  /** Returns the latest ActorSystem of {@code node-1}. */
  public ActorSystem<?> system() {
    return system("node-1");
  }

  public ActorSystem<?> system(String node) {
    return cluster.system(node);
  }

  public List<ActorSystem<?>> systems() {
    return cluster.systems();
  }

  public List<String> nodes() {
    return cluster.nodes();
  }

  public List<String> running() {
    return cluster.running();
  }

  public Address address(String node) {
    return cluster.address(node);
  }

  public Path directory(String node) {
    return cluster.directory(node);
  }

  public void stop(String node) {
    cluster.stop(node);
  }

  public void stopAll() {
    cluster.stopAll();
  }

  public void kill(String node) {
    cluster.kill(node);
  }

  public void cutOff(String node) {
    cluster.cutOff(node);
  }

  public void move(String node) {
    cluster.move(node);
  }

  public void heal() {
    cluster.heal();
  }

  public ProxiedNetwork network() {
    return cluster.network();
  }

  @Override
  public void close() {
    try {
      cluster.close();
    } finally {
      afterClose.run();
    }
  }
}
