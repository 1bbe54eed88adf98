package io.troupe.sharding.internal.base.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import com.fasterxml.jackson.databind.ser.std.JsonValueSerializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import scala.None$;
import scala.Some;

/**
 * Lets {@link ClassNaming} see the values and keys of a serializer that is not Jackson's own. Most
 * such serializers refuse default typing, or expect a real type id. The serializer for
 * {@code @JsonValue} counts as one, as it passes off its content as the wrapper.
 */
final class ForeignSerializer extends JsonSerializer<Object>
    implements ContextualSerializer, ResolvableSerializer {
  private final JsonSerializer<Object> inner;
  private final @Nullable Class<?> keyType;

  /**
   * @param keyType the declared type, if the serializer writes the keys of a map
   */
  ForeignSerializer(JsonSerializer<Object> inner, @Nullable Class<?> keyType) {
    this.inner = inner;
    this.keyType = keyType;
  }

  @SuppressWarnings("unchecked")
  static JsonSerializer<Object> around(JsonSerializer<?> serializer) {
    JsonSerializer<Object> any = (JsonSerializer<Object>) serializer;
    boolean isJacksons =
        any.getClass().getName().startsWith("com.fasterxml.jackson.databind.")
            && !(any instanceof JsonValueSerializer);
    return isJacksons || any instanceof ForeignSerializer || any.isUnwrappingSerializer()
        ? any
        : new ForeignSerializer(any, null);
  }

  @Override
  public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    inner.serialize(value, out, provider);
    if (keyType != null && out instanceof ClassNamingGenerator naming) {
      naming.endKey(value, keyType);
    } else if (holdsEmptyOption(value) && out instanceof ClassNamingGenerator naming) {
      naming.list("", "Some");
    }
  }

  /** {@code Some(None)} and {@code None} are both written as null. */
  private static boolean holdsEmptyOption(Object value) {
    return value instanceof Some<?> some
        ? None$.MODULE$.equals(some.value())
        : Optional.of(Optional.empty()).equals(value);
  }

  @Override
  public void serializeWithType(
      Object value, JsonGenerator out, SerializerProvider provider, TypeSerializer type)
      throws IOException {
    if (type instanceof ClassNaming.Declared declared) {
      declared.begin(out, value);
      inner.serialize(value, out, provider);
      declared.end(out);
    } else {
      inner.serializeWithType(value, out, provider, type);
    }
  }

  @Override
  @SuppressWarnings("unchecked")
  public JsonSerializer<?> createContextual(
      SerializerProvider provider, @Nullable BeanProperty property) throws JsonMappingException {
    return inner instanceof ContextualSerializer contextual
        ? new ForeignSerializer(
            (JsonSerializer<Object>) contextual.createContextual(provider, property), keyType)
        : this;
  }

  @Override
  public void resolve(SerializerProvider provider) throws JsonMappingException {
    if (inner instanceof ResolvableSerializer resolvable) {
      resolvable.resolve(provider);
    }
  }

  @Override
  public JsonSerializer<Object> unwrappingSerializer(NameTransformer names) {
    return around(inner.unwrappingSerializer(names));
  }

  @Override
  public boolean isEmpty(SerializerProvider provider, Object value) {
    return inner.isEmpty(provider, value);
  }

  @Override
  public boolean usesObjectId() {
    return inner.usesObjectId();
  }
}
