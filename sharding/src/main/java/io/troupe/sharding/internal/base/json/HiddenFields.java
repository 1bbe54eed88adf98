package io.troupe.sharding.internal.base.json;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import scala.Product;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Finds out whether a {@code toString} leaves out or masks a field, at any depth. In doubt, it
 * does. Runs users' code.
 */
public final class HiddenFields {
  private static final int MAX_DEPTH = 50;
  private static final int MAX_OBJECTS = 20_000;

  /** The classes of Java, Scala and Pekko with these types are their text. */
  private static final List<Class<?>> VALUES =
      List.of(
          String.class,
          Number.class,
          Boolean.class,
          Character.class,
          UUID.class,
          URI.class,
          Currency.class,
          Locale.class,
          ZoneId.class,
          TemporalAccessor.class,
          TemporalAmount.class,
          OptionalInt.class,
          OptionalLong.class,
          FiniteDuration.class,
          ActorRef.class);

  private static final List<String> PROPERTY_MARKS =
      List.of("JsonProperty", "JsonGetter", "JsonAnyGetter", "JsonValue");

  private int objects;

  private HiddenFields() {}

  public static boolean areIn(Object value) {
    try {
      return !new HiddenFields().isShown(value, 0);
    } catch (ReflectiveOperationException
        | RuntimeException
        | LinkageError
        | StackOverflowError unknown) {
      return true;
    }
  }

  private boolean isShown(@Nullable Object value, int depth) throws ReflectiveOperationException {
    if (depth > MAX_DEPTH || ++objects > MAX_OBJECTS) {
      return false;
    } else if (value == null) {
      return true;
    } else if (value instanceof Enum<?> constant) {
      return constant.toString().equalsIgnoreCase(constant.name());
    } else if (ProtobufJson.isMessage(value.getClass())) {
      return !value.toString().contains("[REDACTED]");
    } else if (value.getClass().getMethod("toString").getDeclaringClass() == Object.class) {
      return false;
    }
    boolean isStandard =
        Stream.of("java.", "scala.", "org.apache.pekko.actor.")
            .anyMatch(value.getClass().getName()::startsWith);
    Optional<Iterator<?>> parts = isStandard ? itemsOf(value) : fieldsInText(value);
    while (parts.isPresent() && parts.get().hasNext()) {
      if (!isShown(parts.get().next(), depth + 1)) {
        return false;
      }
    }
    return parts.isPresent();
  }

  /**
   * Returns the objects whose texts make the text of a standard class; empty for an unknown class.
   */
  private static Optional<Iterator<?>> itemsOf(Object value) {
    if (VALUES.stream().anyMatch(it -> it.isInstance(value))) {
      return Optional.of(Collections.emptyIterator());
    }
    return switch (value) {
      case Collection<?> items -> Optional.of(items.iterator());
      case Map<?, ?> map ->
          Optional.of(Stream.concat(map.keySet().stream(), map.values().stream()).iterator());
      case Optional<?> optional -> Optional.of(optional.stream().iterator());
      case scala.collection.Iterable<?> items when !items.toString().contains("<not computed>") ->
          Optional.of(CollectionConverters.asJava(items.iterator()));
      case Product product -> Optional.of(CollectionConverters.asJava(product.productIterator()));
      case null, default -> Optional.empty();
    };
  }

  /**
   * Returns the values of all fields if the text has them: each as {@code name=value}, or all in
   * order as in a case class. A getter without a field may show anything, as by decrypting.
   */
  private static Optional<Iterator<?>> fieldsInText(Object value) throws IllegalAccessException {
    String text = value.toString();
    List<@Nullable Object> values = new ArrayList<>();
    Set<String> properties = new HashSet<>();
    Set<String> names = new HashSet<>(List.of("class", "tostring"));
    Stream.of(value.getClass().getMethods())
        .flatMap(HiddenFields::propertyOf)
        .forEach(properties::add);
    boolean areNamed = true;
    for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
      Stream.of(type.getDeclaredMethods())
          .flatMap(HiddenFields::propertyOf)
          .forEach(properties::add);
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          Object part = field.get(value);
          values.add(part);
          names.add(plain(field.getName()));
          areNamed &=
              Pattern.compile(
                      "\\b"
                          + Pattern.quote(field.getName())
                          + "=('?)"
                          + Pattern.quote(String.valueOf(part))
                          + "\\1[,\\])}]")
                  .matcher(text)
                  .find();
        }
      }
    }
    String inOrder =
        values.stream().map(String::valueOf).collect(Collectors.joining(",", "(", ")"));
    return names.containsAll(properties)
            && (areNamed || text.equals(value.getClass().getSimpleName() + inOrder))
        ? Optional.of(values.iterator())
        : Optional.empty();
  }

  private static String plain(String name) {
    return name.replaceFirst("^(get|is)(?=\\p{Lu})", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the name of a getter's property in lower case, if Jackson would write it. */
  private static Stream<String> propertyOf(Method method) {
    if (method.getParameterCount() > 0 || Modifier.isStatic(method.getModifiers())) {
      return Stream.empty();
    }
    List<String> marks =
        Stream.of(method.getAnnotations()).map(it -> it.annotationType().getSimpleName()).toList();
    boolean isGetter =
        Modifier.isPublic(method.getModifiers()) && method.getName().matches("get.+|is\\p{Lu}.*");
    return !marks.contains("JsonIgnore")
            && (isGetter || marks.stream().anyMatch(PROPERTY_MARKS::contains))
        ? Stream.of(plain(method.getName()))
        : Stream.empty();
  }
}
