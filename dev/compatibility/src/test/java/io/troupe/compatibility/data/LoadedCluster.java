package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.persistence.Directories;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The JVMs of three {@link LoadedNode}s and of a front end, each on any build. */
final class LoadedCluster implements AutoCloseable {
  static final List<Integer> NODES = List.of(1, 2, 3);
  static final int FRONT_END = 4;
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /**
   * @param pauseMillis of each client, after each request
   * @param requests those that each node must answer between two steps
   */
  record Load(int pauseMillis, int requests) {
    static final Load LIGHT = new Load(300, 40);
    static final Load FULL = new Load(100, 200);
  }

  private final Path directory;
  private final Workload workload;
  private final Load load;
  private final List<Engine> engines;
  private final List<Integer> ports = FreePorts.take(3);
  private final Map<Integer, JvmProcess> running = new HashMap<>();
  private final List<JvmGroup> started = new ArrayList<>();

  /**
   * @param engines one for each node
   */
  LoadedCluster(Path directory, Workload workload, Load load, List<Engine> engines) {
    this.directory = directory;
    this.workload = workload;
    this.load = load;
    this.engines = engines;
  }

  void startAll(Build build, int level) {
    startEach(_ -> build, level);
  }

  void startEach(IntFunction<Build> builds, int level) {
    NODES.forEach(node -> start(node, builds.apply(node)));
    awaitRequests("all nodes are started");
    awaitLevel(level);
  }

  void restart(int node, Build build, String step) {
    stop(node);
    start(node, build);
    awaitRequests(step);
  }

  /** Takes the manual's steps. The release refuses the converted state, so the others fill it. */
  void rollBack(int node, Build released) throws IOException {
    stop(node);
    assertThat(startRefused(node, released)).contains("found state-format=4");
    Directories.deleteAll(directory.resolve("node-" + node + "/shards"));
    start(node, released);
    awaitRequests("node " + node + " is rolled back");
  }

  void stop(int node) {
    Optional.ofNullable(running.remove(node)).orElseThrow().stop(TIMEOUT);
  }

  JvmProcess start(int node, Build build) {
    List<String> arguments =
        new ArrayList<>(
            List.of("" + directory, "" + node, engines.get(node - 1).name(), workload.name()));
    ports.forEach(port -> arguments.add(port.toString()));
    List<String> options = new ArrayList<>(build.options());
    options.add("-Dtests.log=INFO");
    options.add("-Xmn32m"); // short collections
    options.add("-D" + LoadedNode.PAUSE_PROPERTY + "=" + load.pauseMillis());
    String name = "node-" + node;
    JvmSpec spec =
        JvmSpec.of(name, LoadedNode.class, directory.resolve(name + ".log"))
            .withArguments(arguments.toArray(String[]::new))
            .withOptions(options.toArray(String[]::new))
            .withClassPath(build.classPath());
    JvmGroup jvm = JvmGroup.of(List.of(spec));
    started.add(jvm);
    jvm.startAll();
    running.put(node, jvm.member(name));
    return jvm.member(name);
  }

  /** Starts a node that must refuse to run, and returns the end of its log. */
  String startRefused(int node, Build build) {
    JvmProcess refused = start(node, build);
    Waiting.until(
        "node " + node + " refuses to start",
        TIMEOUT,
        () -> Optional.of(refused).filter(jvm -> !jvm.isAlive()));
    running.remove(node);
    return refused.logTail();
  }

  void awaitRequests(String step) {
    Map<Integer, Integer> before =
        running.keySet().stream()
            .collect(Collectors.toMap(node -> node, node -> outcomesOf(node).size()));
    before.forEach((node, count) ->
        Waiting.until(
            step + ": requests through node " + node + ", see " + directory,
            TIMEOUT,
            () -> {
              running.values().forEach(JvmProcess::requireAlive);
              Waiting.pause(Duration.ofMillis(200).toNanos());
              return Optional.of(outcomesOf(node).size())
                  .filter(now -> now >= count + load.requests());
            }));
    System.out.printf(
        "%s on %s: %s; %d requests, %d failed%n",
        workload, engines, step, outcomes().size(), failures().size());
  }

  boolean isAt(int level) {
    return NODES.stream().allMatch(node -> Systems.levelOf(directory, node) == level);
  }

  void awaitLevel(int level) {
    Systems.await("all nodes are at level " + level, () -> isAt(level));
  }

  void assertNothingFailedOrIsLost() {
    assertNothingIsLost();
    assertThat(failures()).as("the logs in %s say whether a node stood still", directory).isEmpty();
  }

  /** Kills the nodes, and starts them in this JVM: what they answer then comes from their disks. */
  void assertNothingIsLost() {
    running.values().forEach(JvmProcess::kill);
    Engine engine = engines.getFirst();
    try (Systems nodes = new Systems(directory, engine, workload.settings(engine))) {
      workload.assertStored(nodes, this::acknowledgedIn);
    }
  }

  private List<String> acknowledgedIn(String notebook) {
    String prefix = LoadedNode.ACKNOWLEDGED + " " + notebook + " ";
    return outcomes().stream()
        .filter(outcome -> outcome.startsWith(prefix))
        .map(outcome -> outcome.substring(prefix.length()))
        .toList();
  }

  private List<String> failures() {
    return outcomes().stream().filter(outcome -> outcome.startsWith(LoadedNode.FAILED)).toList();
  }

  private List<String> outcomes() {
    return IntStream.rangeClosed(1, FRONT_END)
        .boxed()
        .flatMap(node -> outcomesOf(node).stream())
        .toList();
  }

  private List<String> outcomesOf(int node) {
    Path file = LoadedNode.outcomesOf(directory, node);
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    started.forEach(JvmGroup::close);
  }
}
