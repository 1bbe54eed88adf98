package io.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/** Reads parts of answers. What is missing reads as empty. */
public final class Json {
  private Json() {}

  public static <T> List<T> list(JsonNode array, Function<JsonNode, T> read) {
    return StreamSupport.stream(array.spliterator(), false).map(read).toList();
  }

  public static List<String> texts(JsonNode array) {
    return list(array, JsonNode::asText);
  }

  public static Optional<String> text(JsonNode value) {
    return Optional.ofNullable(value.textValue());
  }
}
