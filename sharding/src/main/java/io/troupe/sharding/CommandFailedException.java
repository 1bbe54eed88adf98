package io.troupe.sharding;

/**
 * An ask with a key could not be handled: a handler has thrown, something has no serializer, or the
 * entity cannot take keys. The message says which. No write of this command is stored, and its key
 * is not used up, so it may be repeated with the same key.
 */
public final class CommandFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean mayHaveReachedHandler;

  /** Makes the failure of a command that no handler has got. */
  public CommandFailedException(String message) {
    this(message, false);
  }

  public CommandFailedException(String message, boolean mayHaveReachedHandler) {
    super(message);
    this.mayHaveReachedHandler = mayHaveReachedHandler;
  }

  /**
   * Returns whether a command handler may have got the command. A handler that fails may have begun
   * work that a later message finishes.
   */
  public boolean mayHaveReachedHandler() {
    return mayHaveReachedHandler;
  }
}
