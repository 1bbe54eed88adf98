package io.troupe.persistence.state;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.JournalDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Tells damaged files from a disk that is full or failing. */
final class Failures {
  private static final Pattern TABLE = Pattern.compile("[0-9]{6,}\\.sst");

  private Failures() {}

  /**
   * Returns the failure that {@code StateDatabase} promises for an error of RocksDB. May read a
   * table.
   */
  static JournalException of(Path files, RocksDBException error) {
    String what = "cannot be used (" + error.getMessage() + ")";
    boolean isDamage =
        has(error, Status.Code.Corruption)
            || has(error, Status.Code.NotSupported) // an altered version number
            || String.valueOf(error.getMessage()).contains("Column family not found")
            || (has(error, Status.Code.IOError)
                && namesLostTable(files, String.valueOf(error.getMessage())));
    return isDamage
        ? JournalDamage.in(files, what)
        : new JournalException.Unavailable(files + " " + what, error);
  }

  static boolean has(RocksDBException error, Status.Code code) {
    return error.getStatus() != null && error.getStatus().getCode() == code;
  }

  private static boolean namesLostTable(Path files, String message) {
    Matcher table = TABLE.matcher(message);
    try {
      return table.find() && !Tables.isReadable(files.resolve(table.group()));
    } catch (NoSuchFileException missing) {
      // RocksDB itself deletes a table that it has failed to write.
      return message.contains("open a file for random read")
          && message.contains("No such file")
          && Files.isDirectory(files);
    } catch (IOException diskFails) {
      return false;
    }
  }
}
