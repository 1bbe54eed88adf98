package io.troupe.management.internal.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.troupe.sharding.spi.ObjectJson;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A stored value, as far as this node's serializers can read it.
 *
 * @param type the name of its class
 * @param text its {@code toString}; its fields as JSON if the class has none of its own
 * @param truncated whether the text is only the beginning
 * @param problem why there is no text
 * @param json in a text, so that no reader rounds its numbers
 * @param jsonProblem why the JSON is left out
 * @param fields the text, taken apart into JSON
 */
record PayloadView(
    int serializerId,
    String manifest,
    int bytes,
    @Nullable String type,
    @Nullable String text,
    boolean truncated,
    @Nullable String problem,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String json,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String jsonProblem,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String fields) {
  static final int MAX_CHARACTERS = 16 << 10;

  private static final ObjectJson.Fields FIELDS =
      new ObjectJson.Fields(PayloadView.class.getClassLoader());

  /** Runs the application's code. Whatever that throws is shown, and spoils no other value. */
  static PayloadView of(int serializerId, String manifest, int bytes, Supplier<Object> source) {
    String type = null;
    String text = null;
    String problem = null;
    try {
      Object value = source.get();
      type = value.getClass().getName();
      text = textOf(value);
    } catch (Exception | LinkageError | StackOverflowError e) {
      problem = shortened(e.toString());
    }
    return new PayloadView(
        serializerId,
        manifest,
        bytes,
        type,
        text == null ? null : shortened(text),
        text != null && text.length() > MAX_CHARACTERS,
        problem,
        null,
        null,
        null);
  }

  static PayloadView missing(String why) {
    return new PayloadView(0, "", 0, null, null, false, why, null, null, null);
  }

  PayloadView withJson(@Nullable String json, @Nullable String jsonProblem) {
    return new PayloadView(
        serializerId, manifest, bytes, type, text, truncated, problem, json, jsonProblem, fields);
  }

  PayloadView withFields(@Nullable String fields) {
    return new PayloadView(
        serializerId, manifest, bytes, type, text, truncated, problem, json, jsonProblem, fields);
  }

  static boolean lacksToString(Object value) throws NoSuchMethodException {
    return value.getClass().getMethod("toString").getDeclaringClass() == Object.class;
  }

  private static String textOf(Object value) throws IOException, NoSuchMethodException {
    return lacksToString(value) ? FIELDS.of(value) : value.toString();
  }

  private static String shortened(String text) {
    if (text.length() <= MAX_CHARACTERS) {
      return text;
    }
    boolean splitsPair = Character.isHighSurrogate(text.charAt(MAX_CHARACTERS - 1));
    return text.substring(0, splitsPair ? MAX_CHARACTERS - 1 : MAX_CHARACTERS);
  }
}
