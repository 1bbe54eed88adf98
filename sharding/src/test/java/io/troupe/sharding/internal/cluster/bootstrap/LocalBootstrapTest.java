package io.troupe.sharding.internal.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Mark;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Membership;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class LocalBootstrapTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final List<ActorTestKit> nodes = new ArrayList<>();

  private final Set<String> answers = ConcurrentHashMap.newKeySet();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    nodes.forEach(node -> ActorTestKit.shutdown(node.system(), PATIENCE));
  }

  /** Pekko's first seed node forms a second cluster if the others answer it too late. */
  @ParameterizedTest
  @CsvSource({
    "pekko.management.http.hostname = node-1.example, true",
    "troupe.sharding.bootstrap = command, true",
    "troupe.sharding.bootstrap = automatic, false"
  })
  void an_empty_founder_leaves_its_joining_to_pekko_only_at_a_first_start(
      String setting, boolean isTakenOver, @TempDir Path empty) {
    Config founder =
        ConfigFactory.parseMap(
            Map.of(
                "troupe.node-id", "node-1",
                "troupe.data-dir", empty.toString(),
                "pekko.cluster.seed-nodes", List.of("pekko://bank@127.0.0.1:17356"),
                "troupe.sharding.founding-nodes", List.of("node-1", "node-2", "node-3")));
    Config config = ConfigFactory.load(ConfigFactory.parseString(setting).withFallback(founder));

    assertThat(
            LocalBootstrap.takesOverJoin(config, new Address("pekko", "bank", "127.0.0.1", 17355)))
        .isEqualTo(isTakenOver);
  }

  /** In untrusted mode, a question that comes too early may never reach its actor again. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_shows_its_membership_and_its_marks_each_time_that_they_change(boolean isUntrusted) {
    ActorTestKit node = start(isUntrusted);
    ActorTestKit other = start(isUntrusted);
    RemotingAccess asker = accessOf(node);
    RemotingAccess asked = accessOf(other);
    String address = asked.address().toString();
    Runnable question = () -> asker.askForMembership(address, 7);

    for (boolean isCandidate : List.of(false, true, false, true)) {
      asked.showCandidate(isCandidate);
      awaitAnswer(question, address + (isCandidate ? " 7 CANDIDATE" : " 7 OUTSIDE"));
    }
    assertThat(
            RemoteActors.ask(
                node.system().classicSystem(),
                address + "/system/troupe-join/standing",
                "7 address",
                PATIENCE))
        .as("the question of the releases")
        .succeedsWithin(PATIENCE)
        .isEqualTo("7 address CANDIDATE");
    asked.form();
    awaitAnswer(question, address + " 7 MEMBER");
    asked.show(Mark.FOUNDED);
    awaitAnswer(() -> asker.askForMark(address, Mark.FOUNDED, 8), address + " 8 FOUNDED true");
    awaitAnswer(() -> asker.askForMark(address, Mark.RESTORED, 9), address + " 9 RESTORED false");
    awaitAnswer(() -> asker.introduce(address, List.of("pekko://bank@c:1")), "pekko://bank@c:1");
  }

  private void awaitAnswer(Runnable question, String expected) {
    answers.clear();
    nodes
        .get(0)
        .createTestProbe()
        .awaitAssert(
            PATIENCE,
            () -> {
              question.run();
              return assertThat(answers).contains(expected);
            });
  }

  private RemotingAccess accessOf(ActorTestKit node) {
    RemotingAccess access =
        new RemotingAccess(
            (ExtendedActorSystem) node.system().classicSystem(),
            new PekkoAccess.Listener() {
              @Override
              public void onClusterStarted() {}

              @Override
              public void onQuarantinedBy(String address) {}

              @Override
              public void onMembership(String address, long round, Membership membership) {
                answers.add(address + " " + round + " " + membership);
              }

              @Override
              public void onMark(String address, Mark mark, long tick, boolean isFound) {
                answers.add(address + " " + tick + " " + mark + " " + isFound);
              }

              @Override
              public void onIntroduction(String address) {
                answers.add(address);
              }
            });
    access.start();
    return access;
  }

  /** Starts a node without Troupe. */
  private ActorTestKit start(boolean isUntrusted) {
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
        ActorTestKit.create("bank", ConfigFactory.load(ConfigFactory.parseString(settings)));
    nodes.add(node);
    return node;
  }
}
