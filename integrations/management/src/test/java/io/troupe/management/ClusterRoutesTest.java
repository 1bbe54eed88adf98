package io.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.management.ManagedNode.Answer;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes on a cluster of three founding nodes. */
class ClusterRoutesTest {
  private final List<Integer> ports = FreePorts.take(4);
  private final List<ManagedNode> nodes = new ArrayList<>();

  @TempDir private Path directory = Path.of("");

  @AfterEach
  void stop() {
    nodes.parallelStream().forEach(ManagedNode::close);
  }

  @Test
  void two_of_three_founders_are_alive_and_not_ready() {
    ManagedNode first = start(1);
    start(2);

    Answer status =
        first.await(() -> first.get("/troupe/status"), it -> it.body().contains("Not founded"));

    status.assertRefused(503, "does not know yet where the shards are");
    assertThat(first.get("/ready").status()).isEqualTo(500);
    assertThat(first.get("/troupe/ready").json().get("reasons")).isNotEmpty();
    assertThat(first.get("/troupe/health").json().get("healthy").asBoolean()).isFalse();
    first.await(() -> first.get("/alive"), it -> it.status() == 200);
  }

  @Test
  @Tag("soak")
  void a_node_is_drained_and_then_still_shows_an_entity() {
    List.of(1, 2, 3, 4).forEach(this::start);
    nodes.forEach(ManagedNode::awaitReady);
    ManagedNode first = nodes.get(0);
    Notes.add(first, "Note|1", "one");
    first.await(() -> first.get("/troupe/status").json(), it -> it.get("nodes").size() == 4);

    first.await(() -> first.post("/troupe/nodes/node-1/drain", ""), it -> it.status() == 200);
    JsonNode drained =
        first.await(
            () -> first.get("/troupe/status").json().at("/nodes/0"),
            it -> it.get("holds").asInt() == 0);

    assertThat(drained.get("drained").asBoolean()).isTrue();
    assertThat(first.get("/troupe/entity/events?type=Note&id=1").body()).contains("one");
    first.await(() -> first.get("/troupe/can-stop"), it -> it.status() == 200);
  }

  private ManagedNode start(int number) {
    String settings =
        """
        troupe.node-id = node-%d
        troupe.data-dir = "%s"
        troupe.sharding.founding-nodes = [node-1, node-2, node-3]
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.remote.artery.bind.bind-timeout = 60 s
        pekko.cluster.seed-nodes = ["pekko://managed@127.0.0.1:%d"]
        pekko.cluster.jmx.enabled = off
        """
            .formatted(
                number, directory.resolve("n" + number), ports.get(number - 1), ports.get(0));
    ManagedNode node = new ManagedNode(ManagedNode.STORE + Notes.SETTINGS + settings);
    nodes.add(node);
    node.get("/ready");
    return node;
  }
}
