package io.troupe.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its files have no keys")
class DirectoryAnchorTest {
  @TempDir Path directory;

  @Test
  void nothing_is_made_below_an_emptied_directory_until_its_anchor_is_closed() throws IOException {
    Path data = made("data");
    DirectoryAnchor anchor = DirectoryAnchor.of(data);
    try (anchor) {
      Directories.deleteAll(data);
      Files.createDirectory(data);

      assertThatThrownBy(() -> made("data")).hasMessageContaining("was deleted or moved");
      assertThatThrownBy(() -> Directories.create(data.resolve("snapshots/a")))
          .isInstanceOf(DataDirectoryException.class);
      assertThatThrownBy(() -> DurableFile.write(data.resolve("ring"), out -> {}))
          .isInstanceOf(DataDirectoryException.class);
      assertThat(data).isEmptyDirectory();
      assertThat(made("data-2")).isNotEmptyDirectory();
    }
    assertThat(made("data")).isNotEmptyDirectory();
  }

  @Test
  void a_link_that_leads_to_another_directory_is_noticed() throws IOException {
    Path first = made("first");
    Path link = Files.createSymbolicLink(directory.resolve("link"), first);
    DirectoryAnchor anchor = DirectoryAnchor.of(link);
    try (anchor) {
      assertThat(DirectoryAnchor.whyLost(first.toRealPath())).isEmpty();

      Files.delete(link);
      Files.createSymbolicLink(link, made("second"));

      assertThat(DirectoryAnchor.whyLost(first.toRealPath()).orElseThrow()).contains("replaced");
    }
  }

  private Path made(String name) throws IOException {
    DataDirectory.open(directory.resolve(name), Map.of()).close();
    return directory.resolve(name);
  }
}
