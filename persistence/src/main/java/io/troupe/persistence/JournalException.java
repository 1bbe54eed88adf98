package io.troupe.persistence;

import org.jspecify.annotations.Nullable;

/**
 * Says why the journal did not do what a persistent actor asked. The actor gets it as the cause of
 * its failure. The message is one line: control characters, as in an id, are escaped.
 */
public abstract sealed class JournalException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private JournalException(String message) {
    super(shown(message));
  }

  private JournalException(String message, Throwable cause) {
    super(shown(message), cause);
  }

  private static @Nullable String shown(@Nullable String message) {
    return message == null ? null : Printable.of(message);
  }

  /**
   * The queue of writes is full, or the disks of a replicated store are short of room. Nothing of
   * this write was stored.
   */
  public static final class Overloaded extends JournalException {
    private static final long serialVersionUID = 1L;

    public Overloaded(String message) {
      super(message);
    }
  }

  /**
   * The write does not continue the stored events of its persistence id. Either another writer has
   * written some, or an earlier write of this writer failed. Nothing of this write was stored.
   */
  public static final class NotContiguous extends JournalException {
    private static final long serialVersionUID = 1L;

    public NotContiguous(String message) {
      super(message);
    }
  }

  /** Stored data is missing or altered. The message names the file and the fix. */
  public static final class Damaged extends JournalException {
    private static final long serialVersionUID = 1L;

    public Damaged(String message) {
      super(message);
    }

    public Damaged(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * The store is closed, or an earlier write or fsync has failed. The store refuses all writes
   * until it is reopened; only then is it known whether the failed writes were stored.
   */
  public static final class Unavailable extends JournalException {
    private static final long serialVersionUID = 1L;

    public Unavailable(String message) {
      super(message);
    }

    public Unavailable(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
