package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaReport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SlowMachineTest {
  private final Semaphore blocked = new Semaphore(0);
  private final Semaphore released = new Semaphore(0);

  @TempDir Path directory;

  /** The threads of the dispatcher are shared by all groups; this node has one of them. */
  @Test
  void machines_that_block_do_not_hold_up_the_other_groups_not_even_the_first_time()
      throws InterruptedException {
    String oneThread =
        """
        troupe.dispatcher.fork-join-executor.parallelism-max = 1
        troupe.client.request-timeout = 60s
        """;
    try (TestNode node = new TestNode(directory, oneThread)) {
      List<Group<String, String, String>> slow =
          Stream.of("slow-1", "slow-2", "slow-3").map(name -> start(node, name)).toList();

      for (int time = 0; time < 2; time++) {
        List<CompletionStage<Outcome<String>>> outcomes =
            slow.stream().map(group -> group.write("block")).toList();
        try {
          assertThat(blocked.tryAcquire(slow.size(), 20, TimeUnit.SECONDS)).isTrue();
          for (int i = 1; i <= 50; i++) {
            assertThat(node.write("+a")).isEqualTo(String.valueOf(50 * time + i));
          }
        } finally {
          released.release(slow.size());
        }
        outcomes.forEach(outcome -> assertThat(get(outcome)).isInstanceOf(Outcome.Committed.class));
      }
    }
  }

  /** Shards are such machines, and share these threads with the application's. */
  @Test
  void machines_on_disk_that_block_in_any_call_hold_up_only_themselves()
      throws InterruptedException {
    String oneThreadEach =
        """
        troupe.disk-machine-dispatcher.thread-pool-executor.fixed-pool-size = 1
        troupe.io-dispatcher.thread-pool-executor.fixed-pool-size = 1
        troupe.raft { snapshot-after-bytes = 1, retained-bytes = 0 }
        troupe.client.request-timeout = 60s
        """;
    try (TestNode node = new TestNode(directory, oneThreadEach)) {
      try {
        for (String call : List.of("open", "apply", "durableIndex")) {
          startOnDisk(node, call).write("a");
          assertThat(blocked.tryAcquire(20, TimeUnit.SECONDS)).as(call).isTrue();
        }
        start(node, "slow-snapshot").write("quick");
        assertThat(blocked.tryAcquire(20, TimeUnit.SECONDS)).as("snapshot").isTrue();

        assertThat(get(startOnDisk(node, "none").write("a"))).isInstanceOf(Outcome.Committed.class);
      } finally {
        released.release(Short.MAX_VALUE);
      }
    }
  }

  @Test
  void a_leader_whose_state_on_disk_hangs_is_replaced_while_its_journal_works() {
    try (LedgerCluster cluster =
        LedgerCluster.build(
            directory, 3, "troupe { raft.disk-stall-timeout = 1s, client.request-timeout = 2s }")) {
      Map<String, SlowOnDisk> machines = new ConcurrentHashMap<>();

      for (String node : List.of("node-1", "node-2", "node-3")) {
        machines.put(node, new SlowOnDisk("none"));
        cluster.start(
            node,
            ReplicatedGroup.onDisk(
                "ledger", () -> machines.get(node), Codec.utf8(), Codec.utf8(), Codec.utf8()));
      }
      String leader = cluster.awaitLeader();
      String other = cluster.anyBut(leader);
      try {
        machines.get(leader).slowCall = "apply";

        cluster.writeUntilCommitted(other, "a");

        assertThat(cluster.status(other).leader().map(Object::toString))
            .isNotEqualTo(Optional.of(leader));
      } finally {
        released.release(Short.MAX_VALUE);
      }
    }
  }

  /** Other nodes go by the report when they choose a leader, or let a node stop. */
  @Test
  void a_replica_that_reads_its_snapshot_reports_at_once_that_it_does_not_keep_up()
      throws InterruptedException {
    String settings =
        """
        troupe.raft { snapshot-after-bytes = 1, retained-bytes = 0, max-log-bytes = 4 KiB }
        troupe.client.request-timeout = 60s
        """;
    try (LedgerCluster cluster = LedgerCluster.build(directory, 3, settings)) {
      List.of("node-1", "node-2", "node-3")
          .forEach(node -> cluster.start(node, slowLedger("none")));
      cluster.writeUntilCommitted("node-3", "a");
      cluster.stop("node-3");
      until(
          "compaction of more than is kept for node-3",
          () -> {
            cluster.writeUntilCommitted("node-1", "a".repeat(500));
            return Stream.of("node-1", "node-2")
                .allMatch(node -> cluster.status(node).snapshotIndex() > 40);
          });
      cluster.start("node-3", slowLedger("restore"));
      HostedGroup<?, ?, ?> late = (HostedGroup<?, ?, ?>) cluster.group("node-3");
      try {
        assertThat(blocked.tryAcquire(20, TimeUnit.SECONDS)).isTrue();

        assertThat(get(late.report()).orElseThrow().keepsUp()).isFalse();
      } finally {
        released.release(Short.MAX_VALUE);
      }
      until("it keeps up", () -> get(late.report()).filter(ReplicaReport::keepsUp).isPresent());
    }
  }

  private ReplicatedGroup<String, String, String> slowLedger(String slowCall) {
    return ReplicatedGroup.onDisk(
        "ledger", () -> new SlowOnDisk(slowCall), Codec.utf8(), Codec.utf8(), Codec.utf8());
  }

  private Group<String, String, String> startOnDisk(TestNode node, String slowCall) {
    return Troupe.get(node.kit.system())
        .start(
            ReplicatedGroup.onDisk(
                "slow-" + slowCall.toLowerCase(Locale.ROOT),
                () -> new SlowOnDisk(slowCall),
                Codec.utf8(),
                Codec.utf8(),
                Codec.utf8()),
            ConfigFactory.parseString("voters = [node-1]"));
  }

  private void block() {
    blocked.release();
    released.acquireUninterruptibly();
  }

  private Group<String, String, String> start(TestNode node, String name) {
    return Troupe.get(node.kit.system())
        .start(
            ReplicatedGroup.of(name, Slow::new, Codec.utf8(), Codec.utf8(), Codec.utf8()),
            ConfigFactory.parseString("voters = [node-1]"));
  }

  /** The command "block", and writing a snapshot, last until the test ends them. */
  private final class Slow implements StateMachine<String, String, String> {
    @Override
    public String apply(String command, long index) {
      if (command.equals("block")) {
        block();
      }
      return "";
    }

    @Override
    public String query(String query) {
      return "";
    }

    @Override
    public SnapshotWriter snapshot() {
      return out -> block();
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  /** Has no state. One kind of call lasts until the test ends it. */
  private final class SlowOnDisk implements DiskStateMachine<String, String, String> {
    private volatile String slowCall;
    private long applied;

    private SlowOnDisk(String slowCall) {
      this.slowCall = slowCall;
      called("open");
    }

    private void called(String call) {
      if (call.equals(slowCall)) {
        block();
      }
    }

    @Override
    public String apply(String command, long index) {
      called("apply");
      return "";
    }

    @Override
    public String query(String query) {
      return "";
    }

    @Override
    public long appliedIndex() {
      return applied;
    }

    @Override
    public void commit(long index) {
      applied = index;
    }

    @Override
    public long durableIndex() {
      called("durableIndex");
      return applied;
    }

    @Override
    public FrozenState freeze() {
      byte[] state = ByteBuffer.allocate(Long.BYTES).putLong(applied).array();
      return () -> new ByteArrayInputStream(state);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      called("restore");
      applied = ByteBuffer.wrap(snapshot.readAllBytes()).getLong();
    }

    @Override
    public void destroy() {}
  }
}
