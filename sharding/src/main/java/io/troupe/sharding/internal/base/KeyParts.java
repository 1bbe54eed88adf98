package io.troupe.sharding.internal.base;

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
    return switch (part) {
      case null -> null;
      case String _, Long _ -> part;
      case Integer _, Short _, Byte _ -> ((Number) part).longValue();
      case Enum<?> constant -> constant.name();
      case Boolean _, UUID _, Character _, scala.Enumeration.Value _ -> part.toString();
      case scala.Product named when isCaseObject(named) -> named.productPrefix();
      default -> plainTime(part);
    };
  }

  /** {@code None} and {@code Nil} stay refused, as {@code Some} and other lists are. */
  private static boolean isCaseObject(scala.Product part) {
    return part.productArity() == 0 && !(part instanceof scala.collection.IterableOnce<?>);
  }

  private static @Nullable Object plainTime(Object part) {
    return switch (part) {
      case LocalDate date -> date.atStartOfDay().toInstant(ZoneOffset.UTC);
      case YearMonth month -> plainTime(month.atDay(1));
      case LocalDateTime time -> time.toInstant(ZoneOffset.UTC);
      case OffsetDateTime time -> time.toInstant();
      case ZonedDateTime time -> time.toInstant();
      case Year year -> (long) year.getValue();
      case LocalTime time -> time.toNanoOfDay();
      case Duration duration -> nanosOf(duration);
      default -> part;
    };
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
