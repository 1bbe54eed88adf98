package io.troupe.sharding;

import static io.troupe.sharding.Nodes.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.UnhandledMessage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Clusters with seed nodes, the downing provider, the plugins, a directory, and Pekko's defaults
 * for the rest.
 */
@Isolated("a pause of the JVM is rightly warned of")
class FirstConfigurationTest {
  /** A node that has waited for about so long rightly says that the cluster is not founded yet. */
  private static final Duration SLOW_START = Duration.ofSeconds(8);

  private final List<ActorTestKit> kits = new ArrayList<>();
  private final Queue<String> deadLetters = new ConcurrentLinkedQueue<>();

  @TempDir Path directory;

  @AfterEach
  void stopAll() {
    kits.stream()
        .map(
            kit -> CompletableFuture.runAsync(kit::shutdownTestKit, end -> new Thread(end).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Test
  void one_node_starts_and_stops_without_a_warning_or_a_dead_letter() {
    assertQuiet("quiet1", 1, "troupe.sharding.replicas = 1");
  }

  @Test
  void three_nodes_start_and_stop_without_a_warning_or_a_dead_letter() {
    assertQuiet("quiet3", 3, "");
  }

  private void assertQuiet(String name, int size, String settings) {
    try (LoggedWarnings warnings = new LoggedWarnings(name)) {
      List<Integer> ports = FreePorts.take(size);
      long begunNanos = System.nanoTime();
      ports.forEach(port -> start(name, port, ports, settings));
      kits.forEach(FirstConfigurationTest::init);
      assertThat(deposit(kits.get(0))).containsOnly(1L);
      boolean wasSlow = System.nanoTime() - begunNanos > SLOW_START.toNanos();
      kits.get(0).shutdownTestKit();
      stopAll(); // a last node without a majority would rightly warn

      // Nodes that all stop rightly say that the store stops with them.
      assertThat(warnings.lines())
          .allMatch(
              line ->
                  line.contains("stops although") || (wasSlow && line.contains("not founded yet")));
      assertThat(deadLetters).isEmpty();
    }
  }

  @Test
  @Tag("soak")
  void a_third_node_that_is_no_seed_node_gets_replicas_so_that_the_first_may_leave() {
    List<Integer> ports = FreePorts.take(3);
    ports.forEach(
        port -> start("twoSeeds", port, ports.subList(0, 2), "troupe.sharding.shards = 31"));
    kits.forEach(FirstConfigurationTest::init);
    assertThat(deposit(kits.get(0))).containsOnly(1L);

    kits.get(0).shutdownTestKit();

    assertThat(deposit(kits.get(2))).hasSize(20).containsOnly(2L);
  }

  @Test
  @Tag("soak")
  void a_second_node_beside_a_single_seed_node_keeps_nothing_and_so_may_leave() {
    List<Integer> ports = FreePorts.take(2);
    ports.forEach(port -> init(start("oneSeed", port, ports.subList(0, 1), "")));
    assertThat(deposit(kits.get(1))).containsOnly(1L);

    kits.get(1).shutdownTestKit();

    assertThat(deposit(kits.get(0))).containsOnly(2L);
    assertThat(directory.resolve("127.0.0.1-" + ports.get(1))).doesNotExist();
  }

  @Test
  void fewer_nodes_than_replicas_are_warned_of() {
    try (LoggedWarnings warnings = new LoggedWarnings("tooFew")) {
      List<Integer> ports = FreePorts.take(1);
      init(start("tooFew", ports.get(0), ports, ""));
      deposit(kits.get(0));

      assertThat(warnings.lines())
          .singleElement()
          .asString()
          .contains("troupe.sharding.replicas = 3", "only 1");
    }
  }

  @Test
  void a_node_that_has_lost_its_node_id_and_has_no_downing_provider_is_told_so() {
    try (LoggedWarnings warnings = new LoggedWarnings("unnamed")) {
      List<Integer> ports = FreePorts.take(1);
      String settings =
          """
          troupe { node-id = ${?UNSET_NODE_ID}, sharding.founding-nodes = "node-1,node-2,node-3" }
          pekko.cluster.downing-provider-class = ""
          """;

      init(start("unnamed", ports.get(0), ports, settings));

      assertThat(String.join("\n", warnings.lines()))
          .contains(
              "troupe.node-id is not set, so this node stores nothing",
              "singletons do not fail over");
    }
  }

  private ActorTestKit start(String name, int port, List<Integer> seeds, String settings) {
    String config =
        """
        pekko.actor { provider = cluster, allow-java-serialization = on }
        pekko.actor.warn-about-java-serializer-usage = off
        pekko.actor.testkit.typed.system-shutdown-default = 60s
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.cluster { seed-nodes = %s, jmx.enabled = off }
        pekko.cluster { gossip-interval = 100ms, leader-actions-interval = 100ms }
        pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        troupe { data-dir = "%s", sharding.shards = 3 }
        %s
        """
            .formatted(
                port,
                seeds.stream()
                    .map(seed -> "\"pekko://" + name + "@127.0.0.1:" + seed + "\"")
                    .toList(),
                directory,
                settings);
    ActorTestKit kit =
        ActorTestKit.create(
            name,
            ConfigFactory.parseString(config)
                .withFallback(ConfigFactory.defaultReference())
                .resolve());
    kits.add(kit);
    ActorRef<AllDeadLetters> listener = kit.spawn(Behaviors.receiveMessage(this::onDeadLetter));
    for (Class<?> logged : List.of(DeadLetter.class, Dropped.class, UnhandledMessage.class)) {
      kit.system().classicSystem().eventStream().subscribe(Adapter.toClassic(listener), logged);
    }
    return kit;
  }

  /** Pekko Cluster has dead letters of its own. */
  private Behavior<AllDeadLetters> onDeadLetter(AllDeadLetters letter) {
    String text = letter.message().getClass().getName() + " to " + letter.recipient();
    if (text.contains("troupe")) {
      deadLetters.add(text);
    }
    return Behaviors.same();
  }

  private static void init(ActorTestKit kit) {
    ReplicatedSharding.get(kit.system()).init(Account.entity());
  }

  /** Adds 1 to each of 20 accounts, and returns their balances. */
  private static List<Long> deposit(ActorTestKit kit) {
    return IntStream.range(0, 20)
        .mapToObj(id -> ReplicatedSharding.get(kit.system()).entityRefFor(Account.TYPE, "a" + id))
        .map(account -> account.<Long>ask(to -> new Account.Deposit(1, to), PATIENCE))
        .toList()
        .stream()
        .map(Nodes::get)
        .toList();
  }
}
