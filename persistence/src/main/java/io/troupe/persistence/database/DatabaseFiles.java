package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds a file that an open LevelDB lacks for its next opening. It goes by names, and may name a
 * file that a merge has just replaced.
 *
 * <p>Threads: any.
 */
public final class DatabaseFiles {
  private final Path database;
  private final TableRound<Long> tables;

  public DatabaseFiles(Path database) {
    LiveManifest manifest = new LiveManifest(database);
    this.database = database;
    this.tables =
        new TableRound<>(
            () -> manifest.tables().keySet(),
            number -> Files.notExists(Manifest.tableFile(database, number)));
  }

  /** Looks at the next tables of a {@link TableRound}. */
  public Optional<Path> missing() throws IOException {
    Optional<Path> missing = missingManifest(database);
    return missing.isPresent()
        ? missing
        : tables.missing().map(number -> Manifest.tableFile(database, number));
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
}
