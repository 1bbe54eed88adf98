package io.troupe.sharding.internal.backup.format;

import java.io.IOException;

/**
 * An object of a backup is missing, damaged, foreign or too new. Reading it again does not help.
 */
public sealed class UnreadableBackupException extends IOException {
  private static final long serialVersionUID = 1;

  /**
   * @param what a predicate, such as "is missing"
   */
  UnreadableBackupException(String object, String what) {
    super("the backup's object " + object + " " + what);
  }

  /** The object is encrypted with a key that the reader lacks. It may well be intact. */
  static final class MissingKey extends UnreadableBackupException {
    private static final long serialVersionUID = 1;

    MissingKey(String object, String what) {
      super(object, what);
    }
  }

  /** The object is clear, so anybody may have written it, but the reader has keys. */
  static final class NotEncrypted extends UnreadableBackupException {
    private static final long serialVersionUID = 1;

    NotEncrypted(String object) {
      super(
          object,
          "is not encrypted, but a key file is given: it was replaced, or is older than the"
              + " encryption. If you trust it, read it without a key file, or give the repair"
              + " the option --trust-unencrypted");
    }
  }
}
