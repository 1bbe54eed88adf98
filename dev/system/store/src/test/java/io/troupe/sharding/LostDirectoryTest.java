package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory of a running node leaves its place. {@code LostJournalTest} is the short form. */
@Tag("ci")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it moves no directory with open files")
class LostDirectoryTest {
  private static final String NODE = "node-1";

  @TempDir Path directory;

  @Test
  void a_node_whose_directory_is_deleted_takes_no_writes_and_makes_no_new_one() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, 1, TestEngine.USUAL, "")) {
      accounts.assertServed(NODE);
      Path data = accounts.cluster.directory(NODE);

      Directories.deleteAll(Files.move(data, directory.resolve("deleted")));

      assertRefuses(accounts, data, "was deleted or moved");
      assertThat(data).doesNotExist();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "journal", "shards"})
  void a_node_does_not_go_on_with_a_copy_and_serves_when_its_own_directory_is_back(String part)
      throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, 1, TestEngine.USUAL, "")) {
      accounts.assertServed(NODE);
      Path place = accounts.cluster.directory(NODE).resolve(part);

      Path away = Files.move(place, directory.resolve("away"));
      Path copy = directory.resolve("copy");
      try (Stream<Path> all = Files.walk(away)) {
        for (Path file : all.toList()) {
          Files.copy(file, copy.resolve(away.relativize(file)));
        }
      }
      Files.move(copy, place);
      assertRefuses(accounts, place, "was replaced");

      Files.move(place, copy);
      Files.move(away, place);
      accounts.assertServed(NODE);
      until("health names nothing", () -> accounts.problems(NODE), List::isEmpty);
    }
  }

  private static void assertRefuses(StoredAccounts accounts, Path place, String why) {
    until(
        "health names the directory",
        () -> accounts.problems(NODE),
        lines -> lines.stream().anyMatch(it -> it.contains(place.toString()) && it.contains(why)));
    assertThat(get(accounts.deposit(NODE))).as("whether deposits are acknowledged").isFalse();
  }
}
