package io.troupe.sharding;

import static io.troupe.sharding.StoredAccounts.NODES;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * For a while, the engine can make no file on any node: its directory is not there. The simulator's
 * {@code FailingStatesTest} has the short form.
 */
@Tag("ci")
class FailingDiskTest {
  @TempDir Path directory;

  @Test
  void all_shards_serve_again_after_the_disks_of_all_nodes_have_failed() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, "")) {
      accounts.assertServed("node-1");

      for (String node : NODES) {
        Files.move(accounts.stateOf(node), directory.resolve("away-" + node));
        Files.createFile(accounts.stateOf(node));
      }
      until(
          "most nodes name their disk",
          () -> !get(accounts.deposit("node-1")) && failing(accounts) >= 2);
      for (String node : NODES) {
        Path link = directory.resolve("link");
        Files.createSymbolicLink(link, directory.resolve("away-" + node));
        Files.move(link, accounts.stateOf(node), StandardCopyOption.ATOMIC_MOVE);
      }

      accounts.assertServed("node-1");
      for (String node : NODES) {
        accounts.assertWhole(node);
      }
      until("no node names its disk", () -> failing(accounts) == 0);
    }
  }

  private static long failing(StoredAccounts accounts) {
    return NODES.stream()
        .filter(node ->
            accounts.problems(node).stream()
                .anyMatch(it -> it.startsWith("the disk of this node fails")))
        .count();
  }
}
