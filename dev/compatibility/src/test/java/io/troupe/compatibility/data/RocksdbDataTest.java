package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Scenario.BACKUPS;
import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Directories of shards on RocksDB: a golden one, and what the latest release makes of them. */
@Tag("nodes")
class RocksdbDataTest {
  /** Has {@link #entries} in two tables; the later table deletes and replaces some of the first. */
  private static final Path GOLDEN = Path.of("src/test/resources/stored/state-format-3.zip");

  private static final StateOptions LEVELDB = StateOptions.leveldb(true, 1 << 20);
  private static final StateOptions ROCKSDB =
      new StateOptions(StateOptions.ROCKSDB, true, 1 << 20, 64 << 20);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private static Map<String, String> entries() {
    return IntStream.range(0, 300)
        .filter(number -> number % 3 != 0)
        .boxed()
        .collect(
            Collectors.toMap(
                number -> "key-" + number, number -> (number % 3 == 1 ? "new-" : "old-") + number));
  }

  @Test
  @Tag("ci")
  void the_golden_directory_opens_whole_and_changes_to_leveldb_and_back() throws IOException {
    Release.unpack(GOLDEN, directory);
    byte[] marker = Files.readAllBytes(directory.resolve("store"));
    assertThat(StateDatabase.engineOf(directory)).isEqualTo("rocksdb");

    for (StateOptions options : List.of(ROCKSDB, LEVELDB, ROCKSDB)) {
      StateDatabase.changeEngine(directory, options, (done, total) -> {});
      assertThat(read(directory)).isEqualTo(entries());
    }

    assertThat(directory.resolve("store")).hasBinaryContent(marker);
    assertThat(directory.resolve("db/engine-rocksdb")).isEmptyFile();
  }

  @Test
  @EnabledIfSystemProperty(named = Release.BUILDS, matches = ".+")
  void the_latest_release_refuses_rocksdb_and_has_all_data_after_the_change_back()
      throws Exception {
    Release.LATEST.unpack(BACKUPS, NATIVE, directory);
    Path state = directory.resolve("node-1/shards");
    Map<String, String> stored = read(state);
    assertThat(stored).isNotEmpty();
    StateDatabase.changeEngine(state, ROCKSDB, (done, total) -> {});

    assertThatThrownBy(this::checkWithRelease).isInstanceOf(AssertionError.class);
    assertThat(directory.resolve("release.log")).content().contains("found state-format=3");
    assertThat(read(state)).isEqualTo(stored);

    StateDatabase.changeEngine(state, LEVELDB, (done, total) -> {});
    checkWithRelease();
    assertThat(directory.resolve("release.log")).content().doesNotContain("is damaged");
  }

  private void checkWithRelease() throws Exception {
    Release.runJava(
        Release.LATEST.classPath(),
        directory.resolve("release.log"),
        Scenario.class,
        "check",
        BACKUPS,
        directory,
        NATIVE);
  }

  private static Map<String, String> read(Path state) throws IOException {
    Map<String, String> found = new HashMap<>();
    try (StateDatabase database = StateDatabase.open(state, ROCKSDB)) {
      database.scan(
          new byte[0],
          (key, value) -> {
            found.put(
                new String(key, StandardCharsets.ISO_8859_1),
                StandardCharsets.ISO_8859_1.decode(value).toString());
            return true;
          });
    }
    return found;
  }
}
