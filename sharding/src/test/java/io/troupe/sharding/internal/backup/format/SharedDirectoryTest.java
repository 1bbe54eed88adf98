package io.troupe.sharding.internal.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.FileAccess;
import io.troupe.sharding.internal.proto.backup.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other users may write, verify or collect the backups in a directory of an earlier release. */
@DisabledOnOs(OS.WINDOWS)
class SharedDirectoryTest {
  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({
    "OWNER, 755, 755, 755, 644",
    "OWNER, 775, 775, 775, 664",
    "OWNER, 755, 750, 750, 640",
    "OWNER, 700, 755, 700, 600",
    "OWNER, 777, 700, 700, 600",
    "GROUP, 755, 755, 770, 660"
  })
  void new_backups_are_as_open_as_the_existing_ones_until_the_operator_closes_those(
      FileAccess access, String ofRoot, String ofOldChain, String ofNewChain, String ofNewFiles)
      throws IOException {
    WrittenBackups earlier = new WrittenBackups(root);
    Manifest old = earlier.full(1);
    chmod(root, ofRoot);
    chmod(earlier.manifest(old).getParent(), ofOldChain);

    WrittenBackups backups = new WrittenBackups(root, new DirectoryTarget(root, access));
    Manifest increment = backups.increment(old, 2);
    Manifest full = backups.full(3);

    assertThat(modeOf(backups.manifest(old).getParent())).isEqualTo(ofOldChain);
    assertThat(modeOf(backups.manifest(full).getParent())).isEqualTo(ofNewChain);
    for (Manifest each : List.of(increment, full)) {
      assertThat(modeOf(backups.manifest(each))).isEqualTo(ofNewFiles);
      assertThat(modeOf(backups.piece(each))).isEqualTo(ofNewFiles);
    }
  }

  @Test
  void the_first_backup_of_a_store_is_closed_whatever_else_the_directory_has() throws IOException {
    WrittenBackups backups = new WrittenBackups(root);
    chmod(root, "755");
    chmod(backups.manifest(backups.full(2030, 1)).getParent(), "755");

    assertThat(modeOf(backups.piece(backups.full(2)))).isEqualTo("600");
  }

  private static void chmod(Path path, String mode) throws IOException {
    Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
  }

  private static String modeOf(Path path) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 0777);
  }
}
