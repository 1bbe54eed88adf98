package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other users of the machine can read nothing that a node writes. */
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class FilePermissionsTest {
  private static final String SYSTEM = "permissions";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"owner, on, rwx------", "group, off, rwxrwx---"})
  void data_backups_and_exports_are_closed_and_an_open_directory_gets_one_warning(
      String access, String isNative, String mode) throws IOException {
    String settings =
        """
        troupe.persistence { file-access = %s, leveldb.journal.native = %s }
        troupe.sharding { shards = 2, replicas = 1 }
        """
            .formatted(access, isNative);
    try (LoggedWarnings warnings = new LoggedWarnings(SYSTEM);
        Rig cluster = Rig.of(1, directory).systemName(SYSTEM).settings(settings).start()) {
      Path data = cluster.directory("node-1");
      Path backups = directory.resolve("backups");
      Path export = directory.resolve("export.jsonl");
      ShardingAdmin admin = ShardingAdmin.get(cluster.system("node-1"));
      assertThat(get(admin.backup(backups.toUri(), true, progress -> {})))
          .isInstanceOf(AdminResult.Done.class);
      assertThat(get(admin.export(export, progress -> {}))).isInstanceOf(AdminResult.Done.class);
      cluster.kill("node-1");

      for (Path top : List.of(data, backups, export)) {
        assertModes(top, mode);
      }
      assertThat(warnings.lines()).noneMatch(line -> line.contains("chmod"));

      for (Path each : List.of(data, data.resolve("journal"), data.resolve("shards"))) {
        Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
      }
      cluster.start("node-1");
      assertThat(warnings.lines())
          .filteredOn(line -> line.contains("chmod"))
          .singleElement()
          .asString()
          .contains("not fully protected");
    }
  }

  /** LevelDB and RocksDB create the files in the directories "db", which protect them. */
  private static void assertModes(Path top, String ofDirectories) throws IOException {
    try (Stream<Path> all = Files.walk(top)) {
      for (Path path : all.filter(it -> !it.getParent().endsWith("db")).toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .as("%s", path)
            .isEqualTo(Files.isDirectory(path) ? ofDirectories : ofDirectories.replace('x', '-'));
      }
    }
  }
}
