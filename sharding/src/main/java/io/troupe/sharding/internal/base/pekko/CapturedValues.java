package io.troupe.sharding.internal.base.pekko;

import java.lang.reflect.Field;
import java.util.Optional;

/** Reads what a function or an object of Pekko holds. Each Scala names such fields differently. */
final class CapturedValues {
  private CapturedValues() {}

  /** Returns the first field that is declared with this very type, from the owner's class up. */
  static <T> Optional<T> of(Object owner, Class<T> type) {
    try {
      for (Class<?> each = owner.getClass(); each != null; each = each.getSuperclass()) {
        for (Field field : each.getDeclaredFields()) {
          if (field.getType() == type && field.trySetAccessible()) {
            return Optional.ofNullable(type.cast(field.get(owner)));
          }
        }
      }
      return Optional.empty();
    } catch (IllegalAccessException e) {
      throw new AssertionError(
          "a field of Pekko cannot be read, although it was made accessible", e);
    }
  }
}
