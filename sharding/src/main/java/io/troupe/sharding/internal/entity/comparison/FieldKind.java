package io.troupe.sharding.internal.entity.comparison;

import io.troupe.sharding.internal.entity.comparison.ClassDefinition.Method;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The way in which a field counts when commands are compared. A name cannot tell that, and neither
 * can {@code final}: a field that is not final may be a cache or an amount.
 *
 * <p>The first rule that fits decides. A volatile or lazy field is a cache, and so is one that is
 * not final and is named as a cache. A final or public field is given, and so is a new list or bean
 * that a getter hands out. A field that a getter computes is a cache if other code only resets or
 * copies it, or if equals ignores only this field. A private field that only methods without
 * parameters set, and that equals does not read, is self-set. Any other field is given.
 */
enum FieldKind {
  /** A getter computes the field from other fields. It never counts. */
  CACHE,

  /**
   * Only the object itself sets the field. That may be a cache or {@code markUrgent()}, so the
   * field counts, with its {@link FirstValues first value}.
   */
  SELF_SET,

  /** A caller can put a value into the field. It always counts. */
  GIVEN;

  /** The fields that Scala and Kotlin make for lazy values. */
  private static final Pattern OF_COMPILER = Pattern.compile(".*(bitmap[$]|[$]lzy|[$]delegate).*");

  static FieldKind of(Field field, ClassCode code) {
    int modifiers = field.getModifiers();
    if (Modifier.isVolatile(modifiers) || OF_COMPILER.matcher(field.getName()).matches()) {
      return CACHE;
    } else if (Modifier.isFinal(modifiers)) {
      return GIVEN;
    } else if (isNamedAsCache(field, code)) {
      return CACHE;
    }
    List<FieldStore> stores = code.storesOf(field);
    List<FieldStore> own = stores.stream().filter(it -> !code.takesValues(it.method())).toList();
    if (own.isEmpty()
        || Modifier.isPublic(modifiers)
        || (own.stream().anyMatch(FieldStore::handsOutNewObject) && canBeFilled(field.getType()))) {
      return GIVEN;
    }
    List<FieldStore> ofCallers = stores.stream().filter(it -> !own.contains(it)).toList();
    boolean isGiven =
        code.isSetFromOutside(field) || !ofCallers.stream().allMatch(FieldStore::resetsOrCopies);
    boolean isOnlyComputed =
        !isGiven
            && own.stream()
                .allMatch(it -> it.resetsOrCopies() || code.computesInGetter(it.method()));
    if (code.isKeptByGetter(field) && (isOnlyComputed || code.equalsIgnores(field))) {
      return CACHE;
    } else if (isGiven
        || ofCallers.stream().anyMatch(it -> it.choosesLiteral() && !it.method().isConstructor())) {
      return GIVEN;
    }
    // An object that is not computed, such as a new list, is there for a caller to fill.
    boolean isFinished =
        isImmutable(field.getType()) || own.stream().anyMatch(it -> code.computes(it.method()));
    return Modifier.isPrivate(modifiers) && isFinished && !code.equalsReads(field)
        ? SELF_SET
        : GIVEN;
  }

  private static boolean canBeFilled(Class<?> type) {
    return isContainer(type)
        || (!type.isRecord()
            && CommandFields.of(type).stream()
                .anyMatch(it -> !Modifier.isFinal(it.getModifiers()) || isContainer(it.getType())));
  }

  private static boolean isContainer(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  /** Protobuf's messages set fields of their superclass, and a map is filled without a store. */
  private static boolean isNamedAsCache(Field field, ClassCode code) {
    String name = field.getName().toLowerCase(Locale.ROOT);
    return name.contains("memoized")
        || (name.endsWith("cache") && Map.class.isAssignableFrom(field.getType()))
        || code.storesOf(field).stream()
            .map(FieldStore::method)
            .map(Method::name)
            .anyMatch(it -> it.contains("$lzycompute"));
  }

  private static boolean isImmutable(Class<?> type) {
    return type.isPrimitive()
        || type.isEnum()
        || (CommandFields.isOfLibrary(type)
            && Modifier.isFinal(type.getModifiers())
            && !Appendable.class.isAssignableFrom(type));
  }
}
