package io.troupe.persistence.commit;

import io.troupe.persistence.DataDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Refuses a directory that is not what a person has asked for. The error says what it is instead,
 * and which directory may be meant.
 */
public final class WrongDirectory {
  private static final String OURS = "troupe.persistence.leveldb.journal.dir";
  private static final String STOCK = "pekko.persistence.journal.leveldb.dir";

  private WrongDirectory() {}

  /**
   * Refuses a directory that is not a journal, nor what is left of one.
   *
   * @throws DataDirectoryException with what it is instead
   */
  public static void requireJournal(Path directory) throws IOException {
    requireDirectory(directory, OURS);
    if (isJournal(directory)) {
      return;
    }
    String hint = "name the directory that " + OURS + " names";
    if (isJournal(directory.resolve("journal"))) {
      hint = "its subdirectory journal is a journal: name that one";
    } else if (isDatabaseOfJournal(directory)) {
      hint = "it is the database in a journal: name the directory above it";
    } else if (isLevelDb(directory)) {
      hint =
          "it is a LevelDB database, perhaps of Pekko's plugin: convert it, with Migration.run"
              + " or the demo's command journal migrate";
    }
    throw new DataDirectoryException("no journal in " + directory + "; " + hint);
  }

  /**
   * Refuses a directory that cannot be a journal of Pekko's LevelDB plugin.
   *
   * @throws DataDirectoryException with what it is instead
   */
  public static void requireStock(Path directory) throws IOException {
    requireDirectory(directory, STOCK);
    if (isJournal(directory) || isDatabaseOfJournal(directory)) {
      throw new DataDirectoryException(
          directory + " is a journal of Troupe already; to copy it, export and import it");
    }
    if (!isLevelDb(directory)) {
      throw new DataDirectoryException(
          String.format(
              "no LevelDB in %s, as it has no file CURRENT; name the directory that %s"
                  + " names, or restore it from a backup if it was one",
              directory, STOCK));
    }
  }

  /**
   * Refuses a target that is the journal, or lies in it, also by way of a link.
   *
   * @throws DataDirectoryException with the fix
   */
  public static void requireOutside(Path journal, Path target) throws IOException {
    Path existing = target.toAbsolutePath().normalize();
    while (existing != null && !Files.exists(existing)) {
      existing = existing.getParent();
    }
    if (existing != null && existing.toRealPath().startsWith(journal.toRealPath())) {
      throw new DataDirectoryException(
          target + " lies in the journal " + journal + " itself; name a directory outside it");
    }
  }

  /** Returns the error for a LevelDB that holds something else. */
  public static DataDirectoryException notStock(Path directory) {
    return new DataDirectoryException(
        String.format(
            "%s is a LevelDB database, but not a journal of Pekko's LevelDB plugin; name the"
                + " directory that %s names",
            directory, STOCK));
  }

  /** Returns whether this is a journal, even if a part is missing or it is being upgraded. */
  private static boolean isJournal(Path directory) {
    return Stream.of(
                StoreDirectory.MARKER,
                HighWater.FILE,
                StoreDirectory.DATABASE,
                StoreDirectory.UPGRADING)
            .filter(part -> Files.exists(directory.resolve(part)))
            .count()
        >= 2;
  }

  private static boolean isLevelDb(Path directory) {
    return Files.exists(directory.resolve("CURRENT"));
  }

  private static boolean isDatabaseOfJournal(Path directory) {
    Path parent = directory.toAbsolutePath().normalize().getParent();
    return directory.endsWith(StoreDirectory.DATABASE) && parent != null && isJournal(parent);
  }

  private static void requireDirectory(Path directory, String key) throws DataDirectoryException {
    if (!Files.isDirectory(directory)) {
      throw new DataDirectoryException(
          String.format(
              Files.exists(directory)
                  ? "%s is a file; name the directory that %s names"
                  : "there is no directory %s; name the one that %s names",
              directory,
              key));
    }
    if (!Files.isReadable(directory) || !Files.isExecutable(directory)) {
      throw new DataDirectoryException(
          String.format(
              "%s may not be read; let user %s read it, or run this as its owner",
              directory, System.getProperty("user.name")));
    }
  }
}
