package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.FilePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code SmallVolumesTest} has the closing on a full disk. */
class UnusedTablesTest {
  @TempDir Path directory;
  private Path files;
  private FilePlace place;
  private Map<Long, Path> live;
  private Path unused;

  @BeforeEach
  void close_a_database_and_add_a_table() throws IOException {
    files = directory.resolve("db");
    try (Database database = FoundDatabase.create(files, DatabaseOptions.of(true, 1 << 20))) {
      for (int key = 0; key < 40; key++) {
        database.write(List.of(new Puts().put(new byte[] {(byte) key}, new byte[64 << 10])));
      }
    }
    place = FilePlace.of(files);
    live = Manifest.tablesIn(files);
    live.keySet().retainAll(Manifest.read(Manifest.fileOf(files)).tables().keySet());
    assertThat(live).isNotEmpty();
    unused = Files.write(files.resolve("999999.sst"), new byte[100]);
  }

  @Test
  void only_the_tables_that_the_manifest_names_are_left() throws IOException {
    byte[] manifest = Files.readAllBytes(Manifest.fileOf(files));

    UnusedTables.delete(place);

    assertThat(Manifest.tablesIn(files)).isEqualTo(live);
    assertThat(Manifest.fileOf(files)).hasBinaryContent(manifest);
  }

  @Test
  void nothing_is_deleted_in_a_directory_that_has_taken_the_place() throws IOException {
    Path moved = Files.move(files, directory.resolve("moved"));
    Files.createDirectory(files);
    try (var all = Files.newDirectoryStream(moved)) {
      for (Path file : all) {
        Files.copy(file, files.resolve(file.getFileName()));
      }
    }

    UnusedTables.delete(place);

    assertThat(unused).exists();
  }

  @Test
  void nothing_is_deleted_or_thrown_beside_a_stray_file() throws IOException {
    Files.createFile(files.resolve("000012 (copy).sst"));

    UnusedTables.delete(place);

    assertThat(unused).exists();
  }

  @Test
  void nothing_is_deleted_if_the_manifest_ends_within_an_entry() throws IOException {
    Files.write(Manifest.fileOf(files), new byte[] {1, 2, 3}, StandardOpenOption.APPEND);

    UnusedTables.delete(place);

    assertThat(unused).exists();
  }

  @Test
  void nothing_is_deleted_if_a_table_is_missing() throws IOException {
    Files.delete(live.values().iterator().next());

    UnusedTables.delete(place);

    assertThat(unused).exists();
  }

  @Test
  void nothing_is_deleted_if_the_log_is_missing() throws IOException {
    for (Path log : Manifest.logsIn(files).values()) {
      Files.delete(log);
    }

    UnusedTables.delete(place);

    assertThat(unused).exists();
  }
}
