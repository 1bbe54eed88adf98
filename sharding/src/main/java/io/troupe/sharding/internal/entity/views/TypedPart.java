package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One meaning of a text that a person has typed for a part of a view's key.
 *
 * @param key the parts before this one, and then this one
 * @param range the rows with that number, in that period, or whose text begins with that text
 */
record TypedPart(List<Object> key, ViewKeys.Range range) {
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}");
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4})(?:-(\\d\\d)(?:-(\\d\\d)(?:[T"
              + " ](\\d\\d)(?::(\\d\\d)(?::(\\d\\d)(?:\\.(\\d{1,9}))?)?)?"
              + " ?(Z|UTC|(?:UTC)?[+-][\\d:]{1,5})?)?)?)?");

  /** The periods that end with the groups 1 to 6 of {@link #TIME}. */
  private static final List<ChronoUnit> UNITS =
      List.of(
          ChronoUnit.YEARS,
          ChronoUnit.MONTHS,
          ChronoUnit.DAYS,
          ChronoUnit.HOURS,
          ChronoUnit.MINUTES,
          ChronoUnit.SECONDS);

  /** Returns the meanings as a number, as a time and as a text, as far as the text has them. */
  static List<TypedPart> meaningsOf(List<Object> before, String text) {
    List<Object> asText = with(before, Names.require("part of a key", text));
    return Stream.of(
            number(before, text),
            period(before, text),
            Optional.of(new TypedPart(asText, ViewKeys.textPrefix(asText))))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<TypedPart> number(List<Object> before, String text) {
    try {
      return Optional.of(text)
          .filter(NUMBER.asMatchPredicate())
          .map(digits -> with(before, Long.parseLong(digits)))
          .map(key -> new TypedPart(key, ViewKeys.prefix(key)));
    } catch (NumberFormatException tooLarge) {
      return Optional.empty();
    }
  }

  /** A time stands for the whole year, day or minute that it names, in UTC unless it has a zone. */
  private static Optional<TypedPart> period(List<Object> before, String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return Optional.empty();
    }
    int[] fields = {0, 1, 1, 0, 0, 0};
    int given = 0;
    for (; given < fields.length && time.group(given + 1) != null; given++) {
      fields[given] = Integer.parseInt(time.group(given + 1));
    }
    String fraction = Objects.requireNonNullElse(time.group(7), "");
    int digitNanos = (int) Math.pow(10, 9 - fraction.length());
    try {
      ZonedDateTime start =
          LocalDateTime.of(fields[0], fields[1], fields[2], fields[3], fields[4], fields[5])
              .withNano(Integer.parseInt("0" + fraction) * digitNanos)
              .atZone(ZoneId.of(Objects.requireNonNullElse(time.group(8), "Z")));
      ZonedDateTime end =
          fraction.isEmpty() ? start.plus(1, UNITS.get(given - 1)) : start.plusNanos(digitNanos);
      List<Object> key = with(before, start.toInstant());
      return Optional.of(
          new TypedPart(
              key,
              new ViewKeys.Range(
                  ViewKeys.encode(key), ViewKeys.encode(with(before, end.toInstant())))));
    } catch (DateTimeException noSuchTime) {
      return Optional.empty();
    }
  }

  private static List<Object> with(List<Object> before, Object part) {
    List<Object> key = new ArrayList<>(before);
    key.add(part);
    return key;
  }
}
