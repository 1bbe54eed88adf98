package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.ScratchFile;
import io.troupe.persistence.internal.settings.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The directory for the temporary files of a node. */
public record ScratchSpace(Path parent) {
  public static final String KEY = "troupe.sharding.scratch-dir";

  public static ScratchSpace read(Config config) {
    return new ScratchSpace(
        Section.of(config, "", TroupeConfigurationException::new)
            .file(KEY)
            .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir")))
            .toAbsolutePath());
  }

  /** Makes a file without a name, whose directory can therefore go at once. */
  public ScratchFile newFile(String prefix) throws IOException {
    Path directory = newDirectory(prefix);
    try {
      return ScratchFile.create(directory);
    } finally {
      Files.deleteIfExists(directory);
    }
  }

  /** Makes a new directory for its owner only, which the caller deletes. */
  public Path newDirectory(String prefix) throws IOException {
    try {
      if (!Files.isDirectory(parent)) {
        Files.createDirectories(parent);
      }
      return Files.createTempDirectory(parent, prefix);
    } catch (IOException e) {
      throw new IOException(
          "cannot write temporary files to %s (%s): set %s to a writable directory"
              .formatted(parent, e, KEY),
          e);
    }
  }
}
