package io.troupe.sharding.spi;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ShardingAdmin;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.management.cluster.bootstrap.SeedNodesInformation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.collection.immutable.Set;
import scala.jdk.javaapi.CollectionConverters;

@Tag("full")
class TroupeJoinDeciderTest {
  private static final String FOUNDER =
      """
      pekko.actor.provider = cluster
      pekko.cluster.jmx.enabled = off
      pekko.coordinated-shutdown.run-by-actor-system-terminate = off
      pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
      troupe { node-id = node-1, data-dir = "%s" }
      troupe.sharding { founding-nodes = [node-1, node-2, node-3], bootstrap = %s }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"automatic", "command"})
  void a_founder_that_finds_no_other_says_what_the_discovery_has_found(
      String bootstrap, @TempDir Path directory) {
    ActorTestKit node =
        ActorTestKit.create(
            "bank",
            ConfigFactory.load(ConfigFactory.parseString(FOUNDER.formatted(directory, bootstrap))));
    try {
      TroupeJoinDecider decider = new TroupeJoinDecider(node.system().classicSystem(), null);
      awaitReason(node, "the discovery of Cluster Bootstrap has no result");

      var _ = decider.decide(found(List.of()));
      awaitReason(node, "has found no contact point");

      var _ = decider.decide(found(List.of("bank-0:7626")));
      awaitReason(node, "has found [bank-0:7626], and no other node answers there");
    } finally {
      node.shutdownTestKit();
    }
  }

  /** A text stands for a contact point, whose class is not on this module's class path. */
  @SuppressWarnings({"unchecked", "rawtypes"})
  private static SeedNodesInformation found(List<String> contactPoints) {
    Set points = CollectionConverters.asScala(contactPoints).toSet();
    Set answers = CollectionConverters.asScala(List.of()).toSet();
    return new SeedNodesInformation(LocalDateTime.MIN, LocalDateTime.MIN, points, answers);
  }

  private static void awaitReason(ActorTestKit node, String words) {
    node.createTestProbe()
        .awaitAssert(
            Duration.ofSeconds(10),
            () ->
                assertThat(ShardingAdmin.get(node.system()).readiness().reasons())
                    .asString()
                    .containsIgnoringCase(words)
                    .doesNotContain("seed-nodes"));
  }
}
