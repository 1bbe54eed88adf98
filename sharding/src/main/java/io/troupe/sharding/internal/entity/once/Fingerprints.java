package io.troupe.sharding.internal.entity.once;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Hashes a command, so that another command with the same key is noticed. The hash is the same in
 * every JVM, which neither serialized bytes nor {@code hashCode} are. What a repeat may have anew,
 * or what cannot be compared with certainty, is left out: a missed difference only gives a caller
 * the first reply, whereas a false one refuses a true repeat.
 */
final class Fingerprints {
  private static final int MAX_DEPTH = 6;
  private static final long LEFT_OUT = 1;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
  private static final Pattern REPLY_TO = Pattern.compile("(pekko|akka)[.a-z]*://[^/]+/temp/");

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
          "io.troupe.sharding.internal.pekko.");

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

  /** By depth. Objects that refer to one another are hashed once, not once for each path. */
  private final Map<Integer, Map<Object, Long>> hashed = new HashMap<>();

  private Fingerprints() {}

  static long of(Object command) {
    return add(hash(nameOf(command)), new Fingerprints().hash(command, 0));
  }

  /** Returns whether a command has the {@code replyTo} of an ask in one of its fields. */
  static boolean hasAsker(Object command) {
    return FIELDS.get(command.getClass()).stream()
        .anyMatch(
            field ->
                read(field, command) instanceof ActorRef<?> replyTo
                    && replyTo.path().toStringWithoutAddress().startsWith("/temp/"));
  }

  private static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new AssertionError("a field cannot be read, although it is accessible", e);
    }
  }

  private static String nameOf(Object value) {
    Class<?> type = value.getClass();
    return type.isHidden() || type.isAnonymousClass() ? "" : type.getName();
  }

  private long hash(@Nullable Object value, int depth) {
    if (value == null || depth > MAX_DEPTH) {
      return 0;
    } else if (value instanceof String text) {
      return REPLY_TO.matcher(text).lookingAt() ? LEFT_OUT : hash(text);
    } else if (value instanceof Enum<?> constant) {
      return hash(constant.name());
    } else if (value instanceof scala.math.BigDecimal decimal) {
      return hash(decimal.bigDecimal(), depth);
    } else if (value instanceof BigDecimal decimal) {
      return hash(decimal.stripTrailingZeros().toString());
    } else if (isPlainValue(value)) {
      return hash(value.toString());
    } else if (value instanceof byte[] bytes) {
      return hash(new String(bytes, StandardCharsets.ISO_8859_1));
    } else if (value.getClass().isArray()) {
      return inOrder(
          IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList(),
          depth);
    } else if (value instanceof Optional<?> optional) {
      return hash(optional.orElse(null), depth + 1);
    } else if (value instanceof List<?> list) {
      return inOrder(list, depth);
    } else if (value instanceof Collection<?> collection) {
      return inAnyOrder(collection, depth);
    } else if (value instanceof Map<?, ?> map) {
      return inAnyOrder(map.entrySet(), depth);
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return add(hash(entry.getKey(), depth), hash(entry.getValue(), depth));
    } else if (value instanceof scala.collection.Seq<?> seq) {
      return inOrder(CollectionConverters.asJava(seq), depth);
    } else if (value instanceof scala.collection.Iterable<?> iterable) {
      return inAnyOrder(CollectionConverters.asJava(iterable), depth);
    } else if (value instanceof scala.Option<?> || value instanceof scala.Tuple2<?, ?>) {
      return inOrder(
          CollectionConverters.asJava(((scala.Product) value).productIterator().toList()), depth);
    }
    return isOfLibrary(value.getClass()) ? LEFT_OUT : hashFields(value, depth);
  }

  private static boolean isPlainValue(Object value) {
    return isOfLibrary(value.getClass())
        && (value instanceof Number
            || value instanceof Boolean
            || value instanceof Character
            || value instanceof java.util.UUID
            || value instanceof java.util.Currency
            || value instanceof TemporalAmount
            || (value instanceof TemporalAccessor && !(value instanceof Instant)));
  }

  private static boolean isOfLibrary(Class<?> type) {
    return IS_OF_LIBRARY.get(type);
  }

  private long hashFields(Object value, int depth) {
    Long known = depth == 0 ? null : hashedAt(depth).get(value);
    if (known != null) {
      return known;
    }
    long hash = hash(nameOf(value));
    for (Field field : FIELDS.get(value.getClass())) {
      hash = add(hash, hash(read(field, value), depth + 1));
    }
    if (depth > 0) {
      hashedAt(depth).put(value, hash);
    }
    return hash;
  }

  private Map<Object, Long> hashedAt(int depth) {
    return hashed.computeIfAbsent(depth, any -> new IdentityHashMap<>());
  }

  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; each != null && !isOfLibrary(each); each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields())
          .filter(
              field ->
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

  private long inOrder(Iterable<?> values, int depth) {
    long hash = 0;
    for (Object value : values) {
      hash = add(hash, hash(value, depth + 1));
    }
    return hash;
  }

  private long inAnyOrder(Iterable<?> values, int depth) {
    long hash = 0;
    for (Object value : values) {
      hash += add(0, hash(value, depth + 1));
    }
    return hash;
  }

  private static long hash(String text) {
    long hash = 0;
    for (int i = 0; i < text.length(); i++) {
      hash = add(hash, text.charAt(i));
    }
    return hash;
  }

  private static long add(long hash, long value) {
    long mixed = (hash + value + 1) * MULTIPLIER;
    return mixed ^ (mixed >>> 29);
  }
}
