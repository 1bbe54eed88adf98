package io.troupe.sharding.internal.base;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Finds where two states differ. Values are the same if a user's comparison says so, if they are
 * equal, or if all their parts are the same. For one pair of states, on one thread.
 */
public final class StateComparison {
  private static final int MAX_DEPTH = 300;
  private static final int MAX_SHOWN_CHARS = 100;

  /** These belong to the actor that has recovered, and not to its data. */
  private static final List<Class<?>> NO_DATA =
      List.of(
          TypedActorContext.class,
          TimerScheduler.class,
          StashBuffer.class,
          ClassicActorSystemProvider.class,
          org.slf4j.Logger.class);

  private final Map<Class<?>, BiPredicate<Object, Object>> comparisons;
  private final String ofFirst;
  private final String ofSecond;
  private final Predicate<Field> counts;

  /** The pairs that are the same, or are being compared. They end cycles. */
  private final IdentityHashMap<Object, Set<Object>> assumedSame = new IdentityHashMap<>();

  private int depth;

  private StateComparison(
      Map<Class<?>, BiPredicate<Object, Object>> comparisons,
      String ofFirst,
      String ofSecond,
      Predicate<Field> counts) {
    this.comparisons = comparisons;
    this.ofFirst = ofFirst;
    this.ofSecond = ofSecond;
    this.counts = counts;
  }

  /**
   * Compares a state from the source of a move with one from Troupe. Transient fields count, too:
   * an event handler may have filled them.
   */
  public static StateComparison ofMove(Map<Class<?>, BiPredicate<Object, Object>> comparisons) {
    return new StateComparison(comparisons, "in the source", "in Troupe", field -> true);
  }

  /**
   * Compares states of which one has been through a serializer. It leaves out the fields that are
   * declared not to be stored, and references to actors, which no other ActorSystem resolves.
   *
   * @param ofFirst says where the first state is, such as "in the snapshot"
   */
  public static StateComparison ofStored(
      Map<Class<?>, BiPredicate<Object, Object>> comparisons, String ofFirst, String ofSecond) {
    Map<Class<?>, BiPredicate<Object, Object>> all = new LinkedHashMap<>(comparisons);
    all.putIfAbsent(org.apache.pekko.actor.ActorRef.class, (a, b) -> true);
    all.putIfAbsent(org.apache.pekko.actor.typed.ActorRef.class, (a, b) -> true);
    return new StateComparison(all, ofFirst, ofSecond, StateComparison::isStored);
  }

  private static boolean isStored(Field field) {
    return !Modifier.isTransient(field.getModifiers())
        && !isIgnored(field)
        && Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
            .noneMatch(method -> isIgnored(method) && isGetter(method, field));
  }

  private static boolean isIgnored(AnnotatedElement member) {
    return Arrays.stream(member.getAnnotations())
        .anyMatch(it -> it.annotationType().getSimpleName().equals("JsonIgnore"));
  }

  private static boolean isGetter(Method method, Field field) {
    return method.getParameterCount() == 0
        && Stream.of("", "get", "is")
            .anyMatch(start -> method.getName().equalsIgnoreCase(start + field.getName()));
  }

  /** Returns comparisons with a further one, which decides only if no earlier one fits. */
  public static <T> Map<Class<?>, BiPredicate<Object, Object>> with(
      Map<Class<?>, BiPredicate<Object, Object>> comparisons,
      Class<T> type,
      BiPredicate<? super T, ? super T> areSame) {
    Objects.requireNonNull(areSame);
    if (type.isPrimitive()) {
      throw new IllegalArgumentException("values of " + type + " are boxed: name their class");
    }
    Map<Class<?>, BiPredicate<Object, Object>> more = new LinkedHashMap<>(comparisons);
    more.put(type, (one, other) -> areSame.test(type.cast(one), type.cast(other)));
    return more;
  }

  /**
   * Returns a sentence about the first difference.
   *
   * @throws IllegalArgumentException if a part cannot be compared
   */
  public Optional<String> firstDifference(@Nullable Object first, @Nullable Object second) {
    return compare("state", first, second);
  }

  @SuppressWarnings("ReferenceEquality")
  private Optional<String> compare(String path, @Nullable Object a, @Nullable Object b) {
    if (a == b) {
      return Optional.empty();
    } else if (a == null || b == null) {
      return differ(path, a, b);
    }
    for (Map.Entry<Class<?>, BiPredicate<Object, Object>> own : comparisons.entrySet()) {
      if (own.getKey().isInstance(a) && own.getKey().isInstance(b)) {
        return own.getValue().test(a, b) ? Optional.empty() : differ(path, a, b);
      }
    }
    if (a.equals(b) || NO_DATA.stream().anyMatch(it -> it.isInstance(a) && it.isInstance(b))) {
      return Optional.empty();
    }
    Set<Object> partners =
        assumedSame.computeIfAbsent(a, it -> Collections.newSetFromMap(new IdentityHashMap<>(2)));
    if (!partners.add(b)) {
      return Optional.empty();
    } else if (++depth > MAX_DEPTH) {
      throw needsComparison("the state is more than " + MAX_DEPTH + " objects deep", a);
    }
    Optional<String> difference = compareParts(path, asJava(a), asJava(b));
    depth--;
    if (difference.isPresent()) {
      partners.remove(b);
    }
    return difference;
  }

  /** Shows arrays and Scala's collections as Java's collections. */
  private static Object asJava(Object value) {
    if (value.getClass().isArray()) {
      return IntStream.range(0, Array.getLength(value))
          .mapToObj(at -> Array.get(value, at))
          .toList();
    }
    return switch (value) {
      case scala.collection.Map<?, ?> map -> CollectionConverters.asJava(map);
      case scala.collection.Set<?> set -> CollectionConverters.asJava(set);
      case scala.collection.Iterable<?> all -> CollectionConverters.asJavaCollection(all);
      default -> value;
    };
  }

  private Optional<String> compareParts(String path, Object a, Object b) {
    if (a instanceof Map<?, ?> x && b instanceof Map<?, ?> y) {
      return compareMaps(path, x, y);
    } else if (a instanceof Collection<?> x && b instanceof Collection<?> y) {
      // Jackson reads a set as a list if its field is a Collection.
      return a instanceof Set || b instanceof Set
          ? compareMaps(path, asKeys(x), asKeys(y)).or(() -> compareSizes(path, x.size(), y.size()))
          : compareInOrder(path, new ArrayList<>(x), new ArrayList<>(y));
    } else if (a instanceof Map.Entry<?, ?> x && b instanceof Map.Entry<?, ?> y) {
      return compare(path + ".key", x.getKey(), y.getKey())
          .or(() -> compare(path + ".value", x.getValue(), y.getValue()));
    } else if (a.getClass() != b.getClass()) {
      return differ(path, "a " + a.getClass().getName(), "a " + b.getClass().getName());
    } else if (a instanceof Optional<?> x) {
      return compare(path, x.orElse(null), ((Optional<?>) b).orElse(null));
    } else if (a instanceof AtomicReference<?> x) {
      return compare(path, x.get(), ((AtomicReference<?>) b).get());
    } else if (isValue(a)) {
      return differ(path, a, b);
    } else if (isOfJdk(a.getClass())
        && (a instanceof Number || a instanceof CharSequence || a instanceof AtomicBoolean)) {
      return a.toString().equals(b.toString()) ? Optional.empty() : differ(path, a, b);
    }
    return compareFields(path, a, b);
  }

  /** Returns whether {@code equals} has the last word. */
  private static boolean isValue(Object value) {
    return value instanceof Enum
        || value instanceof Class
        || value instanceof org.apache.pekko.actor.ActorRef
        || value instanceof org.apache.pekko.actor.typed.ActorRef
        || (isOfJdk(value.getClass()) && Classes.hasEquals(value.getClass()));
  }

  private static boolean isOfJdk(Class<?> type) {
    return type.getName().startsWith("java.") || type.getName().startsWith("sun.");
  }

  private Optional<String> compareInOrder(String path, List<?> a, List<?> b) {
    for (int at = 0; at < Math.min(a.size(), b.size()); at++) {
      Optional<String> difference = compare(path + "[" + at + "]", a.get(at), b.get(at));
      if (difference.isPresent()) {
        return difference;
      }
    }
    return compareSizes(path, a.size(), b.size());
  }

  private Optional<String> compareSizes(String path, int a, int b) {
    return a == b ? Optional.empty() : differ("the size of " + path, a, b);
  }

  private static Map<?, ?> asKeys(Collection<?> set) {
    Map<Object, Boolean> keys = new HashMap<>();
    set.forEach(key -> keys.put(key, true));
    return keys;
  }

  /** An entry whose key has no equal in the other map needs an entry that is the same there. */
  private Optional<String> compareMaps(String path, Map<?, ?> a, Map<?, ?> b) {
    List<Map.Entry<?, ?>> unmatched = new ArrayList<>();
    b.forEach((key, value) -> {
      if (!a.containsKey(key)) {
        unmatched.add(new SimpleEntry<>(key, value));
      }
    });
    for (Map.Entry<?, ?> entry : a.entrySet()) {
      Object key = entry.getKey();
      Optional<String> difference =
          b.containsKey(key)
              ? compare(path + "[" + shown(key) + "]", entry.getValue(), b.get(key))
              : takeMatch(path, entry, unmatched);
      if (difference.isPresent()) {
        return difference;
      }
    }
    return unmatched.stream()
        .findFirst()
        .map(entry -> "%s has %s only %s".formatted(path, shown(entry.getKey()), ofSecond))
        .or(() -> compareSizes(path, a.size(), b.size()));
  }

  private Optional<String> takeMatch(
      String path, Map.Entry<?, ?> entry, List<Map.Entry<?, ?>> unmatched) {
    String key = shown(entry.getKey());
    Optional<String> difference = Optional.of("%s has %s only %s".formatted(path, key, ofFirst));
    for (int at = 0; at < unmatched.size(); at++) {
      if (compare(path, entry.getKey(), unmatched.get(at).getKey()).isEmpty()) {
        difference =
            compare(path + "[" + key + "]", entry.getValue(), unmatched.get(at).getValue());
        if (difference.isEmpty()) {
          unmatched.remove(at);
          break;
        }
      }
    }
    return difference;
  }

  private Optional<String> compareFields(String path, Object a, Object b) {
    for (Class<?> type = a.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        // An inner class refers to its behavior, which Java calls this$0 and Scala $outer.
        if (Modifier.isStatic(field.getModifiers())
            || !counts.test(field)
            || field.getName().matches("this\\$\\d+|\\$outer")) {
          continue;
        }
        Optional<String> difference =
            compare(path + "." + field.getName(), read(path, field, a), read(path, field, b));
        if (difference.isPresent()) {
          return difference;
        }
      }
    }
    return Optional.empty();
  }

  private static @Nullable Object read(String path, Field field, Object owner) {
    try {
      field.trySetAccessible();
      return field.get(owner);
    } catch (IllegalAccessException closed) {
      throw needsComparison("the fields of " + path + " cannot be read", owner);
    }
  }

  private static IllegalArgumentException needsComparison(String why, Object value) {
    return new IllegalArgumentException(
        "%s: compare %s with Rehearsal.withComparison".formatted(why, value.getClass().getName()));
  }

  private Optional<String> differ(String path, @Nullable Object a, @Nullable Object b) {
    return Optional.of(
        "%s is %s %s and %s %s".formatted(path, shown(a), ofFirst, shown(b), ofSecond));
  }

  private static String shown(@Nullable Object value) {
    String text = String.valueOf(value);
    return text.length() <= MAX_SHOWN_CHARS ? text : text.substring(0, MAX_SHOWN_CHARS) + "...";
  }
}
