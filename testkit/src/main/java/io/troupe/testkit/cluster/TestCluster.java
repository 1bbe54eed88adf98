package io.troupe.testkit.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Link;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in the JVM of a test. Each node is an ActorSystem, with a free port on the loopback
 * interface and a data directory of its own.
 *
 * <p>The bootstrap nodes are called {@code node-1}, {@code node-2} and so on. They are the seed
 * nodes of the Pekko Cluster, and with {@code troupe-sharding} they bootstrap a store of three
 * shards. A node's name is its {@code troupe.node-id}.
 *
 * <p>A node takes each setting from the first of these sources that has it:
 *
 * <ol>
 *   <li>system properties;
 *   <li>the settings given to {@link #start(String, String)};
 *   <li>those given to {@link Builder#settings(String)};
 *   <li>the cluster's own: names, addresses, directories, shards, and short intervals for joining;
 *   <li>{@code application.conf} and {@code reference.conf}.
 * </ol>
 *
 * <p>Thread-safe, if only one thread at a time starts or ends the same node. A method that ends
 * nodes throws {@link TrialFailure} if that takes longer than {@link Waiting#PATIENCE}.
 */
public final class TestCluster implements AutoCloseable {

  private final Path directory;
  private final String systemName;
  private final Config settings;
  private final Consumer<ActorSystem<?>> onStart;
  private final List<String> founders;
  private final @Nullable ProxiedNetwork proxies;
  private final @Nullable TestClock clock;

  /** Guarded by this. Has the founding nodes first, and then the others as they were added. */
  private final Map<String, Integer> ports = new LinkedHashMap<>();

  /** Guarded by this. Has the latest ActorSystem of each node, also if that has ended. */
  private final Map<String, ActorSystem<?>> systems = new LinkedHashMap<>();

  /** Describes a {@link TestCluster}. Not thread-safe. */
  public static final class Builder {

    private final Path directory;
    private int size = 3;
    private String systemName = "test";
    private Config settings = ConfigFactory.empty();
    private Consumer<ActorSystem<?>> onStart = system -> {};
    private boolean hasProxies;
    private @Nullable Instant startTime;

    private Builder(Path directory) {
      this.directory = directory;
    }

    /** Sets the number of bootstrap nodes, 1 or more. The default is 3. */
    public Builder size(int size) {
      if (size < 1) {
        throw new IllegalArgumentException("a cluster of " + size + " nodes: use 1 or more");
      }
      this.size = size;
      return this;
    }

    /** Sets the name of the ActorSystems. The default is {@code test}. */
    public Builder systemName(String systemName) {
      this.systemName = systemName;
      return this;
    }

    /** Adds settings for all nodes, in HOCON. They override those of earlier calls. */
    public Builder settings(String settings) {
      return settings(ConfigFactory.parseString(settings));
    }

    /** Adds settings for all nodes. They override those of earlier calls. */
    public Builder settings(Config settings) {
      this.settings = settings.withFallback(this.settings);
      return this;
    }

    /**
     * Adds the application's own start, such as the {@code init} of its entities. It runs on the
     * caller's thread each time that a node starts, after the actions of earlier calls.
     */
    public Builder onStart(Consumer<ActorSystem<?>> action) {
      this.onStart = onStart.andThen(action);
      return this;
    }

    /**
     * Puts a proxy in front of each node, so that the network can be broken. Proxies need
     * {@linkplain ProxiedNetwork#whyUnavailable loopback addresses} that Linux has, and a cluster
     * with proxies cannot get further nodes.
     */
    public Builder withProxies() {
      this.hasProxies = true;
      return this;
    }

    /**
     * Gives all nodes one clock, which stands at an instant until {@link TestCluster#timePasses}
     * moves it. Durable timers, the backoffs of failed outbox messages and timers, keys and the
     * timestamps of events follow that clock, and the application gets it from {@link
     * Troupe#clock}. Leases, elections, backups, timeouts and Pekko's own timers stay in real time.
     *
     * @param start from 1971 to 9998, and cut to milliseconds. For a directory that has data, give
     *     no earlier instant than the last cluster has reached
     */
    public Builder at(Instant start) {
      this.startTime = TestClock.requireStart(start);
      return this;
    }

    /** Returns the cluster with no node running yet. */
    public TestCluster build() {
      return new TestCluster(this);
    }

    /**
     * Returns the cluster with all bootstrap nodes running. They may not have met yet; Troupe holds
     * requests until they have. If one node fails to start, the others are ended.
     */
    public TestCluster start() {
      TestCluster cluster = build();
      try {
        cluster.founders.forEach(cluster::start);
      } catch (RuntimeException | Error failed) {
        cleanUp(failed, cluster::close);
        throw failed;
      }
      return cluster;
    }
  }

  private TestCluster(Builder builder) {
    directory = builder.directory;
    systemName = builder.systemName;
    settings = builder.settings;
    onStart = builder.onStart;
    founders = IntStream.rangeClosed(1, builder.size).mapToObj(number -> "node-" + number).toList();
    proxies = builder.hasProxies ? ProxiedNetwork.between(founders) : null;
    clock = builder.startTime == null ? null : new TestClock(builder.startTime);
    founders.forEach(this::portOf);
  }

  /**
   * Begins to describe a cluster.
   *
   * @param directory gets a subdirectory for each node; the caller deletes it
   */
  public static Builder in(Path directory) {
    return new Builder(directory);
  }

  /** Returns the names of all nodes, running or not: the bootstrap nodes, then the added ones. */
  public synchronized List<String> nodes() {
    return List.copyOf(ports.keySet());
  }

  /** Returns the names of the nodes that have started and not ended, in the order of all nodes. */
  public synchronized List<String> running() {
    return ports.keySet().stream().filter(this::isRunning).toList();
  }

  /**
   * Returns the latest ActorSystem of a node, also if that has ended.
   *
   * @throws IllegalArgumentException if the node was never started
   */
  public synchronized ActorSystem<?> system(String node) {
    ActorSystem<?> system = systems.get(node);
    if (system == null) {
      throw new IllegalArgumentException(node + " was never started, only " + systems.keySet());
    }
    return system;
  }

  /** Returns the ActorSystems of the running nodes, in the order of all nodes. */
  public synchronized List<ActorSystem<?>> systems() {
    return running().stream().<ActorSystem<?>>map(this::system).toList();
  }

  /**
   * Returns the address that the cluster has chosen for a node. Only {@link #move} changes it.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public synchronized Address address(String node) {
    Integer port = ports.get(node);
    if (port == null) {
      throw new IllegalArgumentException(node + " is not one of " + ports.keySet());
    }
    return new Address("pekko", systemName, NodeConfig.HOST, port);
  }

  /** Returns the data directory that the cluster has chosen for a node. */
  public Path directory(String node) {
    return directory.resolve(node);
  }

  /** Starts a node without settings of its own; see {@link #start(String, String)}. */
  public ActorSystem<?> start(String node) {
    return start(node, "");
  }

  /**
   * Starts a node. One that has run before gets its address and its data back. A new name adds a
   * node, which joins the cluster and takes its share of the shards. A start that fails throws its
   * reason when the node has ended, so that the node can be started again at once.
   *
   * @param ownSettings in HOCON, for this one start; with {@code troupe.node-id = ""} an added node
   *     stores nothing
   * @throws IllegalStateException if the node is running
   * @throws IllegalArgumentException if the name is new and the cluster has proxies
   */
  public ActorSystem<?> start(String node, String ownSettings) {
    if (isRunning(node)) {
      throw new IllegalStateException(node + " is running: stop or kill it first");
    }
    Config config =
        NodeConfig.load(ConfigFactory.parseString(ownSettings).withFallback(configOf(node)));
    // A wrong setting can end Pekko Cluster first, and then the start fails without naming it.
    Troupe.check(systemName, config);
    try {
      ActorSystem<?> system =
          SystemStart.create(
              systemName, config, Optional.ofNullable(clock), early -> note(node, early));
      note(node, system);
      onStart.accept(system);
      return system;
    } catch (Throwable failed) {
      cleanUp(failed, () -> killIfRunning(node));
      throw failed;
    }
  }

  private synchronized void note(String node, ActorSystem<?> system) {
    systems.put(node, system);
  }

  private void killIfRunning(String node) {
    if (isRunning(node)) {
      kill(node);
    }
  }

  /** Runs a step after a failure, so that the step's own failure does not hide the first. */
  static void cleanUp(Throwable first, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error second) {
      first.addSuppressed(second);
    }
  }

  /**
   * Ends a node by its coordinated shutdown, in which it transfers leadership and leaves the Pekko
   * Cluster. Returns when it has ended.
   */
  public void stop(String node) {
    end(List.of(node), ActorSystem::terminate);
  }

  /** Stops all running nodes at the same time. Returns when they have ended. */
  public void stopAll() {
    end(running(), ActorSystem::terminate);
  }

  /**
   * Ends a node without its coordinated shutdown, so that it transfers no leadership. Returns when
   * it has ended. Unlike a killed process, its actors get {@code PostStop} and its files are
   * closed.
   */
  public void kill(String node) {
    end(List.of(node), TestCluster::stopGuardian);
  }

  /**
   * Blocks all traffic between a node and the others, through Artery and through Troupe's direct
   * connections, until {@link #heal}. Connections stay open, as when a cable is pulled.
   *
   * @throws IllegalStateException unless the cluster was built {@link Builder#withProxies}
   * @throws IllegalArgumentException if there is no such node
   */
  public void cutOff(String node) {
    network().linksOf(network().endpoint(node).node()).forEach(Link::cut);
  }

  /**
   * Kills a node if it runs, and gives it another address for its next {@link #start}. As when its
   * machine has lost power, no connection is reset, and the old address stays silent.
   *
   * @throws IllegalStateException unless the cluster was built {@link Builder#withProxies}
   * @throws IllegalArgumentException if there is no such node
   */
  public void move(String node) {
    int port = network().move(node).publishedPort();
    killIfRunning(node);
    synchronized (this) {
      ports.put(node, port);
    }
  }

  /**
   * Ends all faults of the network.
   *
   * @throws IllegalStateException unless the cluster was built {@link Builder#withProxies}
   */
  public void heal() {
    network().heal();
  }

  /**
   * Returns the network, for other faults than {@link #cutOff}: one direction, a delay, a reset.
   *
   * @throws IllegalStateException unless the cluster was built {@link Builder#withProxies}
   */
  public ProxiedNetwork network() {
    return proxies()
        .orElseThrow(
            () -> new IllegalStateException("this cluster has no proxies: build it withProxies()"));
  }

  /** Returns the time of day of the nodes, as {@link Troupe#clock} does. */
  public Clock clock() {
    return clock == null ? Clock.systemUTC() : clock;
  }

  /**
   * Moves the clock forward. It stops at the present time, at each time at which an outbox message
   * or a timer is due, and at the end. At each stop it waits until the store is idle: views are
   * built, all that is due is delivered, keys have expired, and projections have handled all
   * events. It does not wait for plain messages and futures of the application, nor for a paused
   * projection.
   *
   * <p>A failed outbox message or timer is tried again when its pause has passed on this clock. One
   * that an entity keeps stashed for a second of real time lets the clock go on. While no node
   * runs, the clock just moves. Start and end no node during this call.
   *
   * @param time rounded up to milliseconds; zero only waits for the store
   * @throws TrialFailure naming what does not become idle: an outbox message or a timer that fails
   *     20 times in this call, a timer that fires more than 1,000 times at one instant, a
   *     projection or a view that keeps failing, or any work that lasts {@link Waiting#PATIENCE} at
   *     one stop. The clock stays at that stop
   * @throws IllegalStateException unless the cluster was built {@link Builder#at} an instant
   * @throws IllegalArgumentException if the time is negative, or leads beyond the year 9998
   */
  public void timePasses(Duration time) {
    if (clock == null) {
      throw new IllegalStateException("this cluster has the system's clock: build it at(instant)");
    }
    clock.pass(time, systems());
  }

  /** Kills all running nodes, which is quicker than {@link #stopAll}, and closes the proxies. */
  @Override
  public void close() {
    try {
      end(running(), TestCluster::stopGuardian);
    } finally {
      proxies().ifPresent(ProxiedNetwork::close);
    }
  }

  private Optional<ProxiedNetwork> proxies() {
    return Optional.ofNullable(proxies);
  }

  private synchronized boolean isRunning(String node) {
    return systems.containsKey(node) && !system(node).whenTerminated().isCompleted();
  }

  private synchronized int portOf(String node) {
    return ports.computeIfAbsent(
        node,
        name ->
            proxies()
                .map(network -> network.endpoint(name).publishedPort())
                .orElseGet(() -> FreePorts.take(1).get(0)));
  }

  private Config configOf(String node) {
    String behindProxy = proxies().map(network -> network.endpoint(node).config()).orElse("");
    int port = portOf(node);
    // Without Pekko Cluster, added nodes would find the seed nodes, but not each other.
    List<String> contacts = founders.contains(node) ? List.of() : addressesOf(nodes());
    return settings
        .withFallback(ConfigFactory.parseString(behindProxy).withoutPath(NodeConfig.TRANSPORT))
        .withFallback(NodeConfig.own(node, port, directory(node), contacts))
        .withFallback(NodeConfig.shared(founders, addressesOf(founders)))
        .withFallback(ConfigFactory.defaultApplication());
  }

  private List<String> addressesOf(List<String> nodes) {
    return nodes.stream().map(node -> address(node).toString()).toList();
  }

  private void end(List<String> nodes, Consumer<ActorSystem<?>> how) {
    nodes.stream().map(this::system).forEach(how);
    Waiting.until(
        "the end of " + nodes,
        () -> {
          // Artery does not end while a connection waits behind a cut.
          proxies()
              .ifPresent(all -> nodes.forEach(it -> all.linksFrom(it).forEach(Link::dropIfCut)));
          return nodes.stream().noneMatch(this::isRunning);
        });
  }

  /** An ActorSystem ends with its guardian. This is the last step of a coordinated shutdown. */
  private static void stopGuardian(ActorSystem<?> system) {
    ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
    classic.stop(classic.guardian());
  }
}
