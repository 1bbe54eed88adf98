package io.troupe.sharding;

/**
 * An ask is refused, because its entity has handled an earlier command with the same key, and this
 * command {@link CommandComparison differs} from it. This ask has changed nothing.
 *
 * <p><b>Do not simply ask again with a new key.</b> The earlier command may be the same request,
 * for example with another random id in it. That request has then taken effect, and would count
 * twice.
 */
public final class KeyReusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public KeyReusedException(String message) {
    super(message);
  }
}
