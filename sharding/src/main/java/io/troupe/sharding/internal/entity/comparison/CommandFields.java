package io.troupe.sharding.internal.entity.comparison;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of users' commands, and of the objects in them. Its choice of fields is that of
 * {@link Fingerprints}, and never changes.
 */
public final class CommandFields {
  /** The fields in which objects keep what they have computed, as protobuf's messages do. */
  private static final Pattern CACHE =
      Pattern.compile("(?i).*(memoized|cache|[$]).*|_*hash(code)?_*");

  private static final List<String> LIBRARIES =
      List.of(
          "java.",
          "javax.",
          "jdk.",
          "sun.",
          "scala.",
          "org.apache.pekko.",
          "io.troupe.sharding.internal.base.pekko.");

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return fieldsOf(type);
        }
      };

  private static final ClassValue<Boolean> IS_OF_LIBRARY =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return LIBRARIES.stream().anyMatch(type.getName()::startsWith);
        }
      };

  private static final ClassValue<Set<Field>> CHANGING =
      new ClassValue<>() {
        @Override
        protected Set<Field> computeValue(Class<?> type) {
          return FIELDS.get(type).stream()
              .filter(CommandFields::isChanging)
              .collect(Collectors.toUnmodifiableSet());
        }
      };

  private CommandFields() {}

  /** Returns the fields that a fingerprint covers, in its order. */
  static List<Field> of(Class<?> type) {
    return FIELDS.get(type);
  }

  /** Returns whether a command has the {@code replyTo} of an ask in one of its fields. */
  public static boolean hasAsker(Object command) {
    return FIELDS.get(command.getClass()).stream()
        .anyMatch(field ->
            read(field, command) instanceof ActorRef<?> replyTo
                && replyTo.path().toStringWithoutAddress().startsWith("/temp/"));
  }

  static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new AssertionError("a field cannot be read, although it is accessible", e);
    }
  }

  static boolean isOfLibrary(Class<?> type) {
    return IS_OF_LIBRARY.get(type);
  }

  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; each != null && !isOfLibrary(each); each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields())
          .filter(field ->
              !field.isSynthetic()
                  && (Modifier.isFinal(field.getModifiers()) || !isComputed(field)))
          .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
          .filter(Field::trySetAccessible)
          .sorted(Comparator.comparing(Field::getName))
          .forEach(fields::add);
    }
    return List.copyOf(fields);
  }

  /** In a case class, a field that is not final is most likely a {@code lazy val}. */
  private static boolean isComputed(Field field) {
    return scala.Product.class.isAssignableFrom(field.getDeclaringClass())
        || CACHE.matcher(field.getName()).matches();
  }

  /** Returns those of the fields that may get their values after the command was made. */
  static Set<Field> changingOf(Class<?> type) {
    return CHANGING.get(type);
  }

  /** A class that has no final field is a bean, whose fields are its content. */
  private static boolean isChanging(Field field) {
    Class<?> owner = field.getDeclaringClass();
    return field.getName().endsWith("$delegate")
        || Modifier.isVolatile(field.getModifiers())
        || (!Modifier.isFinal(field.getModifiers())
            && FIELDS.get(owner).stream()
                .anyMatch(
                    it -> it.getDeclaringClass() == owner && Modifier.isFinal(it.getModifiers())));
  }

  /** Returns whether an object is made to be computed or filled later. */
  static boolean isFilledLater(Object value) {
    Class<?> type = value.getClass();
    return type.isHidden()
        || (type.getName().startsWith("java.util.concurrent.") && !(value instanceof Enum<?>));
  }

  /** Returns the text in a field of a protobuf message, which holds it as a string or as bytes. */
  static Optional<String> protobufText(Field field, @Nullable Object value) {
    if (field.getType() != Object.class || !field.getName().endsWith("_")) {
      return Optional.empty();
    } else if (value instanceof Iterable<?> bytes
        && value.getClass().getName().endsWith("ByteString")) {
      ByteArrayOutputStream text = new ByteArrayOutputStream();
      bytes.forEach(each -> text.write((Byte) each));
      return Optional.of(text.toString(StandardCharsets.UTF_8));
    }
    return value instanceof String text ? Optional.of(text) : Optional.empty();
  }
}
