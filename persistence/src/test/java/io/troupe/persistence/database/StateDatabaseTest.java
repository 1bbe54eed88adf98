package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract on LevelDB, and what holds for LevelDB alone. */
class StateDatabaseTest extends StateDatabaseContract {
  static List<TestedEngine> engines() {
    return List.of(TestedEngine.NATIVE, TestedEngine.JAVA);
  }

  /** Who waits for it may refuse all changes until then. */
  @Test
  @Tag("ci")
  void a_small_change_becomes_durable_without_another() throws IOException {
    awaitSmallChange(TestedEngine.NATIVE);
  }

  @Test
  @Tag("soak")
  void a_small_change_becomes_durable_with_the_java_engine_too() throws IOException {
    awaitSmallChange(TestedEngine.JAVA);
  }

  @Override
  protected Path liveTable() throws IOException {
    Path database = directory.resolve("state/db");
    Map<Long, Path> tables = Manifest.tablesIn(database);
    tables.keySet().retainAll(Manifest.read(Manifest.fileOf(database)).tables().keySet());
    return tables.values().iterator().next();
  }

  @ParameterizedTest
  @MethodSource("engines")
  void a_missing_table_takes_everything_back_to_an_earlier_moment(TestedEngine engine)
      throws IOException {
    try (StateDatabase database = open(engine)) {
      writeUpTo(database, 1, 1000);
    }
    Files.delete(liveTable());

    try (StateDatabase database = open(engine)) {
      assertThat(applied(database)).isLessThan(1000);
      assertThat(numbers(database)).hasSize((int) applied(database));
    }
  }

  @Test
  void an_engine_without_its_module_is_refused_and_its_files_stay() throws IOException {
    assertThatThrownBy(() -> StateEngines.named("rocks"))
        .hasMessageContaining("use leveldb or rocksdb");
    assertThatThrownBy(() -> StateEngines.named("rocksdb"))
        .hasMessageContaining("io.troupe:troupe-rocksdb");
    open(TestedEngine.NATIVE).close();
    Path label = Files.createFile(directory.resolve("state/db/engine-rocksdb"));

    assertThatThrownBy(() -> open(TestedEngine.NATIVE))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("io.troupe:troupe-rocksdb");
    assertThat(label).exists();
  }

  @Test
  void an_unknown_engine_in_the_environment_is_refused() {
    assertThat(Engine.isJavaDemanded("java")).isTrue();
    assertThat(Engine.isJavaDemanded("native")).isFalse();
    assertThatExceptionOfType(IllegalArgumentException.class)
        .isThrownBy(() -> Engine.isJavaDemanded("jaba"))
        .withMessageContaining("TROUPE_LEVELDB is \"jaba\": set it to java or native");
  }
}
