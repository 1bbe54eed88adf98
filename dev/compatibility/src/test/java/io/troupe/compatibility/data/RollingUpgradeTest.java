package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.LoadedCluster.FRONT_END;
import static io.troupe.compatibility.data.LoadedCluster.NODES;
import static io.troupe.compatibility.data.Scenario.Engine.JAVA;
import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static io.troupe.compatibility.data.Workload.ENTITIES;
import static io.troupe.compatibility.data.Workload.GROUPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.Compatibility;
import io.troupe.compatibility.data.LoadedCluster.Load;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three JVMs go from a release to this build under load. It needs a machine that is otherwise idle:
 * a node that stands still for a lease loses the messages that its entities have not answered.
 */
@NeedsBuiltReleases
@Isolated
class RollingUpgradeTest {
  private static final int RELEASED = Release.LATEST.level();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private LoadedCluster cluster;

  private void prepare(Workload workload, Load load, Engine... engines) {
    cluster = new LoadedCluster(directory, workload, load, List.of(engines));
  }

  @AfterEach
  void end_the_processes() {
    cluster.close();
  }

  /**
   * Has the fewest starts that show a missing step, a rollback, and the level held by an old node.
   */
  @Test
  void no_request_to_an_entity_fails_in_an_upgrade_with_a_rollback() throws Exception {
    prepare(ENTITIES, Load.LIGHT, NATIVE, NATIVE, JAVA);
    // The data directories are not below this one, so the nodes are servers.
    String ofServer = "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp"));
    Build released = Build.of(Release.LATEST).withOptions(ofServer);
    Build withoutSteps = Build.todayWithoutArchive().withOptions(ofServer);
    Build today = withoutSteps.withOptions("-Dtroupe.private-network=on");
    cluster.startEach(node -> node == 2 ? released.withOptions(on("rocksdb")) : released, RELEASED);

    cluster.stop(1);
    Map<Path, Integer> files = filesOfFirstNode();
    assertThat(cluster.startRefused(1, withoutSteps)).contains("troupe.private-network = on");
    assertThat(filesOfFirstNode()).isEqualTo(files);
    cluster.start(1, today);
    cluster.awaitRequests("node 1 is upgraded");
    cluster.rollBack(1, released);
    upgradeAll(today);
    assertLateRollbackIsRefused(released);

    cluster.assertNothingFailedOrIsLost();
  }

  /** In the latest release, nodes without a store stay at level 1. */
  @Test
  void no_request_to_a_group_or_a_register_fails_in_an_upgrade_with_a_rollback() throws Exception {
    prepare(GROUPS, Load.LIGHT, NATIVE, NATIVE, JAVA);
    Build released = Build.of(Release.LATEST);
    Build today = Build.todayWithoutArchive();
    cluster.startAll(released, 1);

    cluster.restart(1, today, "node 1 is upgraded");
    cluster.awaitLevel(Compatibility.OLDEST);
    cluster.restart(1, released, "node 1 is rolled back");
    NODES.forEach(node -> cluster.restart(node, today, "node " + node + " is upgraded"));

    cluster.assertNothingFailedOrIsLost();
  }

  /** Nodes of the latest release that are held at level 6 greet as those of the release before. */
  @Test
  void a_node_does_not_start_beside_older_nodes_and_can_return_to_them() throws Exception {
    prepare(GROUPS, Load.LIGHT, NATIVE, NATIVE, NATIVE);
    refuseAndReturn(Build.of(Release.LATEST).withOptions(heldAt(Compatibility.OLDEST - 1)), 1);
  }

  static List<Release> olderReleases() {
    return List.of(Release.SEVENTH, Release.FOURTH);
  }

  @ParameterizedTest
  @MethodSource("olderReleases")
  @Tag("soak")
  void the_nodes_of_an_older_store_are_upgraded_with_a_stop(Release release) throws Exception {
    prepare(ENTITIES, Load.LIGHT, NATIVE, NATIVE, NATIVE);
    refuseAndReturn(Build.of(release), release.level());
  }

  private void refuseAndReturn(Build older, int level) throws Exception {
    Build today = Build.todayWithoutArchive();
    cluster.startAll(older, level);
    cluster.stop(1);
    Map<Path, Integer> files = filesOfFirstNode();

    assertThat(cluster.startRefused(1, today))
        .contains("runs a release before fa471d0fd", "Either stop all nodes", "Or first upgrade");
    assertThat(filesOfFirstNode()).isEqualTo(files);
    assertThat(cluster.isAt(level)).isTrue();
    cluster.start(1, older);
    cluster.awaitRequests("node 1 is back on its release");

    cluster.assertNothingFailedOrIsLost();
  }

  /** Returns the hash of each file but the lock, which names a process. */
  private Map<Path, Integer> filesOfFirstNode() throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    Path node = directory.resolve("node-1");
    try (Stream<Path> files = Files.walk(node)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    hashes.remove(node.resolve("lock"));
    return hashes;
  }

  @ParameterizedTest
  @CsvSource({"NATIVE, leveldb", "JAVA, leveldb", "NATIVE, rocksdb"})
  @Tag("soak")
  void no_request_fails_and_the_way_back_is_open_until_the_level_rises(
      Engine engine, String ofState) throws Exception {
    prepare(ENTITIES, Load.FULL, engine, engine, engine);
    Build released = Build.of(Release.LATEST).withOptions(on(ofState));
    Build today = Build.today();
    Build held = today.withOptions(heldAt(RELEASED));
    cluster.startAll(released, RELEASED);

    NODES.forEach(node -> cluster.restart(node, held, "node " + node + " is upgraded and held"));
    assertThat(cluster.isAt(RELEASED)).as("held by max-level").isTrue();
    cluster.rollBack(3, released);
    upgradeAll(today);
    assertLateRollbackIsRefused(released);
    cluster.start(1, today);
    cluster.awaitRequests("a late rollback is refused");

    cluster.assertNothingFailedOrIsLost();
  }

  /** Returns the option by which the release chooses the engine of its state. */
  private static String on(String engine) {
    return "-Dtroupe.sharding.state.engine=" + engine;
  }

  private static String heldAt(int level) {
    return "-Dtroupe.compatibility.max-level=" + level;
  }

  /** The upgraded nodes also change to Troupe's provider of TLS. */
  @Test
  @Tag("soak")
  void no_request_fails_with_a_front_end_and_tls() throws Exception {
    prepare(ENTITIES, Load.FULL, NATIVE, NATIVE, NATIVE, NATIVE);
    String[] tls = optionsOfTls();
    Build released = Build.of(Release.LATEST).withOptions(tls);
    Build today =
        Build.today()
            .withOptions(tls)
            .withOptions(
                "-Dpekko.remote.artery.ssl.ssl-engine-provider=io.troupe.actors.spi.ReloadingSSLEngineProvider");
    cluster.startAll(released, RELEASED);
    cluster.start(FRONT_END, today);
    cluster.awaitRequests("a new front end calls the release");
    cluster.restart(1, today, "node 1 is upgraded");
    cluster.restart(FRONT_END, released, "the front end is rolled back");
    cluster.restart(2, today, "node 2 is upgraded");
    cluster.restart(3, today, "node 3 is upgraded");
    assertThat(cluster.isAt(RELEASED)).as("held by the front end").isTrue();
    cluster.restart(FRONT_END, today, "the front end is upgraded");
    cluster.awaitLevel(Compatibility.NEWEST);
    cluster.restart(2, today, "node 2 is restarted at the newest level");

    cluster.assertNothingFailedOrIsLost();
    for (int node = 1; node <= FRONT_END; node++) {
      assertThat(Files.readAllLines(directory.resolve("node-" + node + ".log")))
          .noneMatch(
              line -> line.matches(".*(turned away|TLS handshake with|no direct connection).*"));
    }
  }

  private String[] optionsOfTls() throws Exception {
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
    return new String[] {
      "-Dpekko.remote.artery.transport=tls-tcp",
      "-Dpekko.remote.artery.ssl.config-ssl-engine.key-store=" + keys,
      "-Dpekko.remote.artery.ssl.config-ssl-engine.trust-store=" + keys
    };
  }

  @Test
  @Tag("soak")
  void nodes_of_the_latest_release_give_and_take_copies_of_shards() throws Exception {
    prepare(ENTITIES, Load.FULL, NATIVE, NATIVE, NATIVE);
    Build released = Build.of(Release.LATEST);
    Build today = Build.todayWithoutArchive();
    cluster.startAll(released, RELEASED);

    returnWithCopy(1, today, "node 1 runs this build, and the others the release");
    cluster.restart(2, today, "node 2 runs this build");
    returnWithCopy(3, released, "node 3 runs the release, and the others this build");
    cluster.stop(1);
    cluster.awaitRequests("node 3 is needed for each majority");

    cluster.assertNothingIsLost();
  }

  private void returnWithCopy(int node, Build build, String step) throws IOException {
    cluster.stop(node);
    // The others compact their logs only once their states are durable.
    for (int round = 0; round < 12; round++) {
      cluster.awaitRequests("node " + node + " is away");
    }
    try (WatchService watch = directory.getFileSystem().newWatchService();
        Stream<Path> groups = Files.list(directory.resolve("node-" + node + "/snapshots"))) {
      for (Path group :
          groups.filter(it -> it.getFileName().toString().startsWith("shard")).toList()) {
        group.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      }
      cluster.start(node, build);
      Waiting.until(
          step + ": a copy arrives",
          LoadedCluster.TIMEOUT,
          () ->
              Stream.ofNullable(watch.poll())
                  .flatMap(key -> Stream.of(key.pollEvents()).peek(all -> key.reset()))
                  .flatMap(List::stream)
                  .filter(event -> String.valueOf(event.context()).endsWith(".snapshot"))
                  .findAny());
    }
    cluster.awaitRequests(step);
  }

  /** Node 3 must run the release. */
  private void upgradeAll(Build today) {
    cluster.restart(1, today, "node 1 runs this build, and is not held");
    cluster.restart(2, today, "node 2 runs this build, and is not held");
    assertThat(cluster.isAt(RELEASED)).as("held by the node that runs the release").isTrue();

    cluster.restart(3, today, "node 3 runs this build, and is not held");
    cluster.awaitLevel(Compatibility.NEWEST);
    cluster.awaitRequests("the level is the newest");
  }

  /** Leaves node 1 stopped. */
  private void assertLateRollbackIsRefused(Build released) {
    cluster.stop(1);
    assertThat(cluster.startRefused(1, released))
        .containsPattern("field format: expected 1.*, found " + Compatibility.NEWEST);
  }
}
