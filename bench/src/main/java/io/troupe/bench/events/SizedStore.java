package io.troupe.bench.events;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ProcessUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.persistence.Directories;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The nodes of {@link SizeBenchmark}, each in a JVM, on a store that outlives them. Runs work on
 * the store itself, as a copy would take as much disk again.
 */
final class SizedStore implements AutoCloseable {
  private static final int SHARDS = 31;
  private static final int MAX_NODES = 3;
  private static final int ENTITIES_PER_STEP = 25_000;

  /** The kinds of keys that are equal on all replicas: events, and the records of their ids. */
  private static final String COMPARED_KINDS = "ens";

  private static final List<String> FLAGS =
      List.of(
          "-Xmx512m",
          "-XX:+UseG1GC",
          "-XX:-UseDynamicNumberOfCompilerThreads",
          "--add-opens=java.base/java.nio=ALL-UNNAMED");

  private static final String SETTINGS =
      """
      pekko.cluster.min-nr-of-members = 1
      pekko.cluster.sharding.passivation {
        strategy = few
        few { active-entity-limit = 5000, replacement.policy = least-recently-used }
      }
      troupe.sharding { replace-lost-disk-after = off, backup.max-rate = 0 }
      """;

  /** Makes the names of the JVMs unique, and so those of their directories and logs. */
  private static final AtomicInteger LIVES = new AtomicInteger();

  private final ClusterSpec spec;
  private final String engine;
  private final int entities;
  private final ForkedJvm.Options forks;
  private final Map<Integer, ForkedJvm> running = new TreeMap<>();

  /** Unless the store is restored, the first node founds it alone, and the others join it. */
  private String founding = "founding-nodes = [%s], replicas = 1".formatted(idOf(0));

  SizedStore(Path directory, int nodes, String engine, int entities, ForkedJvm.Options forks)
      throws IOException {
    Path ports = Files.createDirectories(directory).resolve("ports");
    if (Files.notExists(ports)) { // the nodes remember each other's
      Files.write(ports, FreePorts.take(MAX_NODES).stream().map(String::valueOf).toList());
    }
    this.spec =
        new ClusterSpec(
            directory,
            Files.readAllLines(ports).stream().limit(nodes).map(Integer::valueOf).toList());
    this.engine = engine;
    this.entities = entities;
    this.forks = forks;
  }

  /** Returns how many old entities have events of this size. */
  static int entitiesOf(double gigabytes) {
    return (int) (gigabytes * 1e9 / SizeMain.EVENT_BYTES / SizeMain.EVENTS_EACH);
  }

  int nodes() {
    return spec.ports().size();
  }

  Path directoryOf(int node) {
    return spec.directoryOf(node);
  }

  static String idOf(int node) {
    return "node-" + node;
  }

  double stateGigabytes(int node) {
    return FillMain.gigabytesIn(directoryOf(node).resolve("shards").toFile());
  }

  /** Returns how many old entities are stored. A fill that was interrupted goes on from there. */
  int filled() throws IOException {
    Path file = spec.directory().resolve("filled");
    return Files.exists(file) ? Integer.parseInt(Files.readString(file)) : 0;
  }

  /** Stores the old entities that are missing, and waits until the nodes are at rest. */
  void fill() throws IOException, RunFailed {
    for (int from = filled(); from < entities; from += ENTITIES_PER_STEP) {
      int to = Math.min(entities, from + ENTITIES_PER_STEP);
      if (ask(0, SizeMain.Step.FILL, from, to).get(Figure.TROUBLED) > 0) {
        throw new RunFailed("a write of the fill has failed: run the command again to go on");
      }
      Files.writeString(spec.directory().resolve("filled"), String.valueOf(to));
      System.err.printf("%,d of %,d entities are stored%n", to, entities);
    }
    settle();
  }

  /** Starts all nodes, and waits until each has all shards. */
  void startAll() throws IOException, RunFailed {
    for (int node = 0; node < nodes(); node++) {
      start(node);
    }
    askAll(SizeMain.Step.STARTED);
    if (nodes() > 1) {
      ask(0, SizeMain.Step.GROW, nodes());
    }
    askAll(SizeMain.Step.WHOLE);
  }

  /** Starts the last node on an empty disk. The cost counts from when that node has started. */
  JobCost refillLastNode() throws IOException, RunFailed {
    int node = nodes() - 1;
    stop(node);
    Directories.deleteAll(directoryOf(node));
    start(node);
    ask(node, SizeMain.Step.STARTED);
    ProcessUse before = use();
    long began = System.nanoTime();
    ask(0, SizeMain.Step.REPLACE, idOf(node));
    askAll(SizeMain.Step.WHOLE);
    double took = (System.nanoTime() - began) / 1e9;
    settle();
    return new JobCost(took, use().minus(before));
  }

  /** Starts all nodes as the founders of a store that waits for a restore. */
  void startForRestore() throws IOException {
    List<String> all = IntStream.range(0, nodes()).mapToObj(SizedStore::idOf).toList();
    founding = "founding-nodes = %s, replicas = %d, bootstrap = command".formatted(all, nodes());
    for (int node = 0; node < nodes(); node++) {
      start(node);
    }
  }

  void start(int node) throws IOException {
    String settings =
        Application.settings(
                new Deployment(Store.TROUPE, nodes(), 0, SHARDS), spec, Optional.empty())
            + ForkedNodes.SETTINGS
            + SETTINGS
            + """
            troupe { node-id = %s, data-dir = "%s" }
            troupe.sharding { %s, state.engine = %s }
            """
                .formatted(idOf(node), directoryOf(node), founding, engine);
    running.put(
        node,
        new ForkedJvm(
            forks,
            idOf(node) + "-of-" + nodes() + "-" + LIVES.incrementAndGet(),
            FLAGS,
            ForkedJvm.CLASS_PATH,
            SizeMain.class,
            Stream.of(node, spec.ports().get(node), entities, settings)
                .map(String::valueOf)
                .toList()));
  }

  /** Stops a node in order. */
  void stop(int node) throws IOException {
    Objects.requireNonNull(running.remove(node)).close();
  }

  MeasuredRun ask(int node, SizeMain.Step step, Object... words) throws RunFailed, IOException {
    return Objects.requireNonNull(running.get(node))
        .ask(step + Stream.of(words).map(word -> " " + word).collect(Collectors.joining()));
  }

  void askAll(SizeMain.Step step) throws RunFailed, IOException {
    for (int node : running.keySet()) {
      ask(node, step);
    }
  }

  /** Waits for the work that was put off. An engine flushes some seconds after the last write. */
  void settle() throws IOException, RunFailed {
    Waiting.pause(Duration.ofSeconds(8).toNanos());
    askAll(SizeMain.Step.MERGED);
  }

  ProcessUse useOf(int node) throws IOException {
    return ProcessUse.of(Objects.requireNonNull(running.get(node)).pid());
  }

  /** Returns the use of all nodes that run. */
  ProcessUse use() throws IOException {
    ProcessUse all = ProcessUse.NONE;
    for (int node : running.keySet()) {
      all = all.plus(useOf(node));
    }
    return all;
  }

  /** Returns a checksum of each shard of a stopped node. */
  List<Long> checksums(int node) throws IOException {
    List<Long> sums = new ArrayList<>();
    StateOptions options = new StateOptions(engine, true, 32 << 20, 128 << 20);
    try (StateDatabase state = StateDatabase.open(directoryOf(node).resolve("shards"), options)) {
      for (int shard = 0; shard < SHARDS; shard++) {
        CRC32C sum = new CRC32C();
        for (byte kind : COMPARED_KINDS.getBytes(StandardCharsets.US_ASCII)) {
          byte[] prefix = ByteBuffer.allocate(Integer.BYTES + 1).putInt(shard).put(kind).array();
          state.scan(
              prefix,
              prefix,
              (key, value) -> {
                sum.update(key);
                sum.update(value);
                return true;
              });
        }
        sums.add(sum.getValue());
      }
    }
    return sums;
  }

  /** Stops all nodes at once, so that none waits for its shards to be safe without it. */
  @Override
  public void close() throws IOException {
    running.values().forEach(ForkedJvm::kill);
    for (int node : List.copyOf(running.keySet())) {
      stop(node);
    }
  }
}
