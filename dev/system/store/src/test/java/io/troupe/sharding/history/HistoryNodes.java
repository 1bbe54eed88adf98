package io.troupe.sharding.history;

import io.troupe.persistence.Directories;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.ProxiedNetwork.Endpoint;
import io.troupe.testkit.multijvm.RandomDisruptions;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/**
 * JVMs with entities and clients, and the network between them. The first three found the cluster.
 */
final class HistoryNodes implements AutoCloseable {
  static final List<String> FOUNDERS = List.of("node-1", "node-2", "node-3");
  static final List<String> ALL = List.of("node-1", "node-2", "node-3", "node-4", "node-5");
  private static final Path LOGBACK = Path.of("../../../conf/logback.xml").toAbsolutePath();
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final Path directory;
  private final ProxiedNetwork network;
  private final JvmGroup jvms;
  private final List<JvmProcess> present = new CopyOnWriteArrayList<>();

  /**
   * Starts nothing yet.
   *
   * @param names the founders, and maybe more
   * @param directory for data, logs and notebooks
   * @param settings lines of HOCON for every node
   */
  HistoryNodes(List<String> names, Path directory, long seed, String settings) {
    this(names, directory, seed, node -> settings, node -> Map.of());
  }

  /** Does the same with settings and variables of the environment for each node. */
  HistoryNodes(
      List<String> names,
      Path directory,
      long seed,
      UnaryOperator<String> settings,
      Function<String, Map<String, String>> environment) {
    this(NodeMain.class, names, directory, seed, settings, environment);
  }

  /** Does the same with another program, which takes the arguments of {@link NodeMain}. */
  HistoryNodes(
      Class<?> main,
      List<String> names,
      Path directory,
      long seed,
      UnaryOperator<String> settings,
      Function<String, Map<String, String>> environment) {
    assumeAddressesFor(names);
    this.directory = directory;
    this.network = ProxiedNetwork.between(names);
    this.jvms =
        JvmGroup.of(
            network.endpoints().stream()
                .map(endpoint ->
                    spec(main, endpoint, seed, settings.apply(endpoint.node()))
                        .withEnvironment(environment.apply(endpoint.node())))
                .toList());
  }

  private JvmSpec spec(Class<?> main, Endpoint endpoint, long seed, String settings) {
    String node = endpoint.node();
    return JvmSpec.of(node, main, directory.resolve(node + ".log"))
        .withOptions(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:MetaspaceSize=128m",
            "-XX:TieredStopAtLevel=1",
            "-Dlogback.configurationFile=" + LOGBACK,
            "--add-opens=java.base/java.nio=ALL-UNNAMED")
        .withArguments(
            node, directory.toString(), String.valueOf(seed), config(endpoint) + settings)
        .withDiskFaults("io.troupe.persistence");
  }

  /**
   * On one node entities soon stop when nobody asks them, so that faults find some of them
   * starting; on the others they are still there when a pause is over. The logs are short: nodes
   * that were away get snapshots.
   */
  private String config(Endpoint endpoint) {
    String seeds =
        network.endpoints().stream()
            .map(each -> address(each.publishedPort()))
            .collect(Collectors.joining(", "));
    return """
    history { clients = 8, bursts = on, probes-on = nobody, projection = off, keys = off }
    history.patient = off
    troupe.node-id = %s
    troupe.data-dir = "%s"
    troupe.gateway.contact-points = [%s]
    troupe.sharding {
      founding-nodes = [%s]
      shards = 7
      replace-after = 10s
      raft { snapshot-after-bytes = 256 KiB, retained-bytes = 64 KiB }
    }
    pekko {
      loglevel = WARNING
      logger-startup-timeout = 60s
      remote.artery.bind.bind-timeout = 60s
      actor {
        provider = cluster
        serializers.history = "%s"
        serialization-bindings { "%s" = history }
      }
      cluster.seed-nodes = [%s]
      cluster.downing-provider-class = ""
      cluster.sharding.passivation.default-idle-strategy.idle-entity.timeout = %s
      persistence.journal.plugin = troupe.sharding.journal
      persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
    }
    """
            .formatted(
                endpoint.node(),
                directory.resolve(endpoint.node()),
                seeds,
                String.join(", ", FOUNDERS),
                MessageSerializer.class.getName(),
                Message.class.getName(),
                seeds,
                endpoint.node().equals(FOUNDERS.get(0)) ? "1s" : "10s")
        + endpoint.config();
  }

  private static String address(int port) {
    return "\"pekko://" + NodeMain.SYSTEM + "@127.0.0.1:" + port + "\"";
  }

  /** Returns the JVMs that were started and have not left. */
  List<JvmProcess> jvms() {
    return List.copyOf(present);
  }

  /** Skips the test on a machine that lacks the loopback addresses of these nodes. */
  static void assumeAddressesFor(List<String> names) {
    ProxiedNetwork.whyUnavailable(names.size()).ifPresent(Assumptions::abort);
  }

  ProxiedNetwork network() {
    return network;
  }

  RandomDisruptions randomFaults(Random random) {
    return new RandomDisruptions(jvms, network, random);
  }

  void start(List<String> nodes) {
    for (String node : nodes) {
      jvms.member(node).start();
      present.add(jvms.member(node));
    }
  }

  /**
   * Starts nodes with the CPU that the others leave, as if they had machines of their own, and
   * waits until they have joined. Starting a JVM takes more of it than running one.
   */
  void startAside(List<String> nodes) {
    start(nodes);
    List<JvmProcess> starting = new ArrayList<>(nodes.stream().map(jvms::member).toList());
    starting.forEach(Priority.LAST::giveTo);
    while (!starting.isEmpty()) {
      JvmProcess joined =
          Waiting.until(
              nodes + " know who holds shards",
              PATIENCE,
              () -> {
                starting.forEach(JvmProcess::requireAlive);
                return starting.stream()
                    .filter(jvm -> !holdersAt(jvm.name()).isEmpty())
                    .findFirst();
              });
      starting.remove(joined);
      Priority.USUAL.giveTo(joined);
      Priority.USUAL.giveTo(joined); // also the threads that began meanwhile
    }
  }

  /** Kills a node that never comes back. */
  void lose(String node) {
    jvms.member(node).kill();
    present.remove(jvms.member(node));
  }

  /** Ends a node in good order. */
  void stop(String node) {
    present.remove(jvms.member(node));
    jvms.member(node).stop(PATIENCE);
  }

  /** Waits until every node that runs knows that exactly these hold shards, or shall. */
  void awaitHolders(List<String> expected) {
    for (JvmProcess jvm : jvms()) {
      Waiting.until(
          jvm.name() + " sees shards at " + expected,
          PATIENCE,
          () -> {
            jvm.requireAlive();
            return Optional.of(holdersAt(jvm.name())).filter(expected.toString()::equals);
          });
    }
  }

  /** Waits until no shard moves, as the first node sees it, and returns the number of replicas. */
  int awaitNoMoves() {
    return Integer.parseInt(
        Waiting.until(
            "no shard moves",
            PATIENCE,
            () ->
                Optional.of(read(FOUNDERS.get(0) + NodeMain.REPLICAS))
                    .filter(it -> !it.isEmpty())));
  }

  /** Waits until the health of no node that runs names a problem. */
  void awaitHealthy() {
    long began = System.nanoTime();
    for (JvmProcess jvm : jvms()) {
      for (String problems = problemsOf(jvm); !problems.isEmpty(); problems = problemsOf(jvm)) {
        if (System.nanoTime() - began > PATIENCE.toNanos()) {
          throw new AssertionError(jvm.name() + " still says: " + problems);
        }
      }
    }
  }

  /**
   * Kills a node with its clients, starts it empty, and waits as a platform does: until the node is
   * ready.
   */
  void replaceMachine(String node) throws IOException {
    lose(node);
    Directories.deleteAll(directory.resolve(node));
    Path ready = directory.resolve(node + NodeMain.READY);
    Files.deleteIfExists(ready);
    start(List.of(node));
    Waiting.until(
        node + " is ready",
        PATIENCE,
        () -> {
          jvms.member(node).requireAlive();
          return Optional.of(ready).filter(Files::exists);
        });
  }

  /** Waits until the health of each node that runs has these words. */
  void awaitProblem(String words) {
    for (JvmProcess jvm : jvms()) {
      Waiting.until(
          jvm.name() + " says: " + words,
          PATIENCE,
          () -> Optional.of(problemsOf(jvm)).filter(it -> it.contains(words)));
    }
  }

  private String problemsOf(JvmProcess jvm) {
    Path file = directory.resolve(jvm.name() + NodeMain.PROBLEMS);
    try {
      Files.deleteIfExists(file);
      return Files.readString(
          Waiting.until(
              jvm.name() + " tells its health",
              PATIENCE,
              () -> {
                jvm.requireAlive();
                return Optional.of(file).filter(Files::exists);
              }));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String holdersAt(String node) {
    return read(node + NodeMain.HOLDERS);
  }

  private String read(String name) {
    try {
      Path file = directory.resolve(name);
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Tells the clients something, by a file of that name. */
  void say(String sign) {
    try {
      Files.createFile(directory.resolve(sign));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a line with the time, as in the nodes' logs, into faults.txt. */
  void remember(String what) {
    try {
      Files.writeString(
          directory.resolve("faults.txt"),
          LocalTime.now(ZoneId.systemDefault()) + " " + what + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Removes the file that {@link #say} has created. */
  void unsay(String sign) {
    try {
      Files.delete(directory.resolve(sign));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Has the clients stop, and read every entity through every node that runs. */
  void end() {
    say(NodeMain.END);
    for (JvmProcess jvm : jvms()) {
      Waiting.until(
          "every entity answers clients on " + jvm.name(),
          PATIENCE,
          () -> {
            jvm.requireAlive();
            return Optional.of(jvm.name())
                .filter(name -> Files.exists(directory.resolve(name + NodeMain.DONE)));
          });
    }
    if (network.strangers() > 0) {
      throw new IllegalStateException("a node connects to others past the proxies");
    }
  }

  @Override
  public void close() {
    jvms.close();
    network.close();
  }
}
