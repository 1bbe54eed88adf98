package io.troupe.sharding;

import static io.troupe.sharding.StoredAccounts.NODES;
import static io.troupe.sharding.TestEngine.NATIVE;
import static io.troupe.sharding.TestEngine.ROCKSDB;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.shard.database.EngineChange;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Nodes are restarted with another engine. {@link InterruptedEngineChangeTest} has each step. */
@Tag("full")
class ChangedEngineTest {
  private static final String ALONE = "node-1";

  @TempDir Path directory;

  @Test
  void a_cluster_changes_node_by_node_and_back_under_load() throws IOException {
    try (StoredAccounts accounts = filled(NODES, "")) {
      for (TestEngine engine : List.of(ROCKSDB, NATIVE)) {
        for (String node : NODES) {
          changeUnderLoad(accounts, node, engine);
        }
      }
    }
  }

  private void changeUnderLoad(StoredAccounts accounts, String node, TestEngine engine)
      throws IOException {
    String other = StoredAccounts.after(node);
    AtomicBoolean isOver = new AtomicBoolean();
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> {
              while (!isOver.get()) {
                accounts.assertServed(other);
              }
            },
            task -> new Thread(task).start());
    try {
      accounts.cluster.stop(node);
      try (HeldCopy copy = new HeldCopy(accounts, node, engine)) {
        copy.awaitShown();
        accounts.assertServed(other);
        if (node.equals(NODES.get(0))) {
          awaitProblem(accounts, other, node + " says: this node copies its state");
          assertThat(get(admin(accounts, other).canStop(new NodeId(other))).isYes()).isFalse();
        }
      }
      assertRunsOn(engine, accounts, node);
      until(node + " is ready", () -> admin(accounts, node).readiness().isYes());
    } finally {
      isOver.set(true);
    }
    get(load);
  }

  @Test
  void the_only_node_keeps_its_state_through_a_disk_without_room_and_a_change_in_each_direction()
      throws IOException {
    try (StoredAccounts accounts = filled(List.of(ALONE), "")) {
      Path ballast = accounts.stateOf(ALONE).resolve("db/ballast");
      try (RandomAccessFile sparse = new RandomAccessFile(ballast.toFile(), "rw")) {
        sparse.setLength(directory.toFile().getTotalSpace());
      }
      restart(accounts, ROCKSDB.settings());
      assertRunsOn(NATIVE, accounts, ALONE);
      awaitProblem(
          accounts,
          ALONE,
          "runs on leveldb although troupe.sharding.state.engine is rocksdb: the copy needs");
      Files.delete(ballast);

      for (TestEngine engine : List.of(ROCKSDB, NATIVE)) {
        restart(accounts, engine.settings());
        assertRunsOn(engine, accounts, ALONE);
        assertThat(accounts.problems(ALONE)).noneMatch(line -> line.contains("state.engine"));
      }
    }
  }

  @Test
  void a_node_whose_copy_meets_damage_is_repaired_into_the_new_engine() throws IOException {
    try (StoredAccounts accounts = filled(NODES, "troupe.sharding.state.scan-rate = 0")) {
      accounts.cluster.stop("node-3");
      DamagedStateTest.flipBits(accounts.stateOf("node-3"));

      accounts.cluster.startUnready("node-3", ROCKSDB.settings());

      accounts.shards("node-3");
      until("it is repaired", () -> accounts.problems("node-3"), List::isEmpty);
      assertRunsOn(ROCKSDB, accounts, "node-3");
    }
  }

  private StoredAccounts filled(List<String> nodes, String settings) {
    StoredAccounts accounts = new StoredAccounts(directory, nodes.size(), NATIVE, settings);
    accounts.depositUntilCompacted(nodes, 2 * StoredAccounts.ACCOUNTS);
    return accounts;
  }

  /** Kills the only node in the middle of deposits. */
  private static void restart(StoredAccounts accounts, String settings) {
    accounts.deposit(ALONE);
    accounts.cluster.kill(ALONE);
    accounts.cluster.startUnready(ALONE, settings);
  }

  private static void assertRunsOn(TestEngine engine, StoredAccounts accounts, String node)
      throws IOException {
    accounts.assertServed(node);
    accounts.assertWhole(node);
    assertThat(StateDatabase.engineOf(accounts.stateOf(node))).isEqualTo(engine.configuredName());
    assertThat(accounts.stateOf(node).toFile().list())
        .isSubsetOf("identity", "lock", "store", "db", "cut");
  }

  private static void awaitProblem(StoredAccounts accounts, String node, String words) {
    until(
        "health says: " + words,
        () -> accounts.problems(node).toString(),
        all -> all.contains(words));
  }

  private static ShardingAdmin admin(StoredAccounts accounts, String node) {
    return ShardingAdmin.get(accounts.cluster.system(node));
  }

  /** Starts a node, and holds its copy where it logs that it has passed the middle. */
  private static final class HeldCopy extends UnsynchronizedAppenderBase<ILoggingEvent>
      implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(EngineChange.class);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final String state;
    private final ShardingAdmin admin;

    private HeldCopy(StoredAccounts accounts, String node, TestEngine engine) throws IOException {
      state = accounts.stateOf(node).toRealPath().toString();
      start();
      logger.setLevel(Level.INFO);
      logger.setAdditive(false);
      logger.addAppender(this);
      admin = ShardingAdmin.get(accounts.cluster.startUnready(node, engine.settings()));
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (event.getFormattedMessage().contains(state)
          && isPastMiddle(event.getFormattedMessage())) {
        released.join();
      }
    }

    private static boolean isPastMiddle(String line) {
      return line.matches("(?s).*copies its state to .*: [5-9][05] % done.*");
    }

    private void awaitShown() {
      until(
          "readiness shows the progress",
          () -> admin.readiness().toString(),
          HeldCopy::isPastMiddle);
      assertThat(admin.liveness().isYes()).isTrue();
    }

    @Override
    public void close() {
      released.complete(true);
      logger.detachAppender(this);
      logger.setAdditive(true);
      logger.setLevel(null);
    }
  }
}
