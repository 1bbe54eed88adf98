package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Account.Deposit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a whole store, as docs/backup.md describes it. */
class BackupTest {
  private static final List<Integer> ALL = List.of(0, 1, 2);

  @Test
  @Tag("soak")
  void copies_of_all_nodes_that_were_made_while_all_were_stopped_bring_that_moment_back(
      @TempDir Path directory) throws IOException {
    Path data = directory.resolve("data");
    Path backup = directory.resolve("backup");
    try (Nodes nodes = new Nodes(data, 3, "")) {
      deposit(nodes, 5);
      ALL.forEach(nodes::stop);
      copy(data, backup);
      ALL.forEach(nodes::restart);
      assertThat(deposit(nodes, 100)).isEqualTo(105);

      ALL.forEach(nodes::stop);
      Files.move(data, directory.resolve("mistaken"));
      copy(backup, data);
      ALL.forEach(nodes::restart);

      assertThat(deposit(nodes, 1)).isEqualTo(6);
    }
  }

  private static long deposit(Nodes nodes, long cents) {
    ALL.forEach(node -> ReplicatedSharding.get(nodes.system(node)).init(Account.entity()));
    return Nodes.ask(nodes.account(0, "anna"), to -> new Deposit(cents, to));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
