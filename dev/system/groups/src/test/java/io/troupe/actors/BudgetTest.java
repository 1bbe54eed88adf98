package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Outcome.Committed;
import io.troupe.testkit.multijvm.Waiting;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The groups of a node share its journal and its memory, and none can stop another. */
@Tag("full")
class BudgetTest {
  private static final String COMMAND = "x".repeat(30_000);

  /** The leader refuses what has waited for half of this, and 200 syncs in a row can be slow. */
  private static final String PATIENT = "troupe.client.request-timeout = 120s\n";

  @TempDir Path directory;

  @Test
  void groups_that_write_more_at_once_than_the_journal_takes_wait_for_it() {
    String small =
        """
        troupe.persistence.leveldb.journal.max-queued-bytes = 64KiB
        troupe.client.max-frame-bytes = 32KiB
        """;
    try (TestNode node = new TestNode(directory, PATIENT + small)) {
      List<Group<String, String, String>> groups = start(node, 20);

      assertThat(write(groups, 10)).hasSize(200).allMatch(Committed.class::isInstance);
    }
  }

  @Test
  void a_group_at_rest_compacts_its_log_when_others_need_the_room_and_loses_nothing() {
    String small = PATIENT + "troupe.budget.log-bytes = 1MiB";
    try (TestNode node = new TestNode(directory, small)) {
      List<Group<String, String, String>> groups = start(node, 3);
      write(groups.subList(0, 1), 30);
      assertThat(snapshotIndex(groups.get(0))).isZero();

      write(groups.subList(1, 3), 30);

      until("snapshot of the first group", () -> snapshotIndex(groups.get(0)) > 0);
    }
    try (TestNode node = new TestNode(directory, small)) {
      assertThat(start(node, 3)).map(BudgetTest::count).containsExactly("30", "30", "30");
    }
  }

  @Test
  void a_heap_of_256_mib_takes_a_burst_of_30_mib() {
    try (TestNode node = new TestNode(directory, PATIENT + "troupe-simulation.heap = 256 MiB")) {
      CompletableFuture<Void> sent = new CompletableFuture<>();
      Group<String, String, String> group =
          Troupe.get(node.kit.system())
              .start(
                  ReplicatedGroup.of(
                      "held",
                      () -> new Counter(sent::join),
                      Codec.utf8(),
                      Codec.utf8(),
                      Codec.utf8()),
                  ConfigFactory.parseString("voters = [node-1]"));
      String command = "x".repeat(10 << 10);

      List<CompletionStage<Outcome<String>>> writes =
          IntStream.range(0, 3_000).mapToObj(i -> group.write(command)).toList();
      sent.complete(null);

      assertThat(writes.stream().map(Waiting::get).filter(Committed.class::isInstance).count())
          .isEqualTo(3_000);
    }
  }

  private static List<Group<String, String, String>> start(TestNode node, int count) {
    List<Group<String, String, String>> groups =
        IntStream.range(0, count)
            .mapToObj(i ->
                ReplicatedGroup.of(
                    "counter-" + i,
                    () -> new Counter(() -> {}),
                    Codec.utf8(),
                    Codec.utf8(),
                    Codec.utf8()))
            .map(group ->
                Troupe.get(node.kit.system())
                    .start(group, ConfigFactory.parseString("voters = [node-1]")))
            .toList();
    groups.forEach(BudgetTest::count);
    return groups;
  }

  private static List<Outcome<String>> write(
      List<Group<String, String, String>> groups, int times) {
    List<CompletionStage<Outcome<String>>> writes = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      groups.forEach(group -> writes.add(group.write(COMMAND)));
    }
    return writes.stream().map(Waiting::get).toList();
  }

  private static String count(Group<String, String, String> group) {
    return ((Committed<String>) get(group.read(""))).reply();
  }

  private static long snapshotIndex(Group<?, ?, ?> group) {
    return get(group.status()).snapshotIndex();
  }

  /** Counts its commands, so that its state stays small. */
  private static final class Counter implements StateMachine<String, String, String> {
    private final Runnable beforeEach;
    private int count;

    Counter(Runnable beforeEach) {
      this.beforeEach = beforeEach;
    }

    @Override
    public String apply(String command, long index) {
      beforeEach.run();
      count++;
      return "";
    }

    @Override
    public String query(String query) {
      return String.valueOf(count);
    }

    @Override
    public SnapshotWriter snapshot() {
      byte[] frozen = ByteBuffer.allocate(Integer.BYTES).putInt(count).array();
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      count = new DataInputStream(snapshot).readInt();
    }
  }
}
