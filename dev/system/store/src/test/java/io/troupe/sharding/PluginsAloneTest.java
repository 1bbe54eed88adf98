package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.samples.EventLog;
import io.troupe.sharding.spi.StorePresence;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A service names Troupe only in its configuration. These tests use no {@code Rig}, which would
 * start the store of each node by asking whether it is ready.
 */
@Tag("ci")
class PluginsAloneTest {
  private static final String JOURNAL =
      "pekko.persistence.journal.plugin = troupe.sharding.journal";
  private static final String AS_IN_PRODUCTION = "troupe.sharding.auto-start = on\n";

  @TempDir Path directory;

  @Test
  void a_rolling_restart_loses_no_write_of_the_only_persistent_actor() {
    try (TestCluster cluster = TestCluster.in(directory).settings(NodeSettings.PLUGINS).start()) {
      Writer writer = new Writer(cluster.system("node-1"));
      assertThat(get(writer.append())).isEqualTo(1);
      AtomicBoolean goesOn = new AtomicBoolean(true);
      AtomicInteger acknowledged = new AtomicInteger(1);
      CompletionStage<Void> writes =
          CompletableFuture.runAsync(
              () -> {
                while (goesOn.get()) {
                  assertThat(get(writer.append())).isEqualTo(acknowledged.incrementAndGet());
                }
              },
              task -> new Thread(task, "writer").start());

      try {
        for (String node : List.of("node-2", "node-3")) {
          awaitMembers(cluster);
          cluster.stop(node);
          int before = acknowledged.get();
          until("writes go on without " + node, () -> acknowledged.get() > before + 10);
          cluster.start(node);
        }
      } finally {
        goesOn.set(false);
      }
      get(writes);
      awaitMembers(cluster);
      cluster.stop("node-1");

      assertThat(get(new Writer(cluster.system("node-2")).append()))
          .isEqualTo(acknowledged.get() + 1);
    }
  }

  @Test
  void founders_prove_their_journal_first_and_then_join_by_code() {
    try (TestCluster cluster = TestCluster.in(directory).settings(NodeSettings.PLUGINS).build()) {
      String settings =
          NodeSettings.joiningByCode(cluster.nodes().stream().map(cluster::address).toList());
      cluster.nodes().forEach(node -> cluster.start(node, settings));
      Writer writer = new Writer(cluster.system("node-1"));

      assertThat(get(writer.append())).isEqualTo(1);

      for (ActorSystem<?> node : cluster.systems()) {
        Cluster.get(node).manager().tell(Join.create(cluster.address("node-1")));
      }
      awaitMembers(cluster);
      assertThat(get(writer.append())).isEqualTo(2);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a founder whose actors name the plugin | node-1 | false | ''                              | true
          an added node                          | node-2 | true  | ''                              | true
          an added node that has only groups     | node-2 | false | ''                              | false
          a guest                                | node-2 | true  | troupe.node-id = ""             | false
          a seed node that is a founder          | node-1 | true  | troupe { node-id = "", sharding.founding-nodes = [] } | true
          a seed node with only the jar          | node-1 | false | troupe { node-id = "", sharding.founding-nodes = [] } | false
          a test without a network               | node-1 | true  | pekko.actor.provider = local    | false
          a founder that opts out                | node-1 | true  | troupe.sharding.auto-start = off | false
          a plugin under another id              | node-2 | false | own = ${troupe.sharding.journal} { shares-data = on }, pekko.persistence.journal.plugin = own | true
          """)
  void the_store_starts_with_the_system_only_on_a_node_that_holds_shards(
      String kind, String node, boolean isDefaultJournal, String settings, boolean starts) {
    try (TestCluster cluster =
        TestCluster.in(directory).size(1).settings(isDefaultJournal ? JOURNAL : "").build()) {
      assertThat(StorePresence.isStarted(cluster.start(node, AS_IN_PRODUCTION + settings)))
          .as(kind)
          .isEqualTo(starts);
    }
  }

  @Test
  void a_directory_with_a_store_starts_it_whatever_the_default_plugins_are() {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(1)
            .settings(AS_IN_PRODUCTION + NodeSettings.UNNAMED)
            .build()) {
      get(new Writer(cluster.start("node-1", NodeSettings.PLUGINS)).append());
      cluster.kill("node-1");

      assertThat(StorePresence.isStarted(cluster.start("node-1"))).isTrue();
    }
  }

  @Test
  void a_test_cluster_without_the_plugins_starts_no_store() {
    try (TestCluster cluster = TestCluster.in(directory).size(1).start()) {
      assertThat(StorePresence.isStarted(cluster.system("node-1"))).isFalse();
    }
  }

  private static void awaitMembers(TestCluster cluster) {
    for (ActorSystem<?> node : cluster.systems()) {
      until(
          "the node is up",
          () -> Cluster.get(node).selfMember().status(),
          MemberStatus.up()::equals);
    }
  }

  /** A persistent actor that ends at the first write that fails. */
  private record Writer(ActorSystem<?> system, ActorRef<EventLog.Append> actor) {
    Writer(ActorSystem<?> system) {
      this(system, system.systemActorOf(new EventLog("log"), "writer", Props.empty()));
    }

    /** Returns the number of all events. */
    CompletionStage<Integer> append() {
      return AskPattern.ask(
          actor,
          replyTo -> new EventLog.Append(List.of("event"), replyTo),
          Waiting.PATIENCE,
          system.scheduler());
    }
  }
}
