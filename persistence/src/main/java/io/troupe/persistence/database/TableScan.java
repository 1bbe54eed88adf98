package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Map;

/**
 * Verifies the tables of an open database one by one, by their files, so whatever the engine is and
 * whatever it has cached. One thread at a time.
 */
final class TableScan {
  private final Database database;
  private final ArrayDeque<Path> left = new ArrayDeque<>();
  private boolean hasBegun;

  TableScan(Database database) {
    this.database = database;
  }

  /** See {@link StateDatabase#verifyNext}. */
  long next() throws IOException {
    if (!hasBegun) {
      begin();
    }
    while (!left.isEmpty()) {
      Path table = left.remove();
      try {
        long bytes = Files.size(table);
        if (!TableFile.isIntact(table)) {
          database.requireOpen(); // a later opening may be writing another table of this name
          throw JournalDamage.of(table, "is damaged");
        }
        return bytes;
      } catch (NoSuchFileException merged) {
        database.requireOpen(); // LevelDB has merged it into others, or else it is not ours to read
      } catch (IOException failed) {
        throw new IOException(table + " cannot be read: " + failed, failed);
      }
    }
    hasBegun = false;
    return 0;
  }

  /** Tables that the manifest does not name are unfinished. */
  private void begin() throws IOException {
    Map<Long, Path> tables = Manifest.tablesIn(database.path());
    try {
      tables.keySet().retainAll(database.tables().keySet());
    } catch (JournalException.Damaged torn) {
      // LevelDB writes to it meanwhile. The next opening tells whether it is damaged.
      throw new IOException("the manifest of " + database.path() + " cannot be read now", torn);
    }
    left.addAll(tables.values());
    hasBegun = true;
  }
}
