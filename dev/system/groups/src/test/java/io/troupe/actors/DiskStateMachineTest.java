package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group whose machine keeps its state on disk. */
@Tag("ci")
class DiskStateMachineTest {
  private static final int WRITE_BUFFER_BYTES = 64 << 10;
  private static final String LINE = "x".repeat(100);
  private static final String LONG_LINE = "x".repeat(1000);

  @TempDir Path directory;

  private StateDatabase open(String node) throws IOException {
    return StateDirectory.open(
        directory.resolve("state-" + node), StateOptions.ofBuffer(WRITE_BUFFER_BYTES));
  }

  private static long snapshots(Path node) throws IOException {
    try (Stream<Path> files = Files.list(node.resolve("snapshots/ledger"))) {
      return files.filter(file -> file.toString().endsWith(".snapshot")).count();
    }
  }

  @Test
  void a_start_applies_only_what_the_disk_lacks_and_the_log_is_compacted_without_a_snapshot()
      throws IOException {
    String often = "troupe.raft { snapshot-after-bytes = 2 KiB, retained-bytes = 0 }";
    AtomicInteger calls = new AtomicInteger();
    long compactedTo;
    try (StateDatabase database = open("node-1");
        TestNode node =
            new TestNode(directory.resolve("node"), often, DiskLedger.group(database, calls))) {
      node.writeLines(3_000);
      until("compaction", () -> node.status().snapshotIndex() > 1_000);
      compactedTo = node.status().snapshotIndex();
      assertThat(snapshots(directory.resolve("node"))).isZero();
    }
    assertThat(calls).hasValue(3_000);

    calls.set(0);
    try (StateDatabase database = open("node-1");
        TestNode node =
            new TestNode(directory.resolve("node"), often, DiskLedger.group(database, calls))) {
      assertThat(node.read("size")).isEqualTo("3000");
      assertThat(node.read("1")).contains(LINE);
      assertThat(node.write("+last")).isEqualTo("3001");
      assertThat(node.read("3001")).isEqualTo("+last");
    }
    assertThat(calls.get()).isBetween(1, 3_001 - (int) compactedTo + 10);
  }

  @Test
  void a_replica_that_was_away_for_long_gets_the_state_from_the_disk_of_the_leader()
      throws IOException {
    String often =
        "troupe.groups.ledger.raft"
            + " { snapshot-after-bytes = 2 KiB, retained-bytes = 0, max-log-bytes = 256 KiB }";
    Map<String, StateDatabase> databases = new TreeMap<>();
    try (LedgerCluster cluster = LedgerCluster.build(directory, 3, often)) {
      for (String node : new String[] {"node-1", "node-2", "node-3"}) {
        databases.put(node, open(node));
      }

      databases.forEach(
          (node, database) -> cluster.start(node, DiskLedger.group(database, new AtomicInteger())));
      cluster.writeUntilCommitted("node-1", "first");
      cluster.stop("node-3");
      String leader = cluster.awaitLeader();
      until(
          "compaction of more than both nodes may keep for the third",
          () -> {
            for (int i = 0; i < 10; i++) {
              cluster.writeUntilCommitted(leader, LONG_LINE);
            }
            // Either may lead when the third comes back.
            return Stream.of("node-1", "node-2")
                .allMatch(node -> cluster.status(node).snapshotIndex() > 270);
          });

      AtomicInteger calls = new AtomicInteger();
      StateDatabase late = Optional.ofNullable(databases.get("node-3")).orElseThrow();
      cluster.start("node-3", DiskLedger.group(late, calls));

      String size = cluster.read(leader, "size");
      until("the state at node-3", () -> localRead(cluster, "node-3", "size").equals(size));
      assertThat(localRead(cluster, "node-3", "80")).isEqualTo(LONG_LINE);
      assertThat(calls.get()).isLessThan(Integer.parseInt(size) - 200);
    } finally {
      for (StateDatabase database : databases.values()) {
        database.close();
      }
    }
  }

  @Test
  void a_state_on_disk_is_deleted_with_its_group() throws IOException {
    try (StateDatabase database = open("node-1")) {
      AtomicInteger calls = new AtomicInteger();
      try (TestNode node =
          new TestNode(directory.resolve("node"), "", DiskLedger.group(database, calls))) {
        node.writeLines(10);

        get(node.group.destroy());

        until("deletion", () -> isEmpty(database));
      }
    }
  }

  @Test
  void the_leader_waits_between_large_writes_if_the_machine_asks_for_a_pause() throws IOException {
    try (StateDatabase database = open("node-1");
        TestNode node =
            new TestNode(
                directory.resolve("node"), "", DiskLedger.group(database, new AtomicInteger()))) {
      String large = DiskLedger.SLOW + LONG_LINE.repeat(20);
      node.write(large);
      long began = System.nanoTime();

      for (int write = 0; write < 6; write++) {
        node.write(large);
      }

      assertThat(Duration.ofNanos(System.nanoTime() - began))
          .isGreaterThan(DiskLedger.PAUSE.multipliedBy(4));
    }
  }

  private static boolean isEmpty(StateDatabase database) {
    AtomicInteger keys = new AtomicInteger();
    database.scan(new byte[0], (key, value) -> keys.incrementAndGet() < 1);
    return keys.get() == 0;
  }

  private static String localRead(LedgerCluster cluster, String node, String query) {
    Outcome<String> outcome = get(cluster.group(node).readLocal(query));
    return outcome.match(Outcome.Committed::reply, rejected -> "", unknown -> "");
  }
}
