package io.troupe.sharding.internal.data.backup;

/** Ends a backup that has not come to exist. The message is for the operator. */
final class BackupFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  BackupFailure(String message) {
    super(message, null, false, false);
  }
}
