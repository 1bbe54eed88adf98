package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ManyGroupsTest {
  private static final int GROUPS = 300;
  private static final Config VOTERS =
      ConfigFactory.parseString("voters = [node-1, node-2, node-3]");

  private static final Executor SOON = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  @TempDir Path directory;

  @Test
  @Tag("soak")
  @Timeout(120)
  void with_hundreds_of_groups_a_node_that_dies_stops_none_of_them() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      start(cluster, "node-2");
      start(cluster, "node-3");
      List<Group<String, String, String>> groups = start(cluster, "node-1");
      awaitWrites(groups);

      cluster.kill("node-3");

      awaitWrites(groups);
    }
  }

  private static List<Group<String, String, String>> start(LedgerCluster cluster, String node) {
    List<Group<String, String, String>> groups = new ArrayList<>();
    for (int i = 1; i <= GROUPS; i++) {
      ReplicatedGroup<String, String, String> group =
          ReplicatedGroup.of(
              "ledger-" + i, Ledger.GROUP.machine(), Codec.utf8(), Codec.utf8(), Codec.utf8());
      groups.add(Troupe.get(cluster.system(node)).start(group, VOTERS));
    }
    return groups;
  }

  /** Waits until each group has taken a write; those without a leader are asked again. */
  private static void awaitWrites(List<Group<String, String, String>> groups) {
    CompletableFuture<?>[] all =
        groups.stream()
            .map(group -> committed(group).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    get(CompletableFuture.allOf(all));
  }

  private static CompletionStage<Outcome<String>> committed(Group<String, String, String> group) {
    return group
        .write("+a")
        .thenComposeAsync(
            outcome ->
                outcome instanceof Outcome.Committed
                    ? CompletableFuture.completedFuture(outcome)
                    : committed(group),
            SOON);
  }
}
