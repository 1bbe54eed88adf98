package io.troupe.sharding.internal.base;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Shows states to an operator. */
public final class StateText {
  public static final int MAX_CHARACTERS = 1_000;
  private static final int BEFORE_DIFFERENCE = 200;
  private static final int MAX_DEPTH = 3;
  private static final int MAX_ITEMS = 100;
  private static final int MAX_WHOLE_DEPTH = 100;
  private static final int MAX_WHOLE_OBJECTS = 1_000_000;

  private final boolean isWhole;
  private int objects;

  private StateText(boolean isWhole) {
    this.isWhole = isWhole;
  }

  /** Returns a state's {@code toString}, or its fields if its class has none. Runs users' code. */
  public static String of(@Nullable Object state) {
    try {
      return new StateText(false).textOf(state, MAX_DEPTH);
    } catch (Exception | LinkageError | StackOverflowError e) {
      return "a state that cannot be shown: " + e;
    }
  }

  /**
   * Does the same without leaving anything out, and throws what users' code throws.
   *
   * @throws IllegalArgumentException if the state is cyclic, or has too many parts
   */
  public static String whole(@Nullable Object state) throws ReflectiveOperationException {
    return new StateText(true).textOf(state, MAX_WHOLE_DEPTH);
  }

  private String textOf(@Nullable Object value, int depth) throws ReflectiveOperationException {
    if (isWhole && (depth == 0 || ++objects > MAX_WHOLE_OBJECTS)) {
      throw new IllegalArgumentException("it is cyclic, or has too many parts for a text");
    } else if (value == null
        || value.getClass().getMethod("toString").getDeclaringClass() != Object.class) {
      return String.valueOf(value);
    } else if (depth == 0) {
      return "...";
    }
    StringJoiner parts = new StringJoiner(", ", value.getClass().getSimpleName() + "[", "]");
    int maxItems = isWhole ? Integer.MAX_VALUE : MAX_ITEMS;
    for (int at = 0;
        value.getClass().isArray() && at < Array.getLength(value) && at <= maxItems;
        at++) {
      parts.add(at == maxItems ? "..." : textOf(Array.get(value, at), depth - 1));
    }
    for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !field.isSynthetic()
            && field.trySetAccessible()) {
          parts.add(field.getName() + "=" + textOf(field.get(value), depth - 1));
        }
      }
    }
    return parts.toString();
  }

  /** Cuts a long text down to the part in which it first differs from another. */
  public static String shortened(String text, String other) {
    if (text.length() <= MAX_CHARACTERS) {
      return text;
    }
    int[] own = text.codePoints().toArray();
    int from = Math.max(0, Arrays.mismatch(own, other.codePoints().toArray()) - BEFORE_DIFFERENCE);
    int count = Math.min(MAX_CHARACTERS, own.length - from);
    return (from > 0 ? "..." : "")
        + new String(own, from, count)
        + (from + count < own.length ? "..." : "");
  }
}
