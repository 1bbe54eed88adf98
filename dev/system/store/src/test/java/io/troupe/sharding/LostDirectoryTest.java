package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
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
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it moves no directory with open files")
@Tag("ci")
class LostDirectoryTest {
  private static final String NODE = "node-1";

  @TempDir Path directory;

  @Test
  void a_node_whose_directory_is_deleted_takes_no_writes_and_makes_no_new_one() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, 1, "")) {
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
    try (StoredAccounts accounts = new StoredAccounts(directory, 1, "")) {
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

  @Test
  void a_sole_node_writes_its_deleted_logs_again_and_loses_nothing() throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, 1, "")) {
      accounts.assertServed(NODE);

      delete(accounts, "**.log");

      accounts.assertServed(NODE);
      backUp(accounts);
      until("health names nothing", () -> accounts.problems(NODE), List::isEmpty);
      accounts.cluster.kill(NODE);
      accounts.cluster.start(NODE);
      accounts.assertServed(NODE);
    }
  }

  @Test
  void health_names_a_deleted_manifest_while_a_backup_still_saves_the_data() throws IOException {
    health_names_any_deleted_file("**/MANIFEST-*");
  }

  @Tag("soak")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "shards/db/MANIFEST-*",
        "shards/db/*.sst",
        "shards/db/CURRENT",
        "journal/store",
        "identity"
      })
  void health_names_any_deleted_file(String files) throws IOException {
    try (StoredAccounts accounts = new StoredAccounts(directory, 1, "")) {
      accounts.assertServed(NODE);
      until(
          "a file is deleted, and health names it",
          () -> {
            delete(accounts, files);
            return accounts.store(NODE).health().now().orElseThrow().findings();
          },
          found -> found.stream().anyMatch(it -> it.code().equals("files-lost")));

      backUp(accounts);
    }
  }

  private void backUp(StoredAccounts accounts) {
    ShardingAdmin admin = ShardingAdmin.get(accounts.cluster.system(NODE));
    assertThat(done(admin.backup(directory.resolve("backup").toUri(), true, step -> {})).records())
        .isGreaterThanOrEqualTo(StoredAccounts.ACCOUNTS);
  }

  private static void delete(StoredAccounts accounts, String glob) {
    Path data = accounts.cluster.directory(NODE);
    PathMatcher matcher = data.getFileSystem().getPathMatcher("glob:" + glob);
    for (String part : List.of("", "journal", "journal/log", "journal/db", "shards/db")) {
      Stream.of(data.resolve(part).toFile().listFiles())
          .filter(file -> matcher.matches(data.relativize(file.toPath())))
          .forEach(File::delete);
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
