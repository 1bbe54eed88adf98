package io.troupe.actors;

import static io.troupe.protocols.raft.RoleKind.LEADER;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** A {@link TestCluster} without Pekko Cluster, whose founding nodes are the voters of a ledger. */
final class LedgerCluster implements AutoCloseable {

  /** A pause ends no leadership and no transfer. The first leader comes by {@link #elect}. */
  static final String STEADY = "troupe.raft.election-timeout = 20s\n";

  /** A leader refuses what has waited for half of the timeout, and a start may take seconds. */
  private static final String SETTINGS =
      """
      pekko.actor.provider = remote
      troupe.client.request-timeout = 20s
      troupe.groups.ledger.voters = %s
      """;

  private final TestCluster cluster;
  private final Map<String, Group<String, String, String>> groups = new ConcurrentHashMap<>();

  private LedgerCluster(TestCluster cluster) {
    this.cluster = cluster;
  }

  static LedgerCluster start(Path directory, int size, String settings) {
    LedgerCluster ledger = new LedgerCluster(describe(directory, size, settings).start());
    ledger.cluster.nodes().forEach(node -> ledger.startGroup(node, Ledger.GROUP));
    return ledger;
  }

  /** Returns a cluster in which no node runs yet. */
  static LedgerCluster build(Path directory, int size, String settings) {
    return new LedgerCluster(describe(directory, size, settings).build());
  }

  private static TestCluster.Builder describe(Path directory, int size, String settings) {
    List<String> voters = IntStream.rangeClosed(1, size).mapToObj(n -> "node-" + n).toList();
    return TestCluster.in(directory)
        .size(size)
        .settings(SETTINGS.formatted(voters))
        .settings(settings);
  }

  void start(String node) {
    start(node, "");
  }

  void start(String node, String settings) {
    cluster.start(node, settings);
    startGroup(node, Ledger.GROUP);
  }

  void start(String node, ReplicatedGroup<String, String, String> group) {
    cluster.start(node);
    startGroup(node, group);
  }

  private void startGroup(String node, ReplicatedGroup<String, String, String> group) {
    try {
      groups.put(node, Troupe.get(system(node)).start(group));
    } catch (RuntimeException refused) {
      kill(node);
      throw refused;
    }
  }

  /** Starts a node that has no replica of the group. */
  Group<String, String, String> call(String node, String settings) {
    groups.put(node, Troupe.get(cluster.start(node, settings)).call(Ledger.GROUP));
    return group(node);
  }

  /** Starts a node that calls the group, and has no {@code troupe.node-id}. */
  Group<String, String, String> callAsGuest(String node, Path directory) {
    startGuest(node, new NodeId(node), directory);
    return Troupe.get(system(node)).call(Ledger.GROUP);
  }

  void startGuest(String node, NodeId id, Path directory) {
    // A guest comes back at any port.
    String guest = "troupe.node-id = \"\", pekko.remote.artery.canonical.port = 0";
    ReplicaHost.get(cluster.start(node, guest)).runAsGuest(id, directory);
  }

  void stop(String node) {
    cluster.stop(node);
  }

  void kill(String node) {
    cluster.kill(node);
  }

  Group<String, String, String> group(String node) {
    return Optional.ofNullable(groups.get(node)).orElseThrow();
  }

  ActorSystem<?> system(String node) {
    return cluster.system(node);
  }

  Path directory(String node) {
    return cluster.directory(node);
  }

  /** Returns the running nodes, except guests. */
  List<String> running() {
    return cluster.running().stream().filter(groups::containsKey).toList();
  }

  /** Returns the running guests. */
  List<String> guests() {
    return cluster.running().stream().filter(node -> !groups.containsKey(node)).toList();
  }

  /** Waits until exactly one of the running nodes leads. */
  String awaitLeader() {
    return until("one leader", this::leaders, leaders -> leaders.size() == 1).get(0);
  }

  private List<String> leaders() {
    return running().stream().filter(node -> status(node).role() == LEADER).toList();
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
    return running().stream()
        .filter(node -> !List.of(others).contains(node))
        .findFirst()
        .orElseThrow();
  }

  String write(String node, String command) {
    Outcome<String> outcome = get(group(node).write(command));
    assertThat(outcome).isInstanceOf(Outcome.Committed.class);
    return ((Outcome.Committed<String>) outcome).reply();
  }

  void writeUntilCommitted(String node, String command) {
    until(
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
    until(
        "catching up of " + node,
        () ->
            get(group(node).readLocal("all"))
                .match(committed -> committed.reply().equals(state), no -> false, no -> false));
  }

  /** Asks until the outcome is {@code Committed}. */
  static String awaitReply(String what, Supplier<CompletionStage<Outcome<String>>> ask) {
    return ((Outcome.Committed<String>)
            until(what, () -> get(ask.get()), Outcome.Committed.class::isInstance))
        .reply();
  }

  void stopAll() {
    cluster.stopAll();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
