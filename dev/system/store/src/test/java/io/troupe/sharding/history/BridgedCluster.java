package io.troupe.sharding.history;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Three JVMs on a {@link BridgedNetwork}, with host names, Troupe's downing provider and otherwise
 * default settings. Each wait fails at once if a node ends that should run.
 */
final class BridgedCluster implements AutoCloseable {
  static final List<String> NODES = HistoryNodes.FOUNDERS;
  static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final Path LOGBACK = Path.of("../../../conf/logback.xml").toAbsolutePath();
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

  /** With 7 shards, a silence is a second or more between two answers. */
  private static final Duration LATE = Duration.ofMillis(580);

  /** The class path of the nodes: this package's classes, then those of any build of Troupe. */
  private static final String CLASS_PATH =
      Optional.ofNullable(System.getProperty("tests.network.classpath"))
          .map(other -> ownClasses() + File.pathSeparator + other)
          .orElse(System.getProperty("java.class.path"));

  /** Lets a process run for 30 ms of every 300, until the standard input ends. */
  private static final String STARVE =
      """
      trap 'kill -CONT "$1"' EXIT
      wait_for() { read -r -t "$1"; (($? > 128)); }
      while kill -STOP "$1" && wait_for 0.27 && kill -CONT "$1" && wait_for 0.03; do :; done
      """;

  private final Path directory;
  private final int shards;
  private final String settings;
  private final BridgedNetwork network;
  private final Notebooks notebooks;
  private final Map<String, Process> running = new TreeMap<>();
  private final long startNanos = System.nanoTime();

  /** Starts nothing yet. The directory gets data, logs and notebooks. */
  BridgedCluster(Path directory, int shards, Duration delay, String settings) {
    this.directory = directory;
    this.shards = shards;
    this.settings = settings;
    this.network = new BridgedNetwork(directory, delay);
    this.notebooks = new Notebooks(directory);
    NODES.forEach(network::giveNewAddress);
  }

  private static String ownClasses() {
    return Path.of(
            URI.create(
                BridgedCluster.class.getProtectionDomain().getCodeSource().getLocation() + ""))
        .toString();
  }

  BridgedNetwork network() {
    return network;
  }

  Path directory() {
    return directory;
  }

  static List<String> allBut(String node) {
    return NODES.stream().filter(other -> !other.equals(node)).toList();
  }

  /** Starts a node on a new machine at its present address, with the disk that it had. */
  void start(String node) {
    List<String> command =
        network
            .plugIn(node)
            .command(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-Xmn64m",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + directory,
                "-Djdk.net.hosts.file=" + network.hostsFile(node),
                "-Dlogback.configurationFile=" + LOGBACK,
                "-cp",
                CLASS_PATH,
                BridgedNodeMain.class.getName(),
                node,
                directory.toString(),
                config(node) + settings);
    File log = directory.resolve(node + ".log").toFile();
    running.put(
        node,
        launch(
            new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))));
  }

  private static Process launch(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String config(String node) {
    return NodeSettings.PLUGINS
        + """
        troupe { node-id = %1$s, data-dir = "%2$s", private-network = on }
        troupe.sharding { founding-nodes = [%3$s], shards = %4$s }
        pekko {
          logger-startup-timeout = 60s
          remote.artery { canonical { hostname = %1$s, port = 17355 }, bind.bind-timeout = 60s }
          actor {
            provider = cluster
            serializers.history = "%5$s"
            serialization-bindings { "%6$s" = history }
          }
          cluster.seed-nodes = [%7$s]
          cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
        }
        """
            .formatted(
                node,
                directory.resolve(node),
                String.join(", ", NODES),
                shards,
                MessageSerializer.class.getName(),
                Message.class.getName(),
                NODES.stream()
                    .map(seed -> "\"pekko://" + NodeMain.SYSTEM + "@" + seed + ":17355\"")
                    .collect(joining(", ")));
  }

  /** Ends a node and its machine at once, so that no reset leaves the machine. */
  void powerOff(String node) {
    network.unplug(node);
    running.remove(node).destroyForcibly().onExit().join();
  }

  /** Ends a node with SIGTERM, and then its machine. */
  void stop(String node) {
    // Not Process.destroy, which closes the node's standard input: it would halt.
    running.get(node).toHandle().destroy();
    awaitEnd(node, PATIENCE);
  }

  /** Waits until a node's process has ended, and takes its machine away. */
  void awaitEnd(String node, Duration bound) {
    Process process = running.remove(node);
    try {
      await(node + " ends", bound, () -> !process.isAlive());
    } finally {
      process.destroyForcibly().onExit().join();
    }
    network.unplug(node);
  }

  /** Runs {@code meanwhile} while a node gets a tenth of the time, as under a quota of CPU. */
  void starve(String node, Runnable meanwhile) {
    Process quota =
        launch(new ProcessBuilder("bash", "-c", STARVE, "bash", "" + running.get(node).pid()));
    try {
      meanwhile.run();
      assertThat(quota.isAlive()).as("the node is still starved").isTrue();
    } finally {
      endInputOf(quota); // a signal could end the script while the node is stopped
      quota.onExit().join();
    }
  }

  private static void endInputOf(Process process) {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what the nodes have noted of their asks from a time on. */
  List<Note> notesAfter(long nanos) {
    return notebooks.all().stream().filter(note -> note.atNanos() > nanos).toList();
  }

  /** Returns the silences that these nodes have met so far. */
  Silences silences(List<String> nodes) {
    Duration shortest = BridgedNodeMain.BETWEEN_ASKS.multipliedBy(shards).plus(LATE);
    long nowNanos = System.nanoTime();
    return Silences.of(notebooks.all(), nodes, shards, shortest, startNanos, nowNanos);
  }

  /**
   * Waits until all running nodes reach all entities, and returns how long after {@code sinceNanos}
   * they began to. That is zero if there was no silence.
   */
  Duration awaitService(long sinceNanos, Duration bound) {
    List<String> nodes = List.copyOf(running.keySet());
    await(
        nodes + " reach all entities",
        bound.plus(Silences.STEADY).minusNanos(System.nanoTime() - sinceNanos),
        () -> silences(nodes).endAfter(sinceNanos).isPresent());
    OptionalLong endNanos = silences(nodes).endAfter(sinceNanos);
    return endNanos.isPresent()
        ? Duration.ofNanos(endNanos.getAsLong() - sinceNanos)
        : awaitService(sinceNanos, bound); // a further silence had just begun
  }

  /** Waits until the running nodes are one Pekko Cluster, and Artery works between each two. */
  void awaitPekkoCluster(Duration bound) {
    List<String> nodes = List.copyOf(running.keySet());
    awaitReports(
        "all members are up, and answer through Artery",
        nodes,
        bound,
        report -> report.members().equals(nodes) && report.answering().equals(nodes));
  }

  /** Waits until nothing is left of a start or of a fault. */
  void awaitCalm() {
    awaitPekkoCluster(PATIENCE);
    awaitReports(
        "all nodes are healthy, and the leaders are spread",
        NODES,
        PATIENCE,
        report -> report.isReady() && report.isSpread() && report.problems().isEmpty());
    awaitService(System.nanoTime() - Silences.STEADY.toNanos(), PATIENCE);
  }

  /** Waits until each of these nodes has made a new report that is wanted. */
  void awaitReports(String what, List<String> nodes, Duration bound, Predicate<NodeReport> wanted) {
    long sinceNanos = System.nanoTime();
    await(
        what,
        bound,
        () ->
            nodes.stream()
                .map(node -> reportOf(node).filter(report -> report.atNanos() > sinceNanos))
                .allMatch(report -> report.filter(wanted).isPresent()));
  }

  Optional<NodeReport> reportOf(String node) {
    return NodeReport.read(NodeReport.fileOf(directory, node));
  }

  /** Lets a fault last until that long after {@code sinceNanos}. */
  void endure(long sinceNanos, Duration length) {
    long endNanos = sinceNanos + length.toNanos();
    while (System.nanoTime() < endNanos) {
      requireRunning();
      Waiting.pause(Math.min(BETWEEN_LOOKS.toNanos(), endNanos - System.nanoTime()));
    }
  }

  private void await(String what, Duration bound, BooleanSupplier condition) {
    long endNanos = System.nanoTime() + bound.toNanos();
    while (!condition.getAsBoolean()) {
      requireRunning();
      if (System.nanoTime() > endNanos) {
        throw new TrialFailure(
            "%s: not within %s s. The nodes report:%n%s"
                .formatted(
                    what,
                    bound.toSeconds(),
                    NODES.stream().map(it -> it + ": " + reportOf(it)).collect(joining("\n"))));
      }
      Waiting.pause(BETWEEN_LOOKS.toNanos());
    }
  }

  private void requireRunning() {
    running.forEach((node, process) -> {
      if (!process.isAlive()) {
        throw new TrialFailure(node + " has ended by itself");
      }
    });
  }

  /** Asserts that no acknowledged write has been lost or doubled so far. */
  void checkHistory() throws IOException {
    Findings findings = new Findings(notebooks.upTo(System.nanoTime()), List.of());
    findings.assertLinearizable(directory);
    assertThat(findings.entitiesWithTooManyVersions()).isEmpty();
    assertThat(findings.versionsWithTwoValues()).isEmpty();
  }

  @Override
  public void close() {
    running.values().forEach(process -> process.destroyForcibly().onExit().join());
    network.close();
  }
}
