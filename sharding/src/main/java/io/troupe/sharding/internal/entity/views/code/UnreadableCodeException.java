package io.troupe.sharding.internal.entity.views.code;

/** A function may run code that its digest cannot cover. The message says which. */
public final class UnreadableCodeException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnreadableCodeException(String why) {
    super(why);
  }

  UnreadableCodeException(String why, Throwable cause) {
    super(why + " (" + cause + ")", cause);
  }
}
