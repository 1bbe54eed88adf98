package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.DurableFile;
import io.troupe.persistence.state.StateDirectory;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The format of the shards' database, against the latest release. */
class RocksdbDataTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  @Tag("ci")
  void its_directory_is_converted_once_and_gets_the_new_format() throws Exception {
    Release.LATEST.unpack(Scenario.ROCKSDB, NATIVE, directory);
    Path state = directory.resolve("node-1/shards");
    assertThat(StateDirectory.isOutdated(state)).isTrue();
    assertThat(OnRocksdb.tablesOf(state)).hasSizeGreaterThan(1);

    Scenario.ROCKSDB.check(directory, NATIVE);

    assertThat(DurableFile.readAll(state.resolve("store")))
        .asString(UTF_8)
        .isEqualTo("state-format=4\n");
    assertThat(state.toFile().list()).containsOnly("identity", "lock", "store", "db");
  }
}
