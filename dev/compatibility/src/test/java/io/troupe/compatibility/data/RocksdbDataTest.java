package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Changes the engine of directories that releases wrote. */
class RocksdbDataTest {
  private static final StateOptions LEVELDB = StateOptions.leveldb(true, 1 << 20);
  private static final StateOptions ROCKSDB =
      new StateOptions(StateOptions.ROCKSDB, true, 1 << 20, 64 << 20);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  @Tag("ci")
  void the_directory_of_the_latest_release_changes_to_leveldb_and_back() throws Exception {
    Release.LATEST.unpack(Scenario.ROCKSDB, NATIVE, directory);
    Path state = directory.resolve("node-1/shards");
    byte[] marker = Files.readAllBytes(state.resolve("store"));
    assertThat(StateDatabase.engineOf(state)).isEqualTo("rocksdb");
    assertThat(OnRocksdb.tablesOf(state)).hasSizeGreaterThan(1);
    Map<String, String> stored = read(state);

    for (StateOptions options : List.of(ROCKSDB, LEVELDB, ROCKSDB)) {
      StateDatabase.changeEngine(state, options, (done, total) -> {});
      assertThat(read(state)).isEqualTo(stored);
    }

    assertThat(state.resolve("store")).hasBinaryContent(marker);
    assertThat(state.resolve("db/engine-rocksdb")).isEmptyFile();
    Scenario.ROCKSDB.check(directory, NATIVE);
  }

  @Test
  @Tag("ci")
  void the_calls_and_the_mend_of_the_latest_release_go_on_after_a_change_to_rocksdb()
      throws Exception {
    Release.LATEST.unpack(Scenario.CALLS, NATIVE, directory);

    Calls.checkNode(directory, NATIVE, "troupe.sharding.state.engine = rocksdb");

    assertThat(StateDatabase.engineOf(directory.resolve("node-1/shards"))).isEqualTo("rocksdb");
  }

  /** A rollback also goes back to the release's version of RocksDB. */
  @Test
  @NeedsBuiltReleases
  @Tag("ci")
  void the_latest_release_opens_the_tables_that_this_build_writes_at_its_level() throws Exception {
    List<Scenario> scenario = List.of(Scenario.ROCKSDB);
    Path log = directory.resolve("release.log");
    Build.todayWithoutArchive()
        .withOptions("-Dtroupe.compatibility.max-level=" + Release.LATEST.level())
        .run(
            directory.resolve("today.log"),
            Scenario.command("write", directory, NATIVE, 0, scenario));

    Build.of(Release.LATEST).run(log, Scenario.command("check", directory, NATIVE, 0, scenario));

    assertThat(log).content().doesNotContain("is damaged");
  }

  @Test
  @NeedsBuiltReleases
  @Tag("ci")
  void the_latest_release_reads_each_key_of_large_tables_of_this_build() throws Exception {
    Path state = directory.resolve("shards");
    ManyTables.write(state);
    assertThat(OnRocksdb.tablesOf(state)).hasSizeGreaterThan(3);

    Build.of(Release.LATEST)
        .run(directory.resolve("release.log"), List.of(ManyTables.class.getName(), state));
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
