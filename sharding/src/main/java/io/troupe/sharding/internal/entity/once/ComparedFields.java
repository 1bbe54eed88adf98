package io.troupe.sharding.internal.entity.once;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads those fields of a user's object that {@link CommandValues} compares. */
final class ComparedFields {
  private record Compared(Field field, LazyFields.Kind kind, Optional<Object> byDefault) {
    /** Returns whether a getter may have put the value in place of null. */
    boolean isLikeNull(@Nullable Object value) {
      return (kind == LazyFields.Kind.GIVEN_OR_EMPTY && isEmpty(value))
          || (byDefault.isPresent() && byDefault.get().equals(value));
    }
  }

  private static final ClassValue<List<Compared>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Compared> computeValue(Class<?> type) {
          return fieldsOf(type);
        }
      };

  private ComparedFields() {}

  /** Returns the values of an object's fields, in an order that is the same in every JVM. */
  static List<@Nullable Object> valuesOf(Object owner) {
    List<@Nullable Object> values = new ArrayList<>();
    for (Compared each : FIELDS.get(owner.getClass())) {
      Object value = CommandFields.read(each.field(), owner);
      if (isOfProtobuf(each.field())) {
        Optional<String> text = CommandFields.protobufText(each.field(), value);
        values.add(text.isPresent() ? text.get() : value);
      } else {
        values.add(each.isLikeNull(value) ? null : value);
      }
    }
    return values;
  }

  private static boolean isEmpty(@Nullable Object value) {
    return (value instanceof Collection<?> collection && collection.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty());
  }

  /** The getters of such a field turn its bytes into a text, and back. */
  private static boolean isOfProtobuf(Field field) {
    return field.getType() == Object.class && field.getName().endsWith("_");
  }

  /** Returns the entries of a map in a protobuf message, which keeps them in volatile fields. */
  static Optional<Object> protobufMap(Object value) {
    if (!value.getClass().getName().endsWith("protobuf.MapField")) {
      return Optional.empty();
    }
    try {
      return Optional.of(value.getClass().getMethod("getMap").invoke(value));
    } catch (ReflectiveOperationException otherVersion) {
      return Optional.of(Map.of());
    }
  }

  private static List<Compared> fieldsOf(Class<?> type) {
    List<Compared> fields = new ArrayList<>();
    for (Class<?> each = type;
        each != null && !CommandFields.isOfLibrary(each);
        each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields())
          .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
          .filter(field -> !field.isSynthetic() && field.trySetAccessible())
          .sorted(Comparator.comparing(Field::getName))
          .map(
              field ->
                  new Compared(
                      field, LazyFields.kindOf(field, type), LazyFields.defaultOf(field, type)))
          .filter(it -> it.kind() != LazyFields.Kind.COMPUTED || isOfProtobuf(it.field()))
          .forEach(fields::add);
    }
    return List.copyOf(fields);
  }
}
