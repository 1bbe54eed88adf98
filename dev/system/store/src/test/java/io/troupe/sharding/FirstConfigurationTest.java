package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.UnhandledMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Clusters with seed nodes, the downing provider, the plugins, a directory, and Pekko's defaults
 * for the rest.
 */
@Isolated("a pause of the JVM is rightly warned of")
@Tag("full")
class FirstConfigurationTest {
  /** A node that has waited about so long rightly says that the cluster is not bootstrapped yet. */
  private static final Duration SLOW_START = Duration.ofSeconds(8);

  /** Undoes what the test kit changes in Pekko's settings. */
  private static final Config DEFAULTS_OF_PEKKO =
      ConfigFactory.defaultReference()
          .withOnlyPath("pekko.cluster")
          .withoutPath("pekko.cluster.seed-nodes")
          .withFallback(
              ConfigFactory.defaultReference().withOnlyPath("pekko.remote.artery.advanced"));

  private static final String SETTINGS =
      """
      pekko.cluster { jmx.enabled = off, gossip-interval = 100ms, leader-actions-interval = 100ms }
      pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
      troupe.gateway.contact-points = []
      """;

  private final Queue<String> deadLetters = new ConcurrentLinkedQueue<>();

  @TempDir Path directory;

  @Test
  void one_node_starts_and_stops_without_a_warning_or_a_dead_letter() {
    assertQuiet("quiet1", 1, "troupe.sharding.replicas = 1");
  }

  @Test
  void three_nodes_start_and_stop_without_a_warning_or_a_dead_letter() {
    assertQuiet("quiet3", 3, "");
  }

  private void assertQuiet(String name, int size, String settings) {
    try (LoggedWarnings warnings = new LoggedWarnings(name);
        Rig cluster = build(name, size, settings)) {
      long begunNanos = System.nanoTime();
      cluster.nodes().forEach(cluster::startUnready);
      cluster.systems().forEach(Accounts::init);

      assertThat(deposit(cluster.system("node-1"))).containsOnly(1L);
      boolean wasSlow = System.nanoTime() - begunNanos > SLOW_START.toNanos();
      cluster.stop("node-1");
      cluster.stopAll(); // a last node without a majority would rightly warn

      // Nodes that all stop rightly say that the store stops with them.
      assertThat(warnings.lines())
          .allMatch(line ->
              line.contains("stops although")
                  || (wasSlow && line.contains("not bootstrapped yet")));
      assertThat(deadLetters).isEmpty();
    }
  }

  @Test
  @Tag("soak")
  void a_third_node_that_is_no_seed_node_gets_replicas_so_that_the_first_may_leave() {
    try (Rig cluster = build("twoSeeds", 2, "troupe.sharding.shards = 31")) {
      List.of("node-1", "node-2", "node-3").forEach(cluster::startUnready);
      cluster.systems().forEach(Accounts::init);
      assertThat(deposit(cluster.system("node-1"))).containsOnly(1L);

      cluster.stop("node-1");

      assertThat(deposit(cluster.system("node-3"))).hasSize(20).containsOnly(2L);
    }
  }

  @Test
  @Tag("soak")
  void a_second_node_beside_a_single_seed_node_keeps_nothing_and_so_may_leave() {
    try (Rig cluster = build("oneSeed", 1, "")) {
      List.of("node-1", "node-2").forEach(node -> Accounts.init(cluster.startUnready(node)));
      assertThat(deposit(cluster.system("node-2"))).containsOnly(1L);

      cluster.stop("node-2");

      assertThat(deposit(cluster.system("node-1"))).containsOnly(2L);
      int port = cluster.address("node-2").getPort().orElseThrow();
      assertThat(cluster.directory("node-2").resolve("127.0.0.1-" + port)).doesNotExist();
    }
  }

  @Test
  void fewer_nodes_than_replicas_are_warned_of() {
    try (LoggedWarnings warnings = new LoggedWarnings("tooFew");
        Rig cluster = build("tooFew", 1, "")) {
      Accounts.init(cluster.startUnready("node-1"));
      deposit(cluster.system("node-1"));

      assertThat(warnings.lines())
          .singleElement()
          .asString()
          .contains("troupe.sharding.replicas = 3", "only 1");
    }
  }

  @Test
  void a_node_that_has_lost_its_node_id_and_has_no_downing_provider_is_told_so() {
    try (LoggedWarnings warnings = new LoggedWarnings("unnamed");
        Rig cluster = build("unnamed", 1, "")) {
      String settings =
          """
          troupe { node-id = ${?UNSET_NODE_ID}, sharding.founding-nodes = "node-1,node-2,node-3" }
          pekko.cluster.downing-provider-class = ""
          """;

      Accounts.init(cluster.startUnready("node-1", settings));

      assertThat(String.join("\n", warnings.lines()))
          .contains(
              "troupe.node-id is not set, so this node stores nothing",
              "singletons do not fail over");
    }
  }

  private Rig build(String name, int seedNodes, String settings) {
    return Rig.of(seedNodes, directory)
        .settings(NodeSettings.UNNAMED)
        .systemName(name)
        .settings(DEFAULTS_OF_PEKKO)
        .settings(SETTINGS + settings)
        .onStart(this::listenToDeadLetters)
        .build();
  }

  private void listenToDeadLetters(ActorSystem<?> system) {
    ActorRef<AllDeadLetters> listener =
        system.systemActorOf(
            Behaviors.receiveMessage(this::onDeadLetter), "listener", Props.empty());
    for (Class<?> logged : List.of(DeadLetter.class, Dropped.class, UnhandledMessage.class)) {
      system.classicSystem().eventStream().subscribe(Adapter.toClassic(listener), logged);
    }
  }

  /** Pekko Cluster has dead letters of its own. */
  private Behavior<AllDeadLetters> onDeadLetter(AllDeadLetters letter) {
    String text = letter.message().getClass().getName() + " to " + letter.recipient();
    if (text.contains("troupe")) {
      deadLetters.add(text);
    }
    return Behaviors.same();
  }

  /** Adds 1 to each of 20 accounts, and returns their balances. */
  private static List<Long> deposit(ActorSystem<?> system) {
    return IntStream.range(0, 20)
        .mapToObj(id -> Accounts.ref(system, "a" + id))
        .map(account -> account.<Long>ask(to -> new Account.Deposit(1, to), PATIENCE))
        .toList()
        .stream()
        .map(Waiting::get)
        .toList();
  }
}
