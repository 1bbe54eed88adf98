package io.troupe.actors;

import static io.troupe.protocols.raft.RoleKind.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;

/** Nodes in one JVM, each an ActorSystem of its own, talking over Artery TCP on loopback. */
final class TestCluster implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  /** A pause ends no leadership and no transfer. The first leader comes by {@link #elect}. */
  static final String STEADY = "troupe.raft.election-timeout = 20s\n";

  /** A leader refuses what has waited for half of it, and the start of a group takes seconds. */
  private static final Config PATIENT =
      ConfigFactory.parseString("troupe.client.request-timeout = 20s");

  private final Path directory;
  private String extraConfig;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Set<String> voters = new TreeSet<>();
  private final Map<String, Node> nodes = new TreeMap<>();

  record Node(ActorTestKit kit, Group<String, String, String> group) {}

  TestCluster(Path directory, int size, String extraConfig) {
    this.directory = directory;
    this.extraConfig = extraConfig;
    addPlaces(size);
    ports.keySet().forEach(this::start);
  }

  /** Replaces the extra configuration, for nodes that are started from now on. */
  void reconfigure(String extraConfig) {
    this.extraConfig = extraConfig;
  }

  /** Names nodes that are to be started one by one. */
  void addPlaces(int size) {
    for (int i = 1; i <= size; i++) {
      ports.put("node-" + i, TestPorts.take());
      voters.add("node-" + i);
    }
  }

  /** Starts a node that is none of the group's first members. */
  void join(String node) {
    ports.put(node, TestPorts.take());
    start(node);
  }

  /** Starts a node that has no replica of the group. */
  Group<String, String, String> call(String node) {
    ports.put(node, TestPorts.take());
    ActorTestKit kit = ActorTestKit.create("test", config(placeOf(node), node, directory(node)));
    Group<String, String, String> group = Troupe.get(kit.system()).call(Ledger.GROUP);
    nodes.put(node, new Node(kit, group));
    return group;
  }

  Group<String, String, String> group(String node) {
    return Optional.ofNullable(nodes.get(node)).orElseThrow().group();
  }

  ActorSystem<?> system(String node) {
    return Optional.ofNullable(nodes.get(node)).orElseThrow().kit().system();
  }

  Path directory(String node) {
    return directory.resolve(node);
  }

  List<String> running() {
    return List.copyOf(nodes.keySet());
  }

  void start(String node) {
    start(node, Ledger.GROUP);
  }

  void start(String node, ReplicatedGroup<String, String, String> group) {
    start(node, node, directory(node), group);
  }

  /** Starts {@code node}'s place with another node-id and data directory. */
  void startAs(String node, String nodeId, Path dataDirectory) {
    start(node, nodeId, dataDirectory, Ledger.GROUP);
  }

  private void start(
      String node,
      String nodeId,
      Path dataDirectory,
      ReplicatedGroup<String, String, String> group) {
    ActorTestKit kit = ActorTestKit.create("test", config(placeOf(node), nodeId, dataDirectory));
    try {
      nodes.put(node, new Node(kit, Troupe.get(kit.system()).start(group)));
    } catch (RuntimeException refused) {
      kit.shutdownTestKit();
      throw refused;
    }
  }

  void stop(String node) {
    Optional.ofNullable(nodes.remove(node)).orElseThrow().kit().shutdownTestKit();
  }

  /** Waits until exactly one of the running nodes leads. */
  String awaitLeader() {
    List<String> leaders = new ArrayList<>();
    await(
        "a leader",
        () -> {
          leaders.clear();
          nodes.keySet().stream()
              .filter(node -> status(node).role() == LEADER)
              .forEach(leaders::add);
          return leaders.size() == 1;
        });
    return leaders.get(0);
  }

  /** Has a node of a new group stand at once, and returns the leader. */
  String elect(String node) {
    ((HostedGroup<?, ?, ?>) group(node)).offerLeadership(new NodeId(node));
    return awaitLeader();
  }

  GroupStatus status(String node) {
    return get(group(node).status());
  }

  /** One of the running nodes that is none of {@code others}. */
  String anyBut(String... others) {
    return nodes.keySet().stream()
        .filter(node -> !List.of(others).contains(node))
        .findFirst()
        .orElseThrow();
  }

  static void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("no " + what + " within " + PATIENCE);
      }
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
    }
  }

  String write(String node, String command) {
    Outcome<String> outcome = get(group(node).write(command));
    assertThat(outcome).isInstanceOf(Outcome.Committed.class);
    return ((Outcome.Committed<String>) outcome).reply();
  }

  void writeUntilCommitted(String node, String command) {
    await(
        "commit of " + command + " at " + node,
        () -> get(group(node).write(command)) instanceof Outcome.Committed);
  }

  /** Reads linearizably, and again if that has no outcome in time. */
  String read(String node, String query) {
    return awaitReply("reading at " + node, () -> group(node).read(query));
  }

  /** Reads the ledger without the repetitions of {@link #writeUntilCommitted}. */
  String readWithoutRepeats(String node) {
    return Stream.of(read(node, "all").split(",")).distinct().collect(Collectors.joining(","));
  }

  /** Waits until the replica of a node has this ledger. */
  void awaitState(String node, String state) {
    await(
        "catching up of " + node,
        () ->
            get(group(node).readLocal("all"))
                .match(committed -> committed.reply().equals(state), no -> false, no -> false));
  }

  /** Asks until the outcome is {@code Committed}. */
  static String awaitReply(String what, Supplier<CompletionStage<Outcome<String>>> ask) {
    return ((Outcome.Committed<String>) askUntil(what, ask, Outcome.Committed.class::isInstance))
        .reply();
  }

  /** Asks until the outcome is a wanted one, and returns that. */
  static Outcome<String> askUntil(
      String what,
      Supplier<CompletionStage<Outcome<String>>> ask,
      Predicate<Outcome<String>> isWanted) {
    List<Outcome<String>> last = new ArrayList<>();
    await(
        what,
        () -> {
          last.clear();
          last.add(get(ask.get()));
          return isWanted.test(last.get(0));
        });
    return last.get(0);
  }

  static <T> T get(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  void stopAll() {
    List.copyOf(nodes.keySet()).forEach(this::stop);
  }

  @Override
  public void close() {
    stopAll();
  }

  private int placeOf(String node) {
    return Optional.ofNullable(ports.get(node)).orElseThrow();
  }

  /** What a node needs that is to meet the others. */
  Config config(int port, String nodeId, Path dataDirectory) {
    String contacts =
        ports.values().stream()
            .map(known -> "\"pekko://test@127.0.0.1:" + known + "\"")
            .collect(Collectors.joining(","));
    return ConfigFactory.parseString(
            """
            pekko.actor.provider = remote
            pekko.actor.allow-java-serialization = off
            pekko.remote.artery { transport = tcp, canonical.hostname = "127.0.0.1", canonical.port = %d }
            pekko.remote.artery.advanced.shutdown-flush-timeout = 100ms
            pekko.coordinated-shutdown.exit-jvm = off
            troupe {
              node-id = "%s"
              data-dir = "%s"
              gateway.contact-points = [%s]
              groups.ledger.voters = [%s]
            }
            """
                .formatted(
                    port, nodeId, dataDirectory.toString(), contacts, String.join(",", voters)))
        .withFallback(ConfigFactory.parseString(extraConfig))
        .withFallback(PATIENT)
        .withFallback(ConfigFactory.load());
  }
}
