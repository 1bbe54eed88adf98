package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a file that an open LevelDB lacks for its next opening. It goes by names, and may name a
 * file that a merge has just replaced.
 *
 * <p>Threads: any.
 */
public final class DatabaseFiles {
  private final Path database;
  private final LiveManifest manifest;

  public DatabaseFiles(Path database) {
    this.database = database;
    this.manifest = new LiveManifest(database);
  }

  public Optional<Path> missing() throws IOException {
    Optional<Path> missing = missingManifest(database);
    return missing.isPresent() ? missing : missingTable(database, manifest.tables().keySet());
  }

  /** Returns {@code CURRENT} or the manifest that it names, if missing. Also fits RocksDB. */
  public static Optional<Path> missingManifest(Path database) throws IOException {
    Path current = database.resolve("CURRENT");
    if (Files.notExists(current)) {
      return Optional.of(current);
    }
    return Optional.of(Files.readString(current).strip())
        .filter(name -> name.matches("MANIFEST-[0-9]+"))
        .map(database::resolve)
        .filter(Files::notExists);
  }

  static Optional<Path> missingTable(Path database, Set<Long> live) throws IOException {
    Set<Long> found = Manifest.tablesIn(database).keySet();
    return live.stream()
        .filter(number -> !found.contains(number))
        .min(Long::compare)
        .map(number -> database.resolve(FoundDatabase.name(number, ".sst")));
  }
}
