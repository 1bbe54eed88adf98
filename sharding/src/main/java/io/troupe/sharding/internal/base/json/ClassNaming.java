package io.troupe.sharding.internal.base.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.CacheProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.DefaultSerializerProvider;
import com.fasterxml.jackson.databind.ser.SerializerFactory;
import com.fasterxml.jackson.databind.ser.impl.TypeWrappedSerializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link ClassNamingGenerator} each value with its declared type, through Jackson's default
 * typing. The application's own {@code @JsonTypeInfo} and default typing come first, if they write
 * a name.
 */
final class ClassNaming {
  private ClassNaming() {}

  /** Returns a mapper that writes JSON as the given one does, and leaves that one as it is. */
  static ObjectMapper addTo(ObjectMapper mapper) {
    ObjectMapper naming =
        new ObjectMapper(
            null, new Provider((DefaultSerializerProvider) mapper.getSerializerProvider()), null);
    SerializationConfig config =
        mapper
            .getSerializationConfig()
            .without(SerializationFeature.FAIL_ON_UNWRAPPED_TYPE_IDENTIFIERS);
    return naming
        .setConfig(
            config.getDefaultTyper(null) == null
                ? config
                    .with(new Typing())
                    .withInsertedAnnotationIntrospector(new NamelessTypeInfo())
                : config)
        .setConfig(mapper.getDeserializationConfig())
        .setSerializerFactory(mapper.getSerializerFactory().withSerializerModifier(new Modifier()));
  }

  /** A final type tells the class. A container has a typing of its own for its content. */
  private static boolean mayHideClass(JavaType declared) {
    return declared.hasRawClass(Collection.class)
        || !(declared.isFinal() || declared.isContainerType() || declared.isReferenceType());
  }

  private static final class Typing extends StdTypeResolverBuilder {
    @Override
    public @Nullable TypeSerializer buildTypeSerializer(
        SerializationConfig config, JavaType declared, Collection<NamedType> subtypes) {
      return mayHideClass(declared) ? new Declared(declared.getRawClass()) : null;
    }
  }

  /** Takes the place of each {@code @JsonTypeInfo} that writes no name. */
  private static final class NamelessTypeInfo extends NopAnnotationIntrospector {
    private @Nullable TypeResolverBuilder<?> typingOf(Annotated owner) {
      JsonTypeInfo info = owner.getAnnotation(JsonTypeInfo.class);
      return info != null
              && (info.use() == JsonTypeInfo.Id.NONE || info.use() == JsonTypeInfo.Id.DEDUCTION)
          ? new Typing()
          : null;
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
        MapperConfig<?> config, AnnotatedClass owner, JavaType type) {
      return typingOf(owner);
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findPropertyTypeResolver(
        MapperConfig<?> config, AnnotatedMember owner, JavaType type) {
      return typingOf(owner);
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findPropertyContentTypeResolver(
        MapperConfig<?> config, AnnotatedMember owner, JavaType type) {
      return typingOf(owner);
    }
  }

  /** Follows a property with {@code @JsonUnwrapped}, whose value has no object of its own. */
  private static final class UnwrappedClass extends BeanPropertyWriter {
    private UnwrappedClass(BeanPropertyWriter property) {
      super(property);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      Object value = get(bean);
      if (value != null && out instanceof ClassNamingGenerator naming) {
        naming.endUnwrapped(getName(), value, getType().getRawClass());
      }
    }

    @Override
    public void serializeAsElement(Object bean, JsonGenerator out, SerializerProvider provider) {}

    @Override
    public BeanPropertyWriter rename(NameTransformer names) {
      return this;
    }
  }

  /** Writes no type id, but marks where a value begins and ends. */
  static final class Declared extends TypeSerializer {
    private final @Nullable Class<?> type;

    private Declared(@Nullable Class<?> type) {
      this.type = type;
    }

    void begin(JsonGenerator out, Object value) {
      if (out instanceof ClassNamingGenerator naming) {
        naming.beginValue(value, Optional.ofNullable(type));
      }
    }

    void end(JsonGenerator out) {
      if (out instanceof ClassNamingGenerator naming) {
        naming.endValue();
      }
    }

    @Override
    public WritableTypeId writeTypePrefix(JsonGenerator out, WritableTypeId id) throws IOException {
      begin(out, id.forValue);
      if (id.valueShape == JsonToken.START_OBJECT) {
        out.writeStartObject(id.forValue);
      } else if (id.valueShape == JsonToken.START_ARRAY) {
        out.writeStartArray();
      }
      return id;
    }

    @Override
    public WritableTypeId writeTypeSuffix(JsonGenerator out, WritableTypeId id) throws IOException {
      if (id.valueShape == JsonToken.START_OBJECT) {
        out.writeEndObject();
      } else if (id.valueShape == JsonToken.START_ARRAY) {
        out.writeEndArray();
      }
      end(out);
      return id;
    }

    @Override
    public TypeSerializer forProperty(BeanProperty property) {
      return this;
    }

    @Override
    public JsonTypeInfo.As getTypeInclusion() {
      return JsonTypeInfo.As.PROPERTY;
    }

    @Override
    public String getPropertyName() {
      return ClassNames.FIELD;
    }

    @Override
    public @Nullable TypeIdResolver getTypeIdResolver() {
      return null;
    }
  }

  private static final class Modifier extends BeanSerializerModifier {
    @Override
    public List<BeanPropertyWriter> orderProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
      List<BeanPropertyWriter> all = new ArrayList<>(properties);
      properties.stream()
          .filter(it -> it.isUnwrapping() && mayHideClass(it.getType()))
          .map(UnwrappedClass::new)
          .forEach(all::add);
      return all;
    }

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> serializer) {
      return ForeignSerializer.around(serializer);
    }

    @Override
    @SuppressWarnings("unchecked")
    public JsonSerializer<?> modifyKeySerializer(
        SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> keys) {
      return !mayHideClass(type)
          ? keys
          : new ForeignSerializer((JsonSerializer<Object>) keys, type.getRawClass());
    }
  }

  /** Reaches the serializers that annotations name, and the values that no type is declared for. */
  private static final class Provider extends DefaultSerializerProvider {
    private static final Declared NOTHING = new Declared(null);

    private Provider(DefaultSerializerProvider blueprint) {
      super(blueprint);
    }

    private Provider(Provider blueprint, SerializationConfig config, SerializerFactory factory) {
      super(blueprint, config, factory);
    }

    @Override
    public DefaultSerializerProvider createInstance(
        SerializationConfig config, SerializerFactory factory) {
      return new Provider(this, config, factory);
    }

    @Override
    public DefaultSerializerProvider withCaches(CacheProvider caches) {
      return this;
    }

    @Override
    public @Nullable JsonSerializer<Object> serializerInstance(Annotated owner, Object definition)
        throws JsonMappingException {
      JsonSerializer<Object> named = super.serializerInstance(owner, definition);
      return named == null ? null : ForeignSerializer.around(named);
    }

    @Override
    public JsonSerializer<Object> findTypedValueSerializer(
        Class<?> type, boolean cache, @Nullable BeanProperty property) throws JsonMappingException {
      JsonSerializer<Object> found = super.findTypedValueSerializer(type, cache, property);
      if (found instanceof TypeWrappedSerializer typed) {
        return typed.typeSerializer() instanceof Declared
            ? new TypeWrappedSerializer(NOTHING, typed.valueSerializer())
            : found;
      }
      return new TypeWrappedSerializer(NOTHING, found);
    }
  }
}
