package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Scenario.Engine.JAVA;
import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.Compatibility;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three JVMs go from a release to this build under load. It needs a machine that is otherwise idle:
 * a node that stands still for a lease loses the messages that its entities have not answered.
 */
@NeedsBuiltReleases
@Isolated
class RollingUpgradeTest {
  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final int FRONT_END = 4;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /**
   * @param pauseMillis of each client, after each request
   * @param requests those that each node must answer between two steps
   */
  private record Load(int pauseMillis, int requests) {
    static final Load LIGHT = new Load(300, 40);
    static final Load FULL = new Load(100, 200);
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final List<Integer> ports = FreePorts.take(3);
  private final List<String> ofTls = new ArrayList<>();
  private final Map<Integer, JvmProcess> running = new HashMap<>();
  private final List<JvmGroup> started = new ArrayList<>();
  private List<Engine> engines;
  private boolean hasSends;
  private Load load = Load.FULL;

  /** A cold JVM on two busy cores may stand still for a second, which is no fault of an upgrade. */
  private boolean hasLongLease;

  @AfterEach
  void end_the_processes() {
    started.forEach(JvmGroup::close);
  }

  /** Returns each release with the engines of the three nodes. */
  static List<Arguments> upgrades() {
    List<Engine> usual = List.of(NATIVE, NATIVE, NATIVE);
    List<Engine> pureJava = List.of(JAVA, JAVA, JAVA);
    return List.of(
        Arguments.of(Release.LATEST, usual),
        Arguments.of(Release.LATEST, pureJava),
        Arguments.of(Release.SIXTH, usual),
        Arguments.of(Release.FIFTH, usual),
        Arguments.of(Release.FOURTH, pureJava),
        Arguments.of(Release.SECOND, usual));
  }

  /** Has the fewest starts that show a rollback, and the level held by an old node. */
  @Test
  void no_request_fails_in_an_upgrade_from_the_latest_release_with_a_rollback() throws Exception {
    engines = List.of(NATIVE, NATIVE, JAVA);
    load = Load.LIGHT;
    hasSends = true;
    hasLongLease = true;
    int level = Release.LATEST.level();
    Build released = Build.of(Release.LATEST);
    Build today = Build.todayWithoutArchive();
    startAll(released, level);

    restart(1, today, "node 1 is upgraded");
    restart(1, released, "node 1 is rolled back");
    upgradeAll(level, today);
    if (level < Compatibility.NEWEST) {
      assertLateRollbackIsRefused(released);
    }

    assertNothingFailedOrIsLost();
  }

  @ParameterizedTest
  @MethodSource("upgrades")
  @Tag("soak")
  void no_request_fails_and_the_way_back_is_open_until_the_level_rises(
      Release release, List<Engine> used) throws Exception {
    engines = used;
    hasSends = release.level() >= 3;
    hasLongLease = release.level() >= 5;
    Build released = Build.of(release);
    Build today = Build.today();
    Build held = today.withOptions("-Dtroupe.compatibility.max-level=" + release.level());
    startAll(released, release.level());

    NODES.forEach(node -> restart(node, held, "node " + node + " is upgraded and held"));
    assertThat(allAreAt(release.level())).as("held by max-level").isTrue();
    restart(3, released, "node 3 is rolled back");
    if (release.level() < Compatibility.NEWEST) {
      upgradeAll(release.level(), today);
      assertLateRollbackIsRefused(released);
      start(1, today);
      awaitRequests("a late rollback is refused");
    }

    assertNothingFailedOrIsLost();
  }

  /** The upgraded nodes also change to Troupe's provider of TLS. */
  @Test
  @Tag("soak")
  void no_request_fails_with_a_front_end_and_tls() throws Exception {
    engines = List.of(NATIVE, NATIVE, NATIVE, NATIVE);
    hasLongLease = true;
    useTls();
    Build released = Build.of(Release.LATEST);
    Build today =
        Build.today()
            .withOptions(
                "-Dpekko.remote.artery.ssl.ssl-engine-provider=io.troupe.actors.spi.ReloadingSSLEngineProvider");
    NODES.forEach(node -> start(node, released));
    awaitRequests("all nodes run the release");
    start(FRONT_END, today);
    awaitRequests("a new front end calls the release");
    restart(1, today, "node 1 is upgraded");
    restart(FRONT_END, released, "the front end is rolled back");
    restart(2, today, "node 2 is upgraded");
    restart(3, today, "node 3 is upgraded");
    assertThat(allAreAt(Release.LATEST.level())).as("held by the front end").isTrue();
    restart(FRONT_END, today, "the front end is upgraded");
    Systems.await("all nodes are at the newest level", () -> allAreAt(Compatibility.NEWEST));
    restart(2, today, "node 2 is restarted at the newest level");

    assertNothingFailedOrIsLost();
    for (int node = 1; node <= FRONT_END; node++) {
      assertThat(Files.readAllLines(directory.resolve("node-" + node + ".log")))
          .noneMatch(
              line -> line.matches(".*(turned away|TLS handshake with|no direct connection).*"));
    }
  }

  private void useTls() throws Exception {
    Path keys = directory.resolve("node.p12");
    List<String> keytool =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-keystore",
                keys.toString()));
    keytool.addAll(
        List.of("-genkeypair -keyalg EC -dname CN=node -storepass changeme".split(" ", -1)));
    Processes.run(directory.resolve("keytool.log"), keytool);
    ofTls.add("-Dpekko.remote.artery.transport=tls-tcp");
    ofTls.add("-Dpekko.remote.artery.ssl.config-ssl-engine.key-store=" + keys);
    ofTls.add("-Dpekko.remote.artery.ssl.config-ssl-engine.trust-store=" + keys);
  }

  @Test
  @Tag("soak")
  void nodes_of_the_latest_release_give_and_take_copies_of_shards() throws Exception {
    engines = List.of(NATIVE, NATIVE, NATIVE);
    hasLongLease = true;
    Build released = Build.of(Release.LATEST);
    Build today = Build.todayWithoutArchive();
    startAll(released, Release.LATEST.level());

    returnWithCopy(1, today, "node 1 runs this build, and the others the release");
    restart(2, today, "node 2 runs this build");
    returnWithCopy(3, released, "node 3 runs the release, and the others this build");
    stop(1);
    awaitRequests("node 3 is needed for each majority");

    running.values().forEach(JvmProcess::kill);
    assertAllIsStored();
  }

  private void returnWithCopy(int node, Build build, String step) throws IOException {
    stop(node);
    // The others compact their logs only once their states are durable.
    for (int round = 0; round < 12; round++) {
      awaitRequests("node " + node + " is away");
    }
    try (WatchService watch = directory.getFileSystem().newWatchService();
        Stream<Path> groups = Files.list(directory.resolve("node-" + node + "/snapshots"))) {
      for (Path group :
          groups.filter(it -> it.getFileName().toString().startsWith("shard")).toList()) {
        group.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      }
      start(node, build);
      Waiting.until(
          step + ": a copy arrives",
          TIMEOUT,
          () ->
              Stream.ofNullable(watch.poll())
                  .flatMap(key -> Stream.of(key.pollEvents()).peek(all -> key.reset()))
                  .flatMap(List::stream)
                  .filter(event -> String.valueOf(event.context()).endsWith(".snapshot"))
                  .findAny());
    }
    awaitRequests(step);
  }

  private void startAll(Build released, int level) {
    NODES.forEach(node -> start(node, released));
    awaitRequests("all nodes run the release");
    Systems.await("all nodes are at the release's level", () -> allAreAt(level));
  }

  /** Node 3 must run the release, whose level is given. */
  private void upgradeAll(int level, Build today) {
    restart(1, today, "node 1 runs this build, and is not held");
    restart(2, today, "node 2 runs this build, and is not held");
    assertThat(allAreAt(level)).as("held by the node that runs the release").isTrue();

    restart(3, today, "node 3 runs this build, and is not held");
    Systems.await("all nodes are at the newest level", () -> allAreAt(Compatibility.NEWEST));
    awaitRequests("the level is the newest");
  }

  private void assertNothingFailedOrIsLost() {
    running.values().forEach(JvmProcess::kill);
    assertAllIsStored();
    assertThat(failures()).as("the logs in %s say whether a node stood still", directory).isEmpty();
  }

  /** Leaves node 1 stopped. */
  private void assertLateRollbackIsRefused(Build released) {
    stop(1);
    JvmProcess tooLate = start(1, released);
    Waiting.until(
        "the release refuses to start",
        TIMEOUT,
        () -> Optional.of(tooLate).filter(jvm -> !jvm.isAlive()));
    assertThat(tooLate.logTail())
        .containsPattern("field format: expected 1.*, found " + Compatibility.NEWEST);
    running.remove(1);
  }

  private void restart(int node, Build build, String step) {
    stop(node);
    start(node, build);
    awaitRequests(step);
  }

  private void stop(int node) {
    Optional.ofNullable(running.remove(node)).orElseThrow().stop(TIMEOUT);
  }

  private JvmProcess start(int node, Build build) {
    List<String> arguments =
        new ArrayList<>(List.of("" + directory, "" + node, engines.get(node - 1).name()));
    ports.forEach(port -> arguments.add(port.toString()));
    List<String> options = new ArrayList<>(build.options());
    options.add("-Dtests.log=INFO");
    options.addAll(ofTls);
    options.add("-Xmn32m"); // short collections
    if (hasLongLease) {
      options.add("-Dtroupe.gateway.lease=2s");
    }
    options.add("-D" + Courier.PROPERTY + "=" + hasSends);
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

  private void awaitRequests(String step) {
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
        "%s: %s; %d requests, %d failed%n", engines, step, outcomes().size(), failures().size());
  }

  private List<String> failures() {
    return outcomes().stream().filter(outcome -> outcome.startsWith(LoadedNode.FAILED)).toList();
  }

  /** Starts the killed nodes in this JVM, so that what they answer comes from their disks. */
  private void assertAllIsStored() {
    Engine engine = engines.get(0);
    try (Systems nodes = new Systems(directory, engine, Entities.settings(engine))) {
      NODES.forEach(node -> Entities.init(nodes.start(node), name -> {}));
      if (hasSends) {
        NODES.forEach(node -> Courier.init(nodes.system(node)));
      }
      for (String notebook : Notebooks.NAMES) {
        String prefix = LoadedNode.ACKNOWLEDGED + " " + notebook + " ";
        List<String> acknowledged =
            outcomes().stream()
                .filter(outcome -> outcome.startsWith(prefix))
                .map(outcome -> outcome.substring(prefix.length()))
                .toList();

        assertThat(Systems.get(Entities.ask(nodes.system(1), notebook, "")).lines())
            .as("the lines of %s", notebook)
            .doesNotHaveDuplicates()
            .containsAll(acknowledged);
      }
      if (hasSends) {
        Courier.assertAllArrives(nodes.system(1));
      }
    }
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

  private boolean allAreAt(int level) {
    return NODES.stream().allMatch(node -> Systems.levelOf(directory, node) == level);
  }
}
