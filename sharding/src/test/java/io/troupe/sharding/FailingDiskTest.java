package io.troupe.sharding;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For a while, LevelDB can make no file on any node: its directory is not there. */
class FailingDiskTest {
  @TempDir Path directory;

  @Test
  void all_shards_serve_again_after_the_disks_of_all_nodes_have_failed() throws IOException {
    failAndGoOn(true);
  }

  @Test
  @Tag("soak")
  void they_do_so_on_the_java_engine() throws IOException {
    failAndGoOn(false);
  }

  private void failAndGoOn(boolean useNative) throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, useNative, "")) {
      accounts.assertServed(0);

      for (int node = 0; node < StoredAccounts.NODES; node++) {
        Files.move(accounts.stateOf(node), directory.resolve("away-" + node));
        Files.createFile(accounts.stateOf(node));
      }
      StoredAccounts.await(
          "most nodes name their disk",
          () -> !Nodes.get(accounts.deposit(0)) && failing(accounts) >= 2);
      for (int node = 0; node < StoredAccounts.NODES; node++) {
        Path link = directory.resolve("link");
        Files.createSymbolicLink(link, directory.resolve("away-" + node));
        Files.move(link, accounts.stateOf(node), StandardCopyOption.ATOMIC_MOVE);
      }

      accounts.assertServed(0);
      for (int node = 0; node < StoredAccounts.NODES; node++) {
        accounts.assertWhole(node);
      }
      StoredAccounts.await("no node names its disk", () -> failing(accounts) == 0);
    }
  }

  private static long failing(StoredAccounts accounts) {
    return IntStream.range(0, StoredAccounts.NODES)
        .filter(
            node ->
                accounts.problems(node).stream()
                    .anyMatch(it -> it.startsWith("the disk of this node fails")))
        .count();
  }
}
