package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without a node-id is named after its address, and so is its directory. */
@Tag("ci")
class ChangedAddressTest {

  @TempDir Path directory;

  @Test
  void at_another_address_it_serves_no_empty_store_and_says_how_to_go_on_with_the_old_one() {
    String small =
        NodeSettings.UNNAMED
            + "troupe { data-dir = \"%s\", sharding.replicas = 1 }\n".formatted(directory);
    String name;
    try (Rig cluster = Rig.of(1, directory).settings(small).start()) {
      assertThat(deposit(cluster)).isEqualTo(5);
      name = ReplicaHost.get(cluster.system("node-1")).self().orElseThrow().value();
    }
    String nodeId = "troupe.node-id = \"" + name + "\"";
    String dataDir = "troupe.data-dir = \"" + directory.resolve(name) + "\"";
    String founders = "troupe.sharding.founding-nodes = [" + name + "]";

    try (Rig cluster = Rig.of(1, directory).settings(small).startUnready()) {
      assertThatExceptionOfType(TroupeConfigurationException.class)
          .isThrownBy(() -> deposit(cluster))
          .withMessageContainingAll(nodeId, dataDir, founders);
    }
    assertThat(directory.toFile().list()).containsExactly(name);

    try (Rig cluster =
        Rig.of(1, directory)
            .settings(small + String.join("\n", nodeId, dataDir, founders))
            .start()) {
      assertThat(deposit(cluster)).isEqualTo(10);
    }
  }

  private static long deposit(Rig cluster) {
    Accounts.init(cluster.system("node-1"));
    return Accounts.deposit(cluster.system("node-1"), "anna", 5);
  }
}
