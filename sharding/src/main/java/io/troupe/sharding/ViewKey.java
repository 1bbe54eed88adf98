package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.internal.base.KeyParts;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The key of a row in a {@link View}: texts, whole numbers and times. Keys are ordered by their
 * first parts, then by their second, and so on; a key comes before those that begin with it. Texts
 * are ordered by their code points, so capitals come first. If parts differ in kind, numbers come
 * before times, and times before texts.
 *
 * <p>Parts of other usual classes become one of these three kinds:
 *
 * <ul>
 *   <li>a text: an enum of Java or Scala and a case object, by their names; a {@link Boolean}, as
 *       {@code false} or {@code true}; a {@link UUID}, in the order of its bytes; a {@link
 *       Character}
 *   <li>a time: an {@link OffsetDateTime} or {@link ZonedDateTime}; a {@link LocalDateTime}, and
 *       the beginning of a {@link LocalDate} or {@link YearMonth}, as if they were in UTC
 *   <li>a number: an {@link Integer}, {@link Short}, {@link Byte} or {@link Year}; a {@link
 *       LocalTime} or {@link Duration}, in nanoseconds
 * </ul>
 *
 * @param parts each a {@link String}, a {@link Long} or an {@link Instant}
 */
public record ViewKey(List<Object> parts) implements Comparable<ViewKey> {

  /**
   * Checks the parts, and turns each into one of the three kinds.
   *
   * @throws IllegalArgumentException if a part is null or of another class, or if the key takes
   *     more than 1 KiB: 9 bytes for a number, 13 for a time, and 3 beside the UTF-8 of a text
   */
  public ViewKey {
    List<Object> checked = new ArrayList<>(parts.size());
    for (Object part : parts) {
      checked.add(check(KeyParts.plain(part)));
    }
    parts = Collections.unmodifiableList(checked);
    if (ViewKeys.encode(parts).size() > ViewLimits.MAX_KEY_BYTES) {
      throw tooLong();
    }
  }

  /** Returns the key with these parts, or throws as the constructor does. */
  public static ViewKey of(Object... parts) {
    requireNonNull(parts, "parts");
    return new ViewKey(Arrays.asList(parts));
  }

  private static Object check(@Nullable Object part) {
    return switch (part) {
      case String text when text.length() > ViewLimits.MAX_KEY_BYTES -> throw tooLong();
      case String text -> Names.require("part of a key", text);
      case Long number -> number;
      case Instant time -> time;
      case null, default ->
          throw new IllegalArgumentException(
              "a part of a view's key is %s: give a String, a whole number or an Instant, or an enum, a boolean, a UUID or a date. Scale a fraction to a whole number, such as cents"
                  .formatted(part == null ? "null" : "a " + part.getClass().getName()));
    };
  }

  private static IllegalArgumentException tooLong() {
    return new IllegalArgumentException(
        "a view's key takes more than %d bytes: cut its texts, or move them to the row's value"
            .formatted(ViewLimits.MAX_KEY_BYTES));
  }

  /** Returns a part that is a text, counted from 0. */
  public String text(int index) {
    return (String) parts.get(index);
  }

  /** Returns a part that is a number, counted from 0. */
  public long number(int index) {
    return (Long) parts.get(index);
  }

  /** Returns a part that is a time, counted from 0. */
  public Instant time(int index) {
    return (Instant) parts.get(index);
  }

  /** Returns a part that was given as a boolean, counted from 0. */
  public boolean flag(int index) {
    return switch (text(index)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException("part " + index + " of the key is no boolean");
    };
  }

  /** Returns a part that was given as a UUID, counted from 0. */
  public UUID uuid(int index) {
    return UUID.fromString(text(index));
  }

  /** Returns a part that was given as a date, counted from 0. */
  public LocalDate date(int index) {
    return LocalDate.ofInstant(time(index), ZoneOffset.UTC);
  }

  /** Returns a part that was given as a constant of this enum, counted from 0. */
  public <E extends Enum<E>> E constant(int index, Class<E> type) {
    return Enum.valueOf(type, text(index));
  }

  @Override
  public int compareTo(ViewKey other) {
    return ViewKeys.compare(ViewKeys.encode(parts), ViewKeys.encode(other.parts));
  }
}
