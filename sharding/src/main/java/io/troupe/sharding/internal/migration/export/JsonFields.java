package io.troupe.sharding.internal.migration.export;

import io.troupe.sharding.internal.base.json.JsonScanner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The fields of one JSON object, each of which is taken once. Methods throw {@link
 * IllegalArgumentException}, and name the field.
 */
final class JsonFields {
  private static final int MAX_FIELDS = 32;
  private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,19}");

  /** A line's payloads may be as deep as by themselves, although these hold them. */
  private static final Set<String> HOLDING_PAYLOADS = Set.of("payload", "metadata");

  private record Span(int from, int to) {}

  private final String line;
  private final Map<String, Span> left = new LinkedHashMap<>();

  private JsonFields(String line, JsonScanner scanner) {
    this.line = line;
    scanner.object(name -> {
      int from = scanner.position();
      boolean holdsPayload = HOLDING_PAYLOADS.contains(name) && line.startsWith("{", from);
      Span span = new Span(from, holdsPayload ? scanner.skipMembers() : scanner.skipValue());
      if (left.put(name, span) != null) {
        throw wrong(name, "stands twice");
      } else if (left.size() > MAX_FIELDS) {
        throw wrong(name, "is one of too many");
      }
    });
    left.values().removeIf(span -> line.startsWith("null", span.from()));
  }

  static JsonFields ofLine(String line) {
    JsonScanner scanner = new JsonScanner(line, 0);
    JsonFields fields = new JsonFields(line, scanner);
    scanner.requireEnd();
    return fields;
  }

  /** A field that is {@code null} counts as absent. */
  boolean has(String name) {
    return left.containsKey(name);
  }

  String text(String name) {
    return wellFormed(name, scannerAt(name, "\"", "text in quotes").string());
  }

  String text(String name, String otherwise) {
    return has(name) ? text(name) : otherwise;
  }

  /** Returns none if the field is absent. */
  List<String> texts(String name) {
    List<String> texts = new ArrayList<>();
    if (has(name)) {
      JsonScanner scanner = scannerAt(name, "[", "a list of texts");
      scanner.array(() -> {
        if (!line.startsWith("\"", scanner.position())) {
          throw wrong(name, "must be a list of texts");
        }
        texts.add(wellFormed(name, scanner.string()));
      });
    }
    return texts;
  }

  /** The number may stand in quotes, where tools that round large numbers leave it alone. */
  long number(String name, long min, long max) {
    String digits = line.startsWith("\"", span(name).from()) ? text(name) : verbatim(name);
    try {
      if (WHOLE_NUMBER.matcher(digits).matches()) {
        long number = Long.parseLong(digits);
        if (number >= min && number <= max) {
          return number;
        }
      }
    } catch (NumberFormatException tooLarge) {
      // It is outside the range.
    }
    throw wrong(name, "must be a whole number from " + min + " to " + max);
  }

  Optional<JsonFields> object(String name) {
    return has(name)
        ? Optional.of(new JsonFields(line, scannerAt(name, "{", "an object")))
        : Optional.empty();
  }

  /** Returns the characters of a value. */
  String verbatim(String name) {
    Span span = span(name);
    left.remove(name);
    return line.substring(span.from(), span.to());
  }

  /** A misspelled field must not be dropped in silence. */
  void requireNoOthers() {
    if (!left.isEmpty()) {
      throw wrong(left.keySet().iterator().next(), "is not known here");
    }
  }

  private Span span(String name) {
    Span span = left.get(name);
    if (span == null) {
      throw wrong(name, "is missing");
    }
    return span;
  }

  private JsonScanner scannerAt(String name, String opening, String wanted) {
    int from = span(name).from();
    if (!line.startsWith(opening, from)) {
      throw wrong(name, "must be " + wanted);
    }
    left.remove(name);
    return new JsonScanner(line, from);
  }

  private static String wellFormed(String name, String text) {
    if (text.codePoints().anyMatch(it -> Character.getType(it) == Character.SURROGATE)) {
      throw wrong(name, "has a lone surrogate");
    }
    return text;
  }

  static IllegalArgumentException wrong(String name, String why) {
    return new IllegalArgumentException("the field " + JsonLine.shown(name) + " " + why);
  }
}
