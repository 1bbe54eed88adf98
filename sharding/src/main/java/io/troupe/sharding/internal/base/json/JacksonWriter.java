package io.troupe.sharding.internal.base.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BasicSerializerFactory;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.io.Writer;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON as a mapper of the application does, with the names of classes, and with protobuf's
 * form for messages. Jackson is optional: use this class only through {@link LinkedJackson}.
 * Thread-safe.
 */
final class JacksonWriter {
  private static final int MAX_MESSAGE_CHARACTERS = 4 << 20;

  private final ObjectMapper plain;
  private final ObjectMapper naming;
  private final Map<Class<?>, Boolean> hasFixedFields = new ConcurrentHashMap<>();

  private JacksonWriter(ObjectMapper mapper) {
    this.plain = mapper;
    this.naming = ClassNaming.addTo(plain);
    naming.setSerializerFactory(
        naming.getSerializerFactory().withAdditionalSerializers(new Messages()));
  }

  /** Returns the writer for an {@link ObjectMapper}. */
  static JacksonWriter of(Object mapper) {
    return new JacksonWriter((ObjectMapper) mapper);
  }

  /** Returns a writer of objects' fields, which calls no getter. */
  static JacksonWriter ofFields() {
    return new JacksonWriter(
        new ObjectMapper()
            .setVisibility(PropertyAccessor.ALL, Visibility.NONE)
            .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .registerModule(
                new SimpleModule()
                    .addSerializer(TemporalAccessor.class, ToStringSerializer.instance)
                    .addSerializer(TemporalAmount.class, ToStringSerializer.instance)
                    .addSerializer(Optional.class, ToStringSerializer.instance)));
  }

  void write(Object value, Writer out) throws IOException {
    try (JsonGenerator generator =
        new ClassNamingGenerator(naming.getFactory().createGenerator(out), this::hasFixedFields)) {
      naming.writeValue(generator, value);
    }
  }

  private boolean hasFixedFields(Object value) {
    return hasFixedFields.computeIfAbsent(
        value.getClass(),
        type -> {
          if (ProtobufJson.isMessage(type)) {
            return !ProtobufJson.isStruct(type);
          }
          return ClassNames.isOfLibrary(type) || !hasJsonValue(type);
        });
  }

  private boolean hasJsonValue(Class<?> type) {
    BeanDescription bean = plain.getSerializationConfig().introspect(plain.constructType(type));
    return bean.findJsonValueAccessor() != null;
  }

  /** Writes the messages for which the application has no serializer of Jackson. */
  private final class Messages extends Serializers.Base {
    @Override
    public @Nullable JsonSerializer<?> findSerializer(
        SerializationConfig config, JavaType type, BeanDescription bean) {
      if (!ProtobufJson.isMessage(type.getRawClass())) {
        return null;
      } else if (plain.getSerializerFactory() instanceof BasicSerializerFactory factory) {
        for (Serializers own : factory.getFactoryConfig().serializers()) {
          if (own.findSerializer(config, type, bean) != null) {
            return null;
          }
        }
      }
      return new MessageSerializer();
    }
  }

  private final class MessageSerializer extends JsonSerializer<Object> {
    @Override
    public void serialize(Object message, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      JsonText json = new JsonText(MAX_MESSAGE_CHARACTERS);
      try {
        new ProtobufJson(json).write(message);
      } catch (ReflectiveOperationException e) {
        throw new IOException(e);
      }
      try (JsonParser tokens = naming.getFactory().createParser(json.toString())) {
        tokens.nextToken();
        out.copyCurrentStructure(tokens);
      }
    }
  }
}
