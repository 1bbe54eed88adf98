package io.troupe.management.internal.routes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import io.troupe.sharding.ViewKey;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/** Reads ids and keys from a query. Bad input raises a {@link Problem}. */
final class Parameters {
  private static final ObjectMapper PARTS =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private Parameters() {}

  /** Returns false if the parameter is missing. */
  static boolean flag(Call call, String name) {
    String value = call.parameter(name).orElse("false");
    if (!List.of("true", "false").contains(value)) {
      throw Problem.badRequest(name + " is invalid: give true or false.").raised();
    }
    return value.equals("true");
  }

  static String required(Call call, String name) {
    return call.parameter(name)
        .filter(value -> !value.isEmpty())
        .orElseThrow(() ->
            Problem.badRequest("The parameter " + name + " is missing: add it to the query.")
                .raised());
  }

  /** Returns the first parts of a key. A text is one part, unless it begins with a bracket. */
  static ViewKey key(Call call, String name) {
    String key = call.parameter(name).orElse("[]");
    try {
      if (!key.startsWith("[")) {
        return ViewKey.of(key);
      }
      List<Object> parts = new ArrayList<>();
      for (JsonNode part : PARTS.readTree(key)) {
        if (part.isIntegralNumber() && part.canConvertToLong()) {
          parts.add(part.longValue());
        } else {
          parts.add(
              part.isTextual() ? part.textValue() : Instant.parse(part.path("time").asText()));
        }
      }
      return new ViewKey(parts);
    } catch (JsonProcessingException | DateTimeParseException e) {
      throw Problem.badRequest(
              "the %s is invalid: give one text, or parts in JSON such as [\"anna\", 3, {\"time\": \"2030-01-31T12:00:00Z\"}]"
                  .formatted(name))
          .raised();
    } catch (IllegalArgumentException e) {
      throw Problem.badRequest(String.valueOf(e.getMessage())).raised();
    }
  }
}
