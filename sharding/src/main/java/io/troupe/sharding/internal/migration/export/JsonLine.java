package io.troupe.sharding.internal.migration.export;

import static java.util.stream.Collectors.joining;

import io.troupe.sharding.internal.base.json.JsonText;
import java.util.List;
import java.util.StringJoiner;

/** Builds a JSON object without a line break. */
public final class JsonLine {
  private static final int SHOWN_CHARACTERS = 40;

  private final StringJoiner fields = new StringJoiner(",", "{", "}");

  JsonLine text(String name, String value) {
    return verbatim(name, JsonText.quoted(value));
  }

  JsonLine textUnlessEmpty(String name, String value) {
    return value.isEmpty() ? this : text(name, value);
  }

  JsonLine texts(String name, List<String> values) {
    return verbatim(name, values.stream().map(JsonText::quoted).collect(joining(",", "[", "]")));
  }

  JsonLine number(String name, long value) {
    return verbatim(name, Long.toString(value));
  }

  JsonLine verbatim(String name, String json) {
    fields.add('"' + name + "\":" + json);
    return this;
  }

  /** Returns the beginning of a text, in quotes and on one line. */
  public static String shown(String text) {
    return JsonText.quoted(
        text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "..." : text);
  }

  @Override
  public String toString() {
    return fields.toString();
  }
}
