package io.troupe.sharding;

import static io.troupe.actors.Codec.utf8;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.actors.Troupe;
import io.troupe.persistence.Directories;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes have a store, and a group of the application. One of them loses its disk. */
@Tag("full")
class OwnGroupHealthTest {
  private static final String SETTINGS =
      """
      troupe.sharding { shards = 3, replace-lost-disk-after = 5s }
      troupe.groups.echo.voters = [node-1, node-2, node-3]
      """;

  private final Map<Address, Group<String, String, String>> groups = new ConcurrentHashMap<>();

  private static final class Echo implements StateMachine<String, String, String> {
    @Override
    public String apply(String command, long index) {
      return command;
    }

    @Override
    public String query(String query) {
      return query;
    }

    @Override
    public SnapshotWriter snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  private void start(ActorSystem<?> system) {
    ReplicatedSharding.get(system);
    groups.put(
        system.address(),
        Troupe.get(system).start(ReplicatedGroup.of("echo", Echo::new, utf8(), utf8(), utf8())));
  }

  @Test
  void the_node_is_ready_only_when_the_group_has_filled_it_too() throws IOException {
    String command = "`troupe group replace echo --node node-3`";
    try (Rig cluster = Rig.of(3).settings(SETTINGS).onStart(this::start).start()) {
      Group<String, String, String> echo = groups.get(cluster.address("node-1"));
      ShardingAdmin first = ShardingAdmin.get(cluster.system("node-1"));
      until("a write is committed", () -> get(echo.write("a")) instanceof Outcome.Committed);
      cluster.stop("node-3");
      Directories.deleteAll(cluster.directory("node-3"));

      ShardingAdmin emptied = ShardingAdmin.get(cluster.startUnready("node-3"));

      untilAsserted(() -> {
        assertThat(emptied.readiness().reasons()).singleElement().asString().contains(command);
        assertThat(first.health().orElseThrow().findings())
            .map(Finding::code)
            .contains("group-replica-lost")
            .doesNotContain("disk-lost");
        assertThat(get(first.canStop(new NodeId("node-2"))).reasons())
            .anyMatch(it -> it.contains(command));
      });
      get(echo.renewMember(new NodeId("node-3")));
      cluster.awaitReady();
      untilAsserted(() ->
          assertThat(first.health().orElseThrow().findings())
              .noneMatch(it -> it.summary().contains("echo")));
    }
  }
}
