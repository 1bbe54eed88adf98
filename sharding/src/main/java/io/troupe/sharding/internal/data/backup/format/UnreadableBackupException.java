package io.troupe.sharding.internal.data.backup.format;

import java.io.IOException;

/**
 * An object of a backup is missing, damaged, foreign or too new. Reading it again does not help.
 */
final class UnreadableBackupException extends IOException {
  private static final long serialVersionUID = 1;

  /**
   * @param what a predicate, such as "is missing"
   */
  UnreadableBackupException(String object, String what) {
    super("the backup's object " + object + " " + what);
  }
}
