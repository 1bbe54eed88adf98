package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ReplicaHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without a node-id is named after its address, and so is its directory. */
class ChangedAddressTest {
  private static final String SMALL = "troupe.sharding { shards = 2, replicas = 1 }\n";

  @TempDir Path directory;

  @Test
  void at_another_address_it_serves_no_empty_store_and_says_how_to_go_on_with_the_old_one() {
    String name;
    try (Nodes nodes = new Nodes(directory, 1, SMALL)) {
      assertThat(deposit(nodes)).isEqualTo(5);
      name = ReplicaHost.get(nodes.system(0)).self().orElseThrow().value();
    }
    String nodeId = "troupe.node-id = \"" + name + "\"";
    String dataDir = "troupe.data-dir = \"" + directory.resolve(name) + "\"";
    String founders = "troupe.sharding.founding-nodes = [" + name + "]";

    try (Nodes nodes = new Nodes(directory, 1, SMALL)) {
      assertThatExceptionOfType(TroupeConfigurationException.class)
          .isThrownBy(() -> deposit(nodes))
          .withMessageContainingAll(nodeId, dataDir, founders);
    }
    assertThat(directory.toFile().list()).containsExactly(name);

    try (Nodes nodes =
        new Nodes(directory, 1, SMALL + String.join("\n", nodeId, dataDir, founders))) {
      assertThat(deposit(nodes)).isEqualTo(10);
    }
  }

  private static long deposit(Nodes nodes) {
    ReplicatedSharding.get(nodes.system(0)).init(Account.entity());
    return Nodes.ask(nodes.account(0, "anna"), to -> new Account.Deposit(5, to));
  }
}
