package io.troupe.sharding.internal.base;

/** Questions about the classes of users' objects. */
public final class Classes {
  private Classes() {}

  /** Returns whether a class has an {@code equals} other than that of {@code Object}. */
  public static boolean hasEquals(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}
