package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnRackTest {
  @ParameterizedTest
  @CsvSource({"a, own", "b, listed", "c, own"})
  void a_node_takes_its_own_rack_unless_the_founding_nodes_give_it_one(String node, String rack) {
    NodeId self = new NodeId(node);
    RingSettings settings =
        RingSettings.read(
            ConfigFactory.parseString(
                    "troupe.sharding { founding-nodes = [a, { node = b, rack = listed }], rack ="
                        + " own }")
                .withFallback(ConfigFactory.defaultReference()),
            new LocalNode.Joined(self, LocalNode.Role.HOLDER, Optional.empty()),
            true);

    assertThat(settings.self(self).rack().value()).isEqualTo(rack);
  }
}
