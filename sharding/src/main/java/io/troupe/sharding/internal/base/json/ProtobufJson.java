package io.troupe.sharding.internal.base.json;

import java.io.IOException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a message of protobuf-java in protobuf's JSON mapping. An {@code Any} and a {@code
 * FieldMask} are written as plain messages. Reflection reaches any version of the application's
 * protobuf, also a shaded one, and needs no protobuf-java-util.
 */
final class ProtobufJson {
  private static final String WELL_KNOWN = "google.protobuf.";

  private static final ClassValue<Map<String, Method>> GETTERS =
      new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
          return Stream.of(type.getMethods())
              .filter(it -> it.getParameterCount() == 0)
              .collect(Collectors.toMap(Method::getName, it -> it, (one, bridge) -> one));
        }
      };

  private final JsonText out;

  ProtobufJson(JsonText out) {
    this.out = out;
  }

  static boolean isMessage(Class<?> type) {
    return GETTERS.get(type).keySet().containsAll(List.of("getAllFields", "getDescriptorForType"));
  }

  /** Returns whether the keys in a message's JSON are users' data. */
  static boolean isStruct(Class<?> type) {
    return type.getName().matches(".*\\.protobuf(v3\\.internal)?\\.(Struct|Value)");
  }

  private static Object get(Object owner, String getter) throws ReflectiveOperationException {
    return Objects.requireNonNull(GETTERS.get(owner.getClass()).get(getter), getter).invoke(owner);
  }

  /** Returns the descriptor of the field that a message declares at an index. */
  private static Object fieldOf(Object message, int index) throws ReflectiveOperationException {
    return ((List<?>) get(get(message, "getDescriptorForType"), "getFields")).get(index);
  }

  /** Returns the value of such a field, or its default. */
  private static Object valueOf(Object message, int index) throws ReflectiveOperationException {
    Object field = fieldOf(message, index);
    return message.getClass().getMethod("getField", field.getClass()).invoke(message, field);
  }

  void write(Object message) throws IOException, ReflectiveOperationException {
    String name = (String) get(get(message, "getDescriptorForType"), "getFullName");
    Map<?, ?> fields = (Map<?, ?>) get(message, "getAllFields");
    switch (name.startsWith(WELL_KNOWN) ? name.substring(WELL_KNOWN.length()) : "") {
      case "Timestamp" ->
          text(Instant.ofEpochSecond((Long) valueOf(message, 0), (Integer) valueOf(message, 1)));
      case "Duration" ->
          text(
              BigDecimal.valueOf((Long) valueOf(message, 0))
                      .add(BigDecimal.valueOf((Integer) valueOf(message, 1), 9))
                      .stripTrailingZeros()
                      .toPlainString()
                  + "s");
      case "Struct",
          "ListValue",
          "BoolValue",
          "BytesValue",
          "StringValue",
          "DoubleValue",
          "FloatValue",
          "Int32Value",
          "Int64Value",
          "UInt32Value",
          "UInt64Value" ->
          field(fieldOf(message, 0), valueOf(message, 0));
      case "Value" -> {
        if (fields.isEmpty() || fields.containsKey(fieldOf(message, 0))) {
          out.write("null");
        } else {
          Map.Entry<?, ?> only = fields.entrySet().iterator().next();
          field(only.getKey(), only.getValue());
        }
      }
      default -> object(fields, (byte[]) get(get(message, "getUnknownFields"), "toByteArray"));
    }
  }

  private void object(Map<?, ?> fields, byte[] unknown)
      throws IOException, ReflectiveOperationException {
    out.write("{");
    String comma = "";
    for (Map.Entry<?, ?> field : fields.entrySet()) {
      out.write(comma + JsonText.quoted((String) get(field.getKey(), "getJsonName")) + ":");
      field(field.getKey(), field.getValue());
      comma = ",";
    }
    if (unknown.length > 0) {
      out.write(comma + "\"@unknownFields\":");
      text(Base64.getEncoder().encodeToString(unknown));
    }
    out.write("}");
  }

  private void field(Object field, Object value) throws IOException, ReflectiveOperationException {
    if (!(value instanceof List<?> items)) {
      single(field, value);
      return;
    }
    boolean isMap = (Boolean) get(field, "isMapField");
    out.write(isMap ? "{" : "[");
    String comma = "";
    for (Object item : items) {
      out.write(comma);
      if (isMap) {
        text(scalar(fieldOf(item, 0), valueOf(item, 0)));
        out.write(":");
        single(fieldOf(item, 1), valueOf(item, 1));
      } else {
        single(field, item);
      }
      comma = ",";
    }
    out.write(isMap ? "}" : "]");
  }

  private void single(Object field, Object value) throws IOException, ReflectiveOperationException {
    if (isMessage(value.getClass())) {
      write(value);
    } else if (get(field, "getType").toString().equals("ENUM")
        && (Integer) get(value, "getIndex") < 0) {
      // The schema has no name for this number.
      out.write(get(value, "getNumber").toString());
    } else if (value instanceof Boolean
        || (value instanceof Number number
            && !(number instanceof Long)
            && Double.isFinite(number.doubleValue()))) {
      out.write(scalar(field, value));
    } else {
      text(scalar(field, value));
    }
  }

  private static String scalar(Object field, Object value) throws ReflectiveOperationException {
    return switch (get(field, "getType").toString()) {
      case "UINT32", "FIXED32" -> Integer.toUnsignedString((Integer) value);
      case "UINT64", "FIXED64" -> Long.toUnsignedString((Long) value);
      case "BYTES" -> Base64.getEncoder().encodeToString((byte[]) get(value, "toByteArray"));
      case "ENUM" -> (String) get(value, "getName");
      default -> value.toString();
    };
  }

  private void text(Object value) throws IOException {
    out.write(JsonText.quoted(value.toString()));
  }
}
