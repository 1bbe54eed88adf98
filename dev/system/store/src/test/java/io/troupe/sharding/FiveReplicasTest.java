package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Jobs;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.ring.Placement;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes go from three replicas to five and back, while clients write. */
@Tag("full")
class FiveReplicasTest {
  private static final String SYSTEM = "five";
  private static final List<String> IDS =
      IntStream.range(0, 12).mapToObj(it -> "id-" + it).toList();

  /** With this lease, a busy machine costs no leader, and so no plain ask. */
  private static final String SETTINGS = "troupe { sharding.shards = 3, gateway.lease = 4s }\n";

  @TempDir Path directory;
  private long balance;

  @Test
  void three_replicas_become_five_which_survive_two_kills_and_become_three_again() {
    URI backups = directory.resolve("backups").toUri();
    try (LoggedWarnings warnings = new LoggedWarnings(SYSTEM);
        Rig cluster =
            Rig.of(3, directory.resolve("old"))
                .settings(SETTINGS)
                .systemName(SYSTEM)
                .onStart(Accounts::init)
                .start()) {
      ActorSystem<?> client = cluster.system("node-3");
      ShardingAdmin admin = ShardingAdmin.get(client);
      depositIntoAll(client);
      Jobs.done(admin.backup(backups, true, progress -> {}));
      cluster.start("node-4");
      cluster.start("node-5");
      awaitFiveSoundNodes(cluster);

      changeUnderLoad(client, 5);
      cluster.kill("node-1");
      cluster.kill("node-2");
      // A plain ask that is on its way to a dead node is lost.
      untilAsserted(() ->
          assertThat(get(admin.status()).leaders().values())
              .hasSize(3)
              .allMatch(leader -> cluster.running().contains(leader.value())));
      depositIntoAll(client);
      assertThat(get(admin.setReplicas(3, progress -> {})))
          .isInstanceOf(AdminResult.Refused.class)
          .asString()
          .contains("node-1 is away");

      cluster.start("node-1", "troupe.sharding.replicas = 3");
      cluster.start("node-2", "troupe.sharding.replicas = 5");
      awaitFiveSoundNodes(cluster);
      assertThat(cluster.systems()).allMatch(node -> placement(node).replicas() == 5);
      assertThat(warnings.lines()).noneMatch(line -> line.contains("correct the configuration"));

      changeUnderLoad(client, 3);
      Jobs.done(admin.backup(backups, false, progress -> {}));
    }

    String restoring = "troupe.sharding { shards = 2, replicas = 1, bootstrap = command }";
    try (Rig cluster =
        Rig.of(1, directory.resolve("new"))
            .settings(restoring)
            .onStart(Accounts::init)
            .startUnready()) {
      ActorSystem<?> node = cluster.system("node-1");
      Jobs.done(ShardingAdmin.get(node).restore(backups, progress -> {}));
      assertThat(placement(node).replicas()).isEqualTo(1);
      depositIntoAll(node);
    }
  }

  /** A node that answers late on a busy machine causes a refusal, so the operator asks again. */
  private void changeUnderLoad(ActorSystem<?> node, int replicas) {
    until(
        replicas + " replicas",
        () -> {
          CompletableFuture<AdminResult<Placement>> change =
              ShardingAdmin.get(node).setReplicas(replicas, progress -> {}).toCompletableFuture();
          do {
            depositIntoAll(node);
          } while (!change.isDone());
          return change.join();
        },
        AdminResult.Done.class::isInstance);
    assertThat(placement(node).table().replicas()).allMatch(row -> row.size() == replicas);
  }

  private void depositIntoAll(ActorSystem<?> node) {
    balance++;
    IDS.forEach(id -> assertThat(Accounts.deposit(node, id, 1)).as(id).isEqualTo(balance));
  }

  private static void awaitFiveSoundNodes(Rig cluster) {
    for (ActorSystem<?> node : cluster.systems()) {
      untilAsserted(() -> {
        assertThat(ShardingAdmin.get(node).readiness().reasons()).isEmpty();
        assertThat(placement(node).members()).hasSize(5);
        assertThat(placement(node).moves()).isEmpty();
      });
    }
  }

  private static Placement placement(ActorSystem<?> node) {
    return get(ShardingAdmin.get(node).status()).placement();
  }
}
