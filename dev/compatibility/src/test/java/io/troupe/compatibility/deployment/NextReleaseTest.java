package io.troupe.compatibility.deployment;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.compatibility.deployment.TillReleases.Client;
import io.troupe.sharding.KeyReusedException;
import io.troupe.testkit.cluster.ApplicationRelease;
import io.troupe.testkit.cluster.Deployment;
import io.troupe.testkit.cluster.TestCluster;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys outlive a release of the application, and a deployment serves its clients. */
@Tag("ci")
class NextReleaseTest {
  private static Path lastRelease;
  private static Path thisBuild;

  private final TestCluster.Builder nodes;

  NextReleaseTest(@TempDir Path directory) {
    nodes = TestCluster.in(directory).size(1);
  }

  @BeforeAll
  static void compile(@TempDir Path directory) throws IOException {
    lastRelease = TillReleases.first(directory);
    thisBuild = TillReleases.second(directory, Duration.ZERO);
  }

  private static ApplicationRelease release(Path classes) {
    return ApplicationRelease.of("till.Till", "start", classes);
  }

  @Test
  void a_repeat_gets_the_first_reply_after_its_class_is_renamed_and_after_the_way_back() {
    ApplicationRelease last = ApplicationRelease.of("till.Till", "start", lastRelease);
    ApplicationRelease next = ApplicationRelease.of("till.Till", "start", thisBuild);
    try (Deployment deployment = Deployment.start(nodes, last)) {
      Client till = deployment.client(Client.class);
      long first = get(till.pay("order-1", "anna", "ben", 30));

      deployment.rollTo(next);
      assertThat(get(till.pay("order-1", "anna", "ben", 30))).isEqualTo(first);
      long second = get(till.pay("order-2", "anna", "ben", 5));

      deployment.rollTo(last);
      assertThat(get(till.pay("order-2", "anna", "ben", 5))).isEqualTo(second);
      untilAsserted(() -> assertThat(get(till.balance("Wallet", "ben"))).isEqualTo(35));
    }
  }

  @Test
  void a_projection_that_is_killed_counts_each_event_once_whatever_its_commands_have() {
    try (Deployment deployment = Deployment.start(nodes, release(lastRelease))) {
      Client till = deployment.client(Client.class);
      for (int payment = 1; payment <= 5; payment++) {
        if (payment > 3) {
          deployment.kill("node-1");
          deployment.start("node-1", release(payment == 4 ? thisBuild : lastRelease));
        }
        get(till.pay("order-" + payment, "anna", "ben", 1));
        long expected = payment;
        untilAsserted(() -> assertThat(get(till.balance("Total", "turnover"))).isEqualTo(expected));
        assertThat(get(till.count("count", "Total", "other", 30))).isEqualTo(30);
      }
      assertThatThrownBy(() -> get(till.count("count", "Total", "other", 31)))
          .hasCauseInstanceOf(KeyReusedException.class);
    }
  }

  @Test
  @Tag("soak")
  void a_node_that_has_ended_by_itself_gets_no_calls() {
    try (Deployment deployment = Deployment.start(nodes.size(3), release(lastRelease))) {
      Client till = deployment.client(Client.class);

      deployment.cluster().stop("node-3");

      for (long call = 1; call <= 3; call++) {
        assertThat(get(till.count("count-" + call, "Total", "calls", 1))).isEqualTo(call);
      }
    }
  }

  @Test
  void a_release_that_cannot_run_is_refused_with_the_fix() throws URISyntaxException {
    Path pekko =
        Path.of(
            org.apache.pekko.actor.ActorSystem.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

    assertThatThrownBy(() -> release(lastRelease.resolve("missing.jar")))
        .hasMessageContaining("missing.jar is neither a jar nor a directory");
    assertThatThrownBy(() -> release(pekko)).hasMessageContaining("contains Pekko");
    assertThatThrownBy(() -> ApplicationRelease.of("till.Till", "main", lastRelease))
        .hasMessageContaining("no static method till.Till.main(ActorSystem)");
    assertThatThrownBy(() -> ApplicationRelease.of("till.Till", "start"))
        .hasCauseInstanceOf(ClassNotFoundException.class);
  }
}
