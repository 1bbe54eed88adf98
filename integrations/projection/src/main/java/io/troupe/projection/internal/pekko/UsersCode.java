package io.troupe.projection.internal.pekko;

import java.util.function.Supplier;

/** Calls the application's part of a projection. */
public final class UsersCode {
  private UsersCode() {}

  /**
   * Turns a {@link LinkageError} into an ordinary failure. Pekko would end the node for the error,
   * and the worker would then move to the next node and end that too.
   */
  public static <T> T call(Supplier<T> code) {
    try {
      return code.get();
    } catch (LinkageError error) {
      throw new IllegalStateException(
          "a class of the projection cannot be loaded or linked: check the versions of its libraries (%s)"
              .formatted(error),
          error);
    }
  }
}
