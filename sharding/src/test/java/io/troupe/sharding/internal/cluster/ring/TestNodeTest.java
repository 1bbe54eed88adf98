package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the node of a test may keep a cluster's events in a temporary directory. */
class TestNodeTest {
  private static final String ANY_PORT = "pekko.remote.artery.canonical.port = 0\n";

  private static Config withTestKit(String settings) {
    return ConfigFactory.parseString(settings).withFallback(ConfigFactory.defaultReference());
  }

  private static Config withoutTestKit(String settings) {
    return withTestKit(settings).withoutPath("pekko.test");
  }

  @Test
  void a_node_on_any_port_is_one_with_the_test_kit_or_on_the_loopback_interface() {
    String loopback = "pekko.remote.artery.canonical.hostname = localhost";

    assertThat(TestNode.matches(withTestKit(ANY_PORT))).isTrue();
    assertThat(TestNode.matches(withoutTestKit(ANY_PORT + loopback))).isTrue();
    assertThat(TestNode.matches(withoutTestKit(ANY_PORT))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pekko.remote.artery.canonical.port = 17355",
        "pekko.cluster.seed-nodes = [\"pekko://bank@127.0.0.1:17355\"]",
        "troupe.sharding.founding-nodes = [node-1]"
      })
  void a_node_with_a_setting_of_a_lasting_cluster_is_none(String setting) {
    assertThat(TestNode.matches(withTestKit(ANY_PORT + setting))).isFalse();
  }
}
