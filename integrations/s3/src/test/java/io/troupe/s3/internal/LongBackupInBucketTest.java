package io.troupe.s3.internal;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A backup of some minutes on three real nodes, beside a writer. */
@Isolated
@EnabledIfSystemProperty(
    named = "weed",
    matches = ".+",
    disabledReason = "needs SeaweedFS and -Pseaweedfs: see docs/internals/testing.md")
class LongBackupInBucketTest {
  private static final URI TARGET = URI.create("s3://" + SeaweedServer.BUCKET + "/shop");
  private static final int LARGE_STATES = 1_000;
  private static final String LARGE = "x".repeat(100_000);

  /** The writes go round so many counters, so their number tells the revision of each. */
  private static final int COUNTERS = 50;

  @TempDir private Path directory;
  private long writes;

  @AfterEach
  void forgetServer() {
    SeaweedServer.settings(0).keySet().forEach(System::clearProperty);
  }

  @Test
  void it_outlasts_two_minutes_of_errors_and_a_rolling_restart(@TempDir Path ofServer)
      throws IOException {
    try (SeaweedServer server = new SeaweedServer(ofServer);
        FaultyProxy proxy = new FaultyProxy(server.port())) {
      SeaweedServer.settings(proxy.port()).forEach(System::setProperty);
      long writesBefore;
      try (TestCluster old = start("old", 3, "troupe.sharding.backup.max-rate = 512 KiB")) {
        for (int id = 0; id < LARGE_STATES; id++) {
          get(states(old.system("node-1")).upsertObject("Large|" + id, 1, LARGE, ""));
        }
        for (String node : old.nodes()) {
          CompletableFuture<AdminResult<Backup>> interrupted = backUp(old.system(node));
          writeUntilUploaded(old, proxy, proxy.uploadedBytes() + (22 << 20));
          if (node.equals("node-2")) {
            proxy.goAway(Duration.ofMinutes(2));
            writeUntil(old, () -> !proxy.isAway());
            writeUntilUploaded(old, proxy, proxy.uploadedBytes() + (8 << 20));
          }
          assertThat(interrupted).isNotDone();
          old.stop(node);
          ShardingAdmin restarted = ShardingAdmin.get(old.start(node));
          Waiting.until("the node is ready", () -> restarted.readiness().isYes());
        }
        writesBefore = writes;
        CompletableFuture<AdminResult<Backup>> last = backUp(old.system("node-1"));
        writeUntil(old, last::isDone);
        assertThat(last.join()).isInstanceOf(AdminResult.Done.class);
      }
      long bytes = Backups.list(TARGET, why -> {}).get(0).bytes();
      System.out.printf("uploaded %,d bytes for a backup of %,d%n", proxy.uploadedBytes(), bytes);
      assertThat(proxy.uploadedBytes()).isLessThanOrEqualTo(bytes * 3 / 2);
      requireOneMoment(writesBefore);
    }
  }

  private void requireOneMoment(long writesAtLeast) {
    try (TestCluster fresh =
        TestCluster.in(directory.resolve("new"))
            .size(1)
            .settings("troupe.sharding { shards = 5, bootstrap = command }")
            .build()) {
      ActorSystem<?> node = fresh.start("node-1");
      assertThat(get(ShardingAdmin.get(node).restore(TARGET, progress -> {})))
          .isInstanceOf(AdminResult.Done.class);
      List<Long> revisions =
          IntStream.range(0, COUNTERS)
              .mapToObj(id -> get(states(node).getObject("Counter|" + id)).revision())
              .toList();
      long held = revisions.stream().mapToLong(it -> it).sum();
      assertThat(held).isBetween(writesAtLeast, writes);
      assertThat(revisions)
          .isEqualTo(
              IntStream.range(0, COUNTERS)
                  .mapToObj(id -> (held + COUNTERS - 1 - id) / COUNTERS)
                  .toList());
      assertThat(IntStream.range(0, LARGE_STATES))
          .allMatch(
              id -> get(states(node).getObject("Large|" + id)).value().equals(Optional.of(LARGE)));
    }
  }

  private TestCluster start(String name, int size, String settings) {
    return TestCluster.in(directory.resolve(name))
        .size(size)
        .settings(settings)
        .onStart(ReplicatedSharding::get)
        .start();
  }

  private static CompletableFuture<AdminResult<Backup>> backUp(ActorSystem<?> node) {
    return ShardingAdmin.get(node).backup(TARGET, true, progress -> {}).toCompletableFuture();
  }

  private void writeUntilUploaded(TestCluster cluster, FaultyProxy proxy, long bytes) {
    writeUntil(cluster, () -> proxy.uploadedBytes() >= bytes);
  }

  private void writeUntil(TestCluster cluster, BooleanSupplier condition) {
    Waiting.until(
        "the backup goes on",
        Duration.ofMinutes(5),
        () -> {
          get(
              states(cluster.system("node-3"))
                  .upsertObject(
                      "Counter|" + writes % COUNTERS, writes / COUNTERS + 1, "count", ""));
          writes++;
          return Optional.of(true).filter(any -> condition.getAsBoolean());
        });
  }

  @SuppressWarnings("unchecked") // a store takes any object
  private static DurableStateUpdateStore<Object> states(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, "troupe.sharding.durable-state");
  }
}
