package io.troupe.sharding;

/**
 * An ask with a key could not be handled: a handler has thrown, something has no serializer, or the
 * entity cannot take keys. The message says which. This ask has persisted nothing and has not used
 * up its key, so it may be repeated with the same key.
 */
public final class CommandFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public CommandFailedException(String message) {
    super(message);
  }
}
