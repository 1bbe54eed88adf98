package io.troupe.sharding.internal.entity.comparison;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.RecipientRef;
import org.jspecify.annotations.Nullable;

/** Reads those fields of a user's object that a {@link ValueWalk} compares. */
final class ComparedFields {
  /**
   * @param inGetters the stores by which getters may put a default in place of null
   */
  private record Compared(Field field, String name, FieldKind kind, List<FieldStore> inGetters) {
    boolean isLikeNull(@Nullable Object value) {
      return value != null
          && !inGetters.isEmpty()
          && (isEmpty(value)
              || inGetters.stream()
                  .allMatch(it -> it.defaultOf(field.getType()).equals(Optional.of(value))));
    }
  }

  private static final ClassValue<List<Compared>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Compared> computeValue(Class<?> type) {
          return fieldsOf(type);
        }
      };

  private static final ClassValue<List<Compared>> AS_DECLARED =
      new ClassValue<>() {
        @Override
        protected List<Compared> computeValue(Class<?> type) {
          List<Field> declared = new ArrayList<>();
          for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            declared.addAll(0, List.of(each.getDeclaredFields()));
          }
          return FIELDS.get(type).stream()
              .sorted(Comparator.comparingInt(it -> declared.indexOf(it.field())))
              .toList();
        }
      };

  private static final ClassValue<List<String>> LEFT_OUT =
      new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
              .filter(
                  field -> !Modifier.isStatic(field.getModifiers()) && !isActor(field.getType()))
              .filter(field -> FIELDS.get(type).stream().noneMatch(it -> it.field().equals(field)))
              .map(ComparedFields::nameOf)
              .toList();
        }
      };

  private static final ClassValue<List<String>> BESIDE_ELEMENTS =
      new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
          List<Field> own = new ArrayList<>();
          Class<?> parent = type;
          for (; !CommandFields.isOfLibrary(parent); parent = parent.getSuperclass()) {
            own.addAll(List.of(parent.getDeclaredFields()));
          }
          boolean parentHasElements =
              parent != Object.class && !Modifier.isAbstract(parent.getModifiers());
          return own.stream()
              .filter(it -> (it.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
              .filter(it -> !it.isSynthetic() && !isActor(it.getType()))
              .filter(it -> parentHasElements || !mayHoldElements(it.getType()))
              .map(ComparedFields::nameOf)
              .toList();
        }
      };

  private ComparedFields() {}

  /** Returns the fields that a user's collection or map has, but for those with its elements. */
  static List<String> besideElementsOf(Class<?> collection) {
    return BESIDE_ELEMENTS.get(collection);
  }

  private static boolean mayHoldElements(Class<?> type) {
    return type.isArray()
        || Stream.of(Iterable.class, Map.class, scala.collection.Iterable.class)
            .anyMatch(it -> it.isAssignableFrom(type));
  }

  /** Returns the fields of a class that never count, whatever their values are. */
  static List<String> leftOutOf(Class<?> type) {
    return LEFT_OUT.get(type);
  }

  static boolean isActor(Class<?> type) {
    return RecipientRef.class.isAssignableFrom(type) || ActorRef.class.isAssignableFrom(type);
  }

  private static String nameOf(Field field) {
    return field.getDeclaringClass().getName() + "." + field.getName();
  }

  /**
   * Returns the values of an object's fields by their names, in an order that is the same in every
   * JVM.
   */
  static Map<String, @Nullable Object> valuesOf(Object owner, FirstValues.OfKey first) {
    return valuesOf(owner, FIELDS.get(owner.getClass()), first);
  }

  /** Returns the present values in the order of the class files, those of superclasses first. */
  static Map<String, @Nullable Object> valuesAsDeclared(Object owner) {
    return valuesOf(owner, AS_DECLARED.get(owner.getClass()), (same, field, now) -> now);
  }

  private static Map<String, @Nullable Object> valuesOf(
      Object owner, List<Compared> fields, FirstValues.OfKey first) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (Compared each : fields) {
      Object value = CommandFields.read(each.field(), owner);
      if (isOfProtobuf(each.field())) {
        Optional<String> text = CommandFields.protobufText(each.field(), value);
        values.put(each.name(), text.isPresent() ? text.get() : value);
      } else {
        if (each.kind() == FieldKind.SELF_SET) {
          value = first.of(owner, each.field(), value);
        }
        values.put(each.name(), each.isLikeNull(value) ? null : value);
      }
    }
    return values;
  }

  private static boolean isEmpty(Object value) {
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
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type;
        each != null && !CommandFields.isOfLibrary(each);
        each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields())
          .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
          .filter(field -> !field.isSynthetic() && field.trySetAccessible())
          .sorted(Comparator.comparing(Field::getName))
          .forEach(fields::add);
    }
    ClassCode code = new ClassCode(type);
    return fields.stream()
        .map(field ->
            new Compared(
                field,
                nameOf(field),
                FieldKind.of(field, code),
                code.storesOf(field).stream().filter(it -> code.isGetter(it.method())).toList()))
        .filter(it -> it.kind() != FieldKind.CACHE || isOfProtobuf(it.field()))
        .toList();
  }
}
