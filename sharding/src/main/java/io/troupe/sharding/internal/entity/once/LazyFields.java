package io.troupe.sharding.internal.entity.once;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out from a class's code which of its fields an object fills when it is read. A name cannot
 * tell that, and neither can {@code final}: a field that is not final may be a cache or an amount.
 */
final class LazyFields {
  /** The fields that Scala and Kotlin make for lazy values. */
  private static final Pattern OF_COMPILER = Pattern.compile(".*(bitmap[$]|[$]lzy|[$]delegate).*");

  /** The ways in which a field gets its value. */
  enum Kind {
    GIVEN,
    /** A getter computes it from the other fields. */
    COMPUTED,
    /** It is given, or a getter puts an empty collection in place of null. */
    GIVEN_OR_EMPTY
  }

  private LazyFields() {}

  /**
   * A field is computed if a getter sets it, and all other code only resets or copies it.
   *
   * @param type of the object, which may have inherited the field
   */
  static Kind kindOf(Field field, Class<?> type) {
    int modifiers = field.getModifiers();
    String name = field.getName().toLowerCase(Locale.ROOT);
    if (Modifier.isVolatile(modifiers) || OF_COMPILER.matcher(field.getName()).matches()) {
      return Kind.COMPUTED;
    } else if (Modifier.isFinal(modifiers)) {
      return Kind.GIVEN;
    } else if (name.contains("memoized")) {
      return Kind.COMPUTED; // protobuf's messages set these fields of their superclass
    } else if (name.endsWith("cache") && Map.class.isAssignableFrom(field.getType())) {
      return Kind.COMPUTED; // a map is filled without a store, so only its name can tell
    }
    List<FieldStore> inGetters = inGetters(field, type);
    if (inGetters.isEmpty() || defaultOf(field, type).isPresent()) {
      return Kind.GIVEN;
    } else if (inGetters.stream().allMatch(FieldStore::leavesCollectionEmpty)) {
      return Kind.GIVEN_OR_EMPTY;
    }
    boolean isGiven =
        Modifier.isPublic(modifiers)
            || storesIn(
                    heirsOf(field, type).stream().flatMap(it -> Stream.of(it.getNestMembers())),
                    field,
                    type)
                .anyMatch(it -> !inGetters.contains(it) && !it.isOfConstant() && !it.isOfCopy());
    return isGiven ? Kind.GIVEN : Kind.COMPUTED;
  }

  /** Returns the value that the getters of a field put in place of null, and that equals null. */
  static Optional<Object> defaultOf(Field field, Class<?> type) {
    if (Modifier.isFinal(field.getModifiers())) {
      return Optional.empty();
    }
    List<Optional<Object>> defaults =
        inGetters(field, type).stream()
            .map(it -> it.defaultOf(field.getType()))
            .distinct()
            .toList();
    return defaults.size() == 1 ? defaults.get(0) : Optional.empty();
  }

  private static List<FieldStore> inGetters(Field field, Class<?> type) {
    return storesIn(heirsOf(field, type).stream(), field, type)
        .filter(FieldStore::isInGetter)
        .toList();
  }

  /** Returns the class that declares a field, and its subclasses that can set the field. */
  private static List<Class<?>> heirsOf(Field field, Class<?> type) {
    Class<?> owner = field.getDeclaringClass();
    List<Class<?>> heirs = new ArrayList<>(List.of(owner));
    if (!Modifier.isPrivate(field.getModifiers())) {
      Stream.<Class<?>>iterate(type, it -> it != owner, Class::getSuperclass).forEach(heirs::add);
    }
    return heirs;
  }

  private static Stream<FieldStore> storesIn(Stream<Class<?>> code, Field field, Class<?> type) {
    Set<String> names =
        heirsOf(field, type).stream()
            .map(it -> FieldStore.nameOf(it, field.getName(), field.getType().descriptorString()))
            .collect(Collectors.toSet());
    return code.flatMap(it -> FieldStore.allIn(it).stream())
        .filter(it -> names.contains(it.field()));
  }
}
