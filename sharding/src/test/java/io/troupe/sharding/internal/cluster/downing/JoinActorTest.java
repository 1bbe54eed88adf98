package io.troupe.sharding.internal.cluster.downing;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.cluster.downing.Forming.Standing;
import io.troupe.sharding.internal.common.RemoteActors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class JoinActorTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final List<ActorTestKit> nodes = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    nodes.forEach(node -> ActorTestKit.shutdown(node.system(), PATIENCE));
  }

  /** Pekko's first seed node forms a second cluster if the others answer it too late. */
  @ParameterizedTest
  @CsvSource({
    "troupe.raft.begin-groups = off, true",
    "troupe.sharding.may-found = off, true",
    "troupe.sharding.may-found = on, false"
  })
  void an_empty_founder_leaves_its_joining_to_pekko_only_at_a_first_start(
      String setting, boolean isTakenOver, @TempDir Path empty) {
    Config founder =
        ConfigFactory.parseMap(
            Map.of(
                "troupe.node-id", "node-1",
                "troupe.data-dir", empty.toString(),
                "troupe.sharding.founding-nodes", List.of("node-1", "node-2", "node-3")));
    Config config = ConfigFactory.load(ConfigFactory.parseString(setting).withFallback(founder));

    assertThat(JoinActor.decidesFor(config, new Address("pekko", "bank", "127.0.0.1", 17355)))
        .isEqualTo(isTakenOver);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("soak")
  void two_nodes_that_are_ready_at_the_same_moment_form_one_cluster(boolean isUntrusted) {
    ActorTestKit one = start("bank", isUntrusted);
    ActorTestKit other = start("bank", isUntrusted);
    nodes.forEach(JoinActorTest::store);
    awaitStanding(one, other, "OUTSIDE");
    awaitStanding(other, one, "OUTSIDE");
    list(one, other);
    list(other, one);

    nodes.forEach(node -> store(node).setLeadsRing(true));

    awaitOneCluster();
  }

  @Test
  void a_node_shows_each_time_that_it_is_a_candidate_and_waits_for_its_rival() {
    ActorTestKit node = start("bank", /* isUntrusted= */ true);
    ActorTestKit rival = start("higher", /* isUntrusted= */ true);
    AtomicReference<Standing> ofRival = new AtomicReference<>(Standing.CANDIDATE);
    TestProbe<Standing> answers = rival.createTestProbe();
    show(
        rival,
        () -> {
          answers.ref().tell(ofRival.get());
          return ofRival.get();
        });
    list(node, rival);

    store(node).setLeadsRing(true);
    answers.receiveSeveralMessages(8, PATIENCE);
    awaitStanding(rival, node, "CANDIDATE");
    store(node).setLeadsRing(false);
    awaitStanding(rival, node, "OUTSIDE");
    store(node).setLeadsRing(true);
    awaitStanding(rival, node, "CANDIDATE");

    ofRival.set(Standing.OUTSIDE);
    awaitStanding(rival, node, "MEMBER");
  }

  /** Starts a node without a store, which is told what Cluster Bootstrap and the ring would. */
  private ActorTestKit start(String name, boolean isUntrusted) {
    String settings =
        """
        pekko.actor { provider = cluster, typed.library-extensions = [] }
        pekko.cluster.jmx.enabled = off
        pekko.coordinated-shutdown.run-by-actor-system-terminate = off
        pekko.remote.artery {
          canonical { hostname = 127.0.0.1, port = 0 }
          untrusted-mode = %s
          trusted-selection-paths = ["/system/cluster/core/daemon", "/system/cluster/heartbeatReceiver"]
        }
        troupe.data-dir = "%s"
        """
            .formatted(isUntrusted, directory);
    ActorTestKit node =
        ActorTestKit.create(name, ConfigFactory.load(ConfigFactory.parseString(settings)));
    nodes.add(node);
    return node;
  }

  private static void list(ActorTestKit node, ActorTestKit contactPoint) {
    store(node).setContactPoints(List.of(contactPoint.system().address()), true);
  }

  private static void show(ActorTestKit node, Supplier<Standing> standing) {
    Behavior<Object> parent =
        Behaviors.setup(
            context -> {
              Adapter.actorOf(context, StandingActor.props(standing), StandingActor.NAME);
              return Behaviors.empty();
            });
    node.system().systemActorOf(parent, "troupe-join", Props.empty());
  }

  private static void awaitStanding(ActorTestKit asker, ActorTestKit asked, String expected) {
    String path = asked.system().address() + "/system/troupe-join/standing";
    asker
        .createTestProbe()
        .awaitAssert(
            PATIENCE,
            () ->
                assertThat(
                        RemoteActors.ask(
                            asker.system().classicSystem(),
                            path,
                            "7 address",
                            Duration.ofSeconds(2)))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo("7 address " + expected));
  }

  private void awaitOneCluster() {
    for (ActorTestKit node : nodes) {
      node.createTestProbe()
          .awaitAssert(PATIENCE, () -> assertThat(cluster(node).state().getMembers()).hasSize(2));
    }
  }

  private static LocalStore store(ActorTestKit node) {
    return LocalStore.get(node.system().classicSystem());
  }

  private static Cluster cluster(ActorTestKit node) {
    return Cluster.get(node.system().classicSystem());
  }
}
