package io.troupe.sharding.volumes;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Notebook;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** The scenario of {@link SmallVolumesTest}. Its argument is a directory. */
final class FillingMain {
  private static final Duration BRIEFLY = Duration.ofSeconds(1);
  private static final String SHORT = "this node has reached the reserve";
  private static final String WAITING = "the disk of this node is full";

  private final Path directory;
  private final List<Volume> volumes = new ArrayList<>();
  private final Rig cluster;
  private final Logs logs;

  private FillingMain(Path directory) throws Exception {
    this.directory = directory;
    for (int node = 1; node <= 3; node++) {
      volumes.add(Volume.mountFor(directory.resolve("node-" + node), 256));
    }
    this.cluster = Rig.of(3, directory).onStart(Logs::init).start();
    this.logs = new Logs(cluster.system(), 5, 4, 20 << 10);
  }

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> {
      FillingMain nodes = new FillingMain(Path.of(arguments[0]));
      nodes.oneNodeFills();
      nodes.allNodesFill();
      nodes.neighboursTakeTheLastByte();
    });
  }

  private void oneNodeFills() throws IOException {
    Volume third = volumes.get(2);
    third.leave(50);
    until("the third node is short", () -> says("node-3", SHORT));
    while (!says("node-3", WAITING)) {
      assertThat(logs.write(PATIENCE)).isEmpty();
    }
    long goal = logs.acknowledgedMib() + 20;
    while (logs.acknowledgedMib() < goal) {
      assertThat(logs.write(PATIENCE)).isEmpty();
    }
    assertThat(third.freeMib()).isGreaterThanOrEqualTo(8);
    until(
        "the third node is not ready",
        () -> !ShardingAdmin.get(cluster.system("node-3")).readiness().isYes());

    third.removeNeighbour();
    assertAllIsWell();
  }

  private void allNodesFill() throws IOException {
    Duration backoff = Duration.ofMillis(50);
    ActorRef<Notebook.Write> notebook =
        cluster
            .system()
            .systemActorOf(
                new Notebook(
                    "notebook", SupervisorStrategy.restartWithBackoff(backoff, backoff, 0)),
                "notebook",
                Props.empty());
    assertThat(ask(notebook, "a", PATIENCE)).contains("a");
    volumes.forEach(volume -> volume.leave(110));
    until(
        "health asks for room",
        () -> problems("node-1").contains("node node-2 is short of disk space"));

    List<Throwable> failures = List.of();
    while (failures.isEmpty() && cluster.nodes().stream().noneMatch(node -> says(node, SHORT))) {
      failures = logs.write(PATIENCE);
    }
    volumes.forEach(volume -> volume.leave(68)); // else one node may fill far ahead of the others
    while (failures.isEmpty()) {
      failures = logs.write(PATIENCE);
    }
    assertThat(failures)
        .allSatisfy(it -> assertThat(it).hasMessageContainingAll("has no effect", "disk space"));
    // A merge may end at any time, and give room back. What follows needs nodes that stay short.
    volumes.forEach(volume -> volume.leave(63));
    for (int node = 1; node <= volumes.size(); node++) {
      String name = "node-" + node;
      Volume volume = volumes.get(node - 1);
      until(
          name + " is short",
          () -> {
            boolean isShort = says(name, SHORT);
            if (!isShort) {
              volume.leave(63);
            }
            return isShort;
          });
    }
    until("all shards refuse", () -> logs.write(PATIENCE).size() == logs.ids.size());

    // Only a failure lets the backoff restart the actor. A rejection would stop it for good.
    assertThat(ask(notebook, "b", BRIEFLY)).isEmpty();
    until("the actor recovers", () -> ask(notebook, "", BRIEFLY).equals(Optional.of("a")));
    handOverAllShards();
    logs.ids.forEach(id -> assertThat(logs.read(id)).isEqualTo(logs.acknowledged(id)));
    ShardingAdmin admin = ShardingAdmin.get(cluster.system());
    assertThat(done(admin.backup(directory.resolve("backup").toUri(), true, step -> {})).bytes())
        .isGreaterThan(logs.acknowledgedMib() << 20);
    assertThat(logs.write(PATIENCE)).hasSameSizeAs(logs.ids);

    for (String id : logs.ids.subList(0, 3)) {
      done(admin.erase(Logs.TYPE.name(), id, step -> {}));
      logs.forget(id);
    }
    until("the erasures have made room", () -> logs.write(PATIENCE), List::isEmpty);
    assertThat(ask(notebook, "c", PATIENCE)).contains("ac");
    for (Volume volume : volumes) {
      volume.removeNeighbour();
    }
    assertAllIsWell();
  }

  private void neighboursTakeTheLastByte() throws IOException {
    CompletableFuture<Void> filling =
        CompletableFuture.runAsync(() -> volumes.forEach(volume -> volume.leave(28)));
    while (!filling.isDone()) {
      logs.write(BRIEFLY);
    }
    until(
        "all wait",
        () -> {
          volumes.forEach(volume -> volume.leave(28)); // an engine may still delete files
          return cluster.nodes().stream().allMatch(node -> says(node, WAITING));
        });
    assertThat(logs.write(BRIEFLY)).hasSameSizeAs(logs.ids);
    volumes.forEach(volume -> volume.leave(0));
    for (int round = 0; round < 3; round++) {
      assertThat(logs.write(BRIEFLY)).hasSameSizeAs(logs.ids);
    }

    for (Volume volume : volumes) {
      volume.removeNeighbour();
    }
    assertAllIsWell();
  }

  private void handOverAllShards() {
    for (Shard shard : shards("node-1").all()) {
      NodeId before = untilPresent("the shard has a leader", shard::leader);
      Shard led = shards(before.value()).all().get(shard.number());
      until(
          "another node leads shard " + shard.number(),
          () -> {
            led.group().transferLeadership(Optional.empty());
            return shard.leader().filter(now -> !now.equals(before)).isPresent();
          });
    }
  }

  /** Checks that all entities take writes, and that each node has their newest events. */
  private void assertAllIsWell() {
    until("all entities take writes", () -> logs.write(PATIENCE), List::isEmpty);
    until("health names nothing", () -> problems("node-1"), String::isEmpty);
    for (String id : logs.ids) {
      int count = logs.acknowledged(id);
      assertThat(logs.read(id)).isEqualTo(count);
      ReadEvents.Builder newest =
          ReadEvents.newBuilder().setPersistenceId("Log|" + id).setFrom(count).setTo(count);
      for (String node : cluster.nodes()) {
        Shard shard = shards(node).of("Log|" + id);
        until(
            node + " has event " + count + " of " + id,
            () -> get(shard.readHere(Query.newBuilder().setEvents(newest).build())),
            (Page page) -> page.getItemsCount() == 1);
      }
    }
  }

  private Optional<String> ask(ActorRef<Notebook.Write> notebook, String line, Duration timeout) {
    return get(
        AskPattern.<Notebook.Write, String>ask(
                notebook,
                reply -> new Notebook.Write(line, reply),
                timeout,
                cluster.system().scheduler())
            .handle((lines, failure) -> Optional.ofNullable(lines)));
  }

  private Shards shards(String node) {
    return get(StoreNode.get(cluster.system(node)).shards().open());
  }

  private boolean says(String node, String problem) {
    return problems(node).lines().anyMatch(line -> line.startsWith(problem));
  }

  private String problems(String node) {
    return String.join(
        "\n", ShardingAdmin.get(cluster.system(node)).health().orElseThrow().problems());
  }
}
