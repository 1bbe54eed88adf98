package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.management.ManagementClient.Answer;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.EventLog.Append;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes on a cluster of three founding nodes. */
@Tag("ci")
class ClusterRoutesTest {
  private Rig cluster;

  @BeforeEach
  void describe() {
    cluster = ManagedStores.of(3).build();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void two_of_three_founders_are_alive_and_not_ready() {
    ManagementClient first = start(1);
    start(2);

    Answer status =
        until(
            "the status says why",
            () -> first.get("/troupe/status"),
            it -> it.body().contains("Not bootstrapped"));

    status.assertRefused(503, "does not know yet where the shards are");
    assertThat(first.get("/ready").status()).isEqualTo(500);
    assertThat(first.get("/troupe/ready").json().get("reasons")).isNotEmpty();
    assertThat(first.get("/troupe/health").json().get("healthy").asBoolean()).isFalse();
    until("the node is alive", () -> first.get("/alive"), it -> it.status() == 200);
  }

  @Test
  @Tag("soak")
  void a_node_is_drained_and_then_still_shows_an_entity() {
    List<ManagementClient> nodes = Stream.of(1, 2, 3, 4).map(this::start).toList();
    cluster.awaitReady();
    ManagementClient first = nodes.get(0);
    Notes.add(first, "Note|1", "one");
    until(
        "four nodes are known",
        () -> first.get("/troupe/status").json(),
        it -> it.path("nodes").size() == 4);

    until(
        "the drain begins",
        () -> first.post("/troupe/nodes/node-1/drain", ""),
        it -> it.status() == 200);
    JsonNode drained =
        until(
            "the node holds nothing",
            () -> first.get("/troupe/status").json().at("/nodes/0"),
            it -> it.path("holds").asInt(-1) == 0);

    assertThat(drained.get("drained").asBoolean()).isTrue();
    assertThat(first.get("/troupe/entity/events?type=Note&id=1").body()).contains("one");
    until("the node may stop", () -> first.get("/troupe/can-stop"), it -> it.status() == 200);
  }

  @Test
  @Tag("full")
  void any_node_shows_the_failed_asks_jobs_and_running_entities_of_the_others(@TempDir Path files) {
    List<ManagementClient> nodes = Stream.of(1, 2, 3).map(this::start).toList();
    EntityTypeKey<Append> notes = EntityTypeKey.create(Append.class, "Note");
    EntityTypeKey<String> mute = EntityTypeKey.create(String.class, "Mute");
    for (ManagementClient node : nodes) {
      ReplicatedSharding sharding = ReplicatedSharding.get(node.system());
      sharding.init(Entity.of(notes, it -> new Notes("Note|" + it.getEntityId())));
      sharding.init(Entity.of(mute, it -> Behaviors.ignore()));
    }
    cluster.awaitReady();
    nodes.forEach(
        node -> until("the probe agrees", () -> node.get("/ready"), it -> it.status() == 200));
    ManagementClient first = nodes.get(0);
    ManagementClient second = nodes.get(1);
    Notes.add(first, "Note|a b", "one", "two");
    until("all nodes report", first::dashboard, it -> it.at("/now/counted").size() == 3);

    ReplicatedSharding sharding = ReplicatedSharding.get(second.system());
    sharding.entityRefFor(mute, "secret").ask(replyTo -> "hello", Duration.ofMillis(1));
    ShardingAdmin.get(second.system()).export(files.resolve("secret"), progress -> {});

    until("the ask has failed", first::dashboard, it -> it.at("/now/failed/timedOut").asInt() == 1);
    JsonNode shown =
        until(
            "the job is done",
            first::dashboard,
            it -> it.at("/now/jobs/0/summary/state").asText().equals("done"));
    assertThat(shown.at("/now/jobs/0/node").asText()).isEqualTo("node-2");
    assertThat(shown.at("/now/jobs/0/summary/action").asText()).isEqualTo("export");
    assertThat(shown.toString()).doesNotContain("secret");
    ActorRef<Object> region =
        sharding.init(Entity.of(notes, it -> Behaviors.empty())).unsafeUpcast();
    for (ManagementClient node : nodes) {
      until(
          "the state is shown",
          () -> {
            region.tell(new ShardRegion.StartEntity("a b")); // again if its shard has a new leader
            return node.get("/troupe/entity/present?type=Note&id=a%20b");
          },
          it -> it.json().path("text").asText().equals("2"));
    }
  }

  private ManagementClient start(int number) {
    ManagementClient node = new ManagementClient(cluster.startUnready("node-" + number));
    node.get("/ready");
    return node;
  }
}
