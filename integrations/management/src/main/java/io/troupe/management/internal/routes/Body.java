package io.troupe.management.internal.routes;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.MediaTypes;

/** The JSON object in a request. Its methods throw {@link Problem.Raised} for bad input. */
final class Body {
  private static final ObjectMapper MAPPER =
      new ObjectMapper()
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private static final String TEXTS = "a list of texts";

  private final JsonNode object;

  private Body(JsonNode object) {
    this.object = object;
  }

  /**
   * @param fields all that the route knows. Another is refused: a misspelt one could widen a change
   */
  static Body of(Call call, String... fields) {
    HttpEntity.Strict entity = (HttpEntity.Strict) call.request().entity();
    List<String> known = List.of(fields);
    String fix = "Send a JSON object with the fields " + known;
    if (!entity.getContentType().mediaType().equals(MediaTypes.APPLICATION_JSON)) {
      throw new Problem(415, "Not JSON", fix + ", as Content-Type: application/json.").raised();
    }
    JsonNode object;
    try {
      object = MAPPER.readTree(entity.getData().toArray());
    } catch (IOException e) {
      String why = e instanceof JacksonException it ? it.getOriginalMessage() : e.getMessage();
      throw Problem.badRequest(fix + ": " + why).raised();
    }
    return withFields(object, known, fix);
  }

  private static Body withFields(JsonNode object, List<String> known, String fix) {
    if (!object.isObject()) {
      throw Problem.badRequest(fix + ".").raised();
    }
    object
        .fieldNames()
        .forEachRemaining(name -> {
          if (!known.contains(name)) {
            throw Problem.badRequest(fix + ", and without \"" + name + "\".").raised();
          }
        });
    return new Body(object);
  }

  boolean has(String name) {
    return object.hasNonNull(name);
  }

  String text(String name) {
    return optionalText(name).orElseThrow(() -> wrong(name, "a text"));
  }

  Optional<String> optionalText(String name) {
    return field(name, it -> it.isTextual() && !it.asText().isEmpty(), "a text that is not empty")
        .map(JsonNode::asText);
  }

  Optional<Instant> time(String name) {
    try {
      return optionalText(name).map(Instant::parse);
    } catch (DateTimeParseException e) {
      throw wrong(name, "a time with its zone, such as 2030-01-31T10:00:00Z");
    }
  }

  /** Takes the digits as a number or as a text. */
  long positiveNumber(String name) {
    String kind = "a whole number above 0";
    return field(name, it -> it.asText().matches("[1-9][0-9]{0,18}"), kind)
        .map(it -> Long.parseUnsignedLong(it.asText()))
        .filter(number -> number > 0)
        .orElseThrow(() -> wrong(name, kind));
  }

  Optional<Long> count(String name) {
    return field(name, it -> it.asText().matches("[0-9]{1,18}"), "a whole number from 0")
        .map(it -> Long.parseLong(it.asText()));
  }

  /** Returns false if it is absent. */
  boolean flag(String name) {
    return field(name, JsonNode::isBoolean, "true or false").map(JsonNode::asBoolean).orElse(false);
  }

  List<String> texts(String name) {
    return optionalTexts(name).orElseThrow(() -> wrong(name, TEXTS));
  }

  Optional<List<String>> optionalTexts(String name) {
    return field(name, it -> it.isArray() && itemsOf(it).allMatch(JsonNode::isTextual), TEXTS)
        .map(it -> itemsOf(it).map(JsonNode::asText).toList());
  }

  /** Returns a list of objects, each of which may have only these fields. */
  List<Body> objects(String name, String... fields) {
    List<String> known = List.of(fields);
    String fix = "In \"" + name + "\", send JSON objects with the fields " + known;
    JsonNode array =
        field(name, JsonNode::isArray, "a list").orElseThrow(() -> wrong(name, "a list"));
    return itemsOf(array).map(item -> withFields(item, known, fix)).toList();
  }

  private static Stream<JsonNode> itemsOf(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  private Optional<JsonNode> field(String name, Predicate<JsonNode> isRight, String kind) {
    Optional<JsonNode> value = Optional.ofNullable(object.get(name)).filter(it -> !it.isNull());
    if (value.isPresent() && !isRight.test(value.get())) {
      throw wrong(name, kind);
    }
    return value;
  }

  private static Problem.Raised wrong(String name, String kind) {
    return Problem.badRequest("The field \"" + name + "\" must be " + kind + ".").raised();
  }
}
