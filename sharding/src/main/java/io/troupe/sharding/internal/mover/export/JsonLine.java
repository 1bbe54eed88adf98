package io.troupe.sharding.internal.mover.export;

import static java.util.stream.Collectors.joining;

import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;

/** Builds a JSON object without a line break. */
public final class JsonLine {
  private static final int SHOWN_CHARACTERS = 40;

  private final StringJoiner fields = new StringJoiner(",", "{", "}");

  JsonLine text(String name, String value) {
    return verbatim(name, quoted(value));
  }

  JsonLine textUnlessEmpty(String name, String value) {
    return value.isEmpty() ? this : text(name, value);
  }

  JsonLine texts(String name, List<String> values) {
    return verbatim(name, values.stream().map(JsonLine::quoted).collect(joining(",", "[", "]")));
  }

  JsonLine number(String name, long value) {
    return verbatim(name, Long.toString(value));
  }

  JsonLine verbatim(String name, String json) {
    fields.add('"' + name + "\":" + json);
    return this;
  }

  /** Returns whether some reader of lines may end one at this character, or it cannot be seen. */
  static boolean isControl(int character) {
    return Character.isISOControl(character) || character == 0x2028 || character == 0x2029;
  }

  static String quoted(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    for (int at = 0; at < text.length(); at++) {
      char character = text.charAt(at);
      int simple = "\"\\\n\r\t".indexOf(character);
      if (simple >= 0) {
        quoted.append('\\').append("\"\\nrt".charAt(simple));
      } else if (isControl(character)) {
        quoted.append("\\u").append(HexFormat.of().toHexDigits(character));
      } else {
        quoted.append(character);
      }
    }
    return quoted.append('"').toString();
  }

  /** Returns the beginning of a text, in quotes and on one line. */
  public static String shown(String text) {
    return quoted(
        text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "..." : text);
  }

  @Override
  public String toString() {
    return fields.toString();
  }
}
