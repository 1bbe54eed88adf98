package io.troupe.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The modes of new files, in the directories that operators and Kubernetes provide. */
@DisabledOnOs(OS.WINDOWS)
class FileAccessTest {
  @TempDir Path directory;

  private static String mode(Path path) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 07777);
  }

  @Test
  void a_volume_with_an_fs_group_passes_its_group_on() throws IOException {
    Files.setAttribute(directory, "unix:mode", 02775);
    Files.createDirectory(directory.resolve("lost+found"));

    FileAccess.GROUP.prepare(directory);
    Directories.create(directory.resolve("a/b"));
    DurableFile.write(directory.resolve("a/b/file"), out -> {});

    assertThat(mode(directory)).isEqualTo("2770");
    assertThat(mode(directory.resolve("a/b"))).isEqualTo(OS.LINUX.isCurrentOs() ? "2770" : "770");
    assertThat(mode(directory.resolve("a/b/file"))).isEqualTo("660");
    assertThat(FileAccess.GROUP.problem(directory)).isEmpty();
  }

  @Test
  void a_directory_with_data_keeps_its_mode_but_its_new_files_are_closed() throws IOException {
    Files.setAttribute(directory, "unix:mode", 0755);
    DurableFile.write(directory.resolve("file"), out -> {});

    FileAccess.OWNER.prepare(directory);

    assertThat(mode(directory)).isEqualTo("755");
    assertThat(mode(directory.resolve("file"))).isEqualTo("600");
    assertThat(FileAccess.OWNER.problem(directory))
        .get()
        .asString()
        .contains("755", "chmod -R go= " + directory);
  }

  @Test
  void a_directory_for_all_users_is_neither_closed_nor_a_model() throws IOException {
    Files.setAttribute(directory, "unix:mode", 01777);

    FileAccess.OWNER.prepare(directory);

    assertThat(mode(directory)).isEqualTo("1777");
    assertThat(FileAccess.inheritedBy(directory.resolve("file"))).isEqualTo(FileAccess.OWNER);
  }

  @Test
  void a_file_system_without_modes_works_without_a_warning() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
      for (FileAccess access : FileAccess.values()) {
        Path data = zip.getPath("/" + access);
        Path file = data.resolve("file");
        access.createDirectory(data);
        access.prepare(data);
        access.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();

        assertThat(file).exists();
        assertThat(FileAccess.inheritedBy(file)).isEqualTo(FileAccess.OWNER);
        assertThat(access.problem(data)).isEmpty();
      }
    }
  }
}
