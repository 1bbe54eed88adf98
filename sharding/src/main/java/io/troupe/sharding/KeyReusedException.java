package io.troupe.sharding;

/**
 * An ask is refused, because its entity has got another command with the same key. This command has
 * taken no effect.
 *
 * <p>Two commands are the same if they have the same class, and equal values in their fields. Actor
 * references and {@link java.time.Instant}s are not compared, as a repeat has new ones.
 */
public final class KeyReusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public KeyReusedException(String message) {
    super(message);
  }
}
