package io.troupe.sharding;

import static io.troupe.sharding.StoredAccounts.NODES;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.read.ListAppender;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.DatabaseOptions;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.database.StateConversion;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Nodes start on a state in LevelDB. {@code ConversionTest} has each step, and the compatibility
 * tests have the directories of the releases.
 */
@Tag("full")
class ConvertedStateTest {
  private static final String ALONE = "node-1";

  @TempDir Path directory;

  @Test
  void a_cluster_converts_node_by_node_under_load() throws IOException {
    try (StoredAccounts accounts = filled(NODES, "")) {
      for (String node : NODES) {
        convertUnderLoad(accounts, node);
      }
    }
  }

  private void convertUnderLoad(StoredAccounts accounts, String node) throws IOException {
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
      stopOnLeveldb(accounts, node);
      try (HeldCopy copy = new HeldCopy(accounts, node)) {
        copy.awaitShown();
        accounts.assertServed(other);
        if (node.equals(NODES.get(0))) {
          awaitProblem(accounts, other, node + " says: this node converts its state");
          assertThat(get(admin(accounts, other).canStop(new NodeId(other))).isYes()).isFalse();
        }
      }
      assertConverted(accounts, node);
      until(node + " is ready", () -> admin(accounts, node).readiness().isYes());
    } finally {
      isOver.set(true);
    }
    get(load);
  }

  @Test
  void the_only_node_ends_and_changes_nothing_while_it_lacks_room_or_meets_damage()
      throws IOException {
    try (StoredAccounts accounts = filled(List.of(ALONE), "")) {
      Path files = stopOnLeveldb(accounts, ALONE).resolve("db");
      try (RandomAccessFile sparse =
          new RandomAccessFile(files.resolve("ballast").toFile(), "rw")) {
        sparse.setLength(directory.toFile().getTotalSpace());
      }
      assertEnds(accounts, "the copy needs");
      Files.delete(files.resolve("ballast"));

      DamagedStateTest.flipBits(files.getParent());
      assertEnds(accounts, "No other node has these shards");
      DamagedStateTest.flipBits(files.getParent());

      accounts.cluster.startUnready(
          ALONE, "troupe.sharding.state { engine = leveldb, native = on }");
      assertConverted(accounts, ALONE);
    }
  }

  private static void assertEnds(StoredAccounts accounts, String reason) throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger(StoreNode.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try {
      Throwable refusal =
          catchThrowable(() -> get(accounts.cluster.startUnready(ALONE).getWhenTerminated()));
      String said =
          refusal != null
              ? refusal.toString()
              : log.list.stream()
                  .map(ILoggingEvent::getThrowableProxy)
                  .filter(Objects::nonNull)
                  .map(it -> it.getMessage())
                  .toList()
                  .toString();
      assertThat(said).contains("could not be converted", reason);
      if (refusal == null) {
        accounts.cluster.stop(ALONE);
      }
    } finally {
      logger.detachAppender(log);
    }
    assertThat(StateDirectory.isOutdated(accounts.stateOf(ALONE))).isTrue();
  }

  @Test
  void a_node_whose_copy_meets_damage_is_repaired_into_the_new_format() throws IOException {
    try (StoredAccounts accounts = filled(NODES, "troupe.sharding.state.scan-rate = 0")) {
      DamagedStateTest.flipBits(stopOnLeveldb(accounts, "node-3"));

      accounts.cluster.startUnready("node-3");

      accounts.shards("node-3");
      until("it is repaired", () -> accounts.problems("node-3"), List::isEmpty);
      assertConverted(accounts, "node-3");
    }
  }

  private StoredAccounts filled(List<String> nodes, String settings) {
    StoredAccounts accounts = new StoredAccounts(directory, nodes.size(), settings);
    accounts.depositUntilCompacted(nodes, 2 * StoredAccounts.ACCOUNTS);
    return accounts;
  }

  /** Stops a node, and gives it the files of an earlier release. Returns their directory. */
  private static Path stopOnLeveldb(StoredAccounts accounts, String node) throws IOException {
    Path state = accounts.stateOf(node);
    accounts.cluster.stop(node);
    Puts entries = new Puts();
    try (StateDatabase database = StateDirectory.open(state, StateOptions.ofBuffer(1 << 20))) {
      database.scan(
          new byte[0],
          (key, value) -> {
            entries.put(
                key, CheckedValue.seal(key, CheckedValue.head(0, value.remaining()).put(value)));
            return true;
          });
    }
    try (Database leveldb =
        FoundDatabase.create(state.resolve("db"), DatabaseOptions.of(true, 16 << 20))) {
      leveldb.write(List.of(entries));
      leveldb.makeTable();
    }
    DurableFile.write(state.resolve("store"), out -> out.write("state-format=2\n".getBytes(UTF_8)));
    return state;
  }

  private static void assertConverted(StoredAccounts accounts, String node) throws IOException {
    accounts.assertServed(node);
    accounts.assertWhole(node);
    assertThat(StateDirectory.isOutdated(accounts.stateOf(node))).isFalse();
    assertThat(accounts.stateOf(node).toFile().list())
        .isSubsetOf("identity", "lock", "store", "db");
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
    private final Logger logger = (Logger) LoggerFactory.getLogger(StateConversion.class);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final String state;
    private final ShardingAdmin admin;

    private HeldCopy(StoredAccounts accounts, String node) throws IOException {
      state = accounts.stateOf(node).toRealPath().toString();
      start();
      logger.setLevel(Level.INFO);
      logger.setAdditive(false);
      logger.addAppender(this);
      admin = ShardingAdmin.get(accounts.cluster.startUnready(node));
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (event.getFormattedMessage().contains(state)
          && isPastMiddle(event.getFormattedMessage())) {
        released.join();
      }
    }

    private static boolean isPastMiddle(String line) {
      return line.matches("(?s).*converts its state to .*: [5-9][05] % done.*");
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
