package io.troupe.sharding.internal.common;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Turns the parts of a view's key into texts, numbers and times, which every release can read. The
 * results are stored, and must never change.
 */
public final class KeyParts {
  private KeyParts() {}

  /** Returns a String, a Long or an Instant for a part of a usual class, and any other as it is. */
  public static @Nullable Object plain(@Nullable Object part) {
    if (part instanceof String || part instanceof Long) {
      return part;
    } else if (part instanceof Integer || part instanceof Short || part instanceof Byte) {
      return ((Number) part).longValue();
    } else if (part instanceof Enum<?> constant) {
      return constant.name();
    } else if (part instanceof Boolean
        || part instanceof UUID
        || part instanceof Character
        || part instanceof scala.Enumeration.Value) {
      return part.toString();
    } else if (part instanceof scala.Product named && isCaseObject(named)) {
      return named.productPrefix();
    }
    return plainTime(part);
  }

  /** {@code None} and {@code Nil} stay refused, as {@code Some} and other lists are. */
  private static boolean isCaseObject(scala.Product part) {
    return part.productArity() == 0 && !(part instanceof scala.collection.IterableOnce<?>);
  }

  private static @Nullable Object plainTime(@Nullable Object part) {
    if (part instanceof LocalDate date) {
      return date.atStartOfDay().toInstant(ZoneOffset.UTC);
    } else if (part instanceof YearMonth month) {
      return plainTime(month.atDay(1));
    } else if (part instanceof LocalDateTime time) {
      return time.toInstant(ZoneOffset.UTC);
    } else if (part instanceof OffsetDateTime time) {
      return time.toInstant();
    } else if (part instanceof ZonedDateTime time) {
      return time.toInstant();
    } else if (part instanceof Year year) {
      return (long) year.getValue();
    } else if (part instanceof LocalTime time) {
      return time.toNanoOfDay();
    } else if (part instanceof Duration duration) {
      return nanosOf(duration);
    }
    return part;
  }

  private static long nanosOf(Duration duration) {
    try {
      return duration.toNanos();
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException(
          "a part of a view's key is a Duration of over 292 years: give its seconds as a number",
          e);
    }
  }
}
