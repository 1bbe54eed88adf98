package io.troupe.sharding.internal.entity.comparison;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Hashes a command as compatibility levels 3 and 4 do. Their receipts hold these hashes, so the
 * hashes never change. {@link CommandValues} has the rule of later levels.
 */
public final class Fingerprints {
  private static final int MAX_DEPTH = 6;
  private static final long LEFT_OUT = 1;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
  private static final Pattern REPLY_TO = Pattern.compile("(pekko|akka)[.a-z]*://[^/]+/temp/");

  /**
   * The hashes of a command.
   *
   * @param fingerprint as all releases compute it
   * @param stable the same without what may change after the command was made, such as lazy values
   * @param classes the application's classes whose objects are in the stable hash
   */
  record Hashes(long fingerprint, long stable, Set<Class<?>> classes) {}

  /** By depth. Objects that refer to one another are hashed once, not once for each path. */
  private final Map<Integer, Map<Object, Long>> hashed = new HashMap<>();

  private final Set<Class<?>> classes = new LinkedHashSet<>(4);
  private final boolean isStable;
  private boolean hasLeftOutChanges;

  private Fingerprints(boolean isStable) {
    this.isStable = isStable;
  }

  static Hashes of(Object command) {
    Fingerprints walk = new Fingerprints(true);
    long stable = walk.hashCommand(command);
    return new Hashes(
        walk.hasLeftOutChanges ? new Fingerprints(false).hashCommand(command) : stable,
        stable,
        walk.classes);
  }

  /** Returns only the {@link Hashes#fingerprint}. */
  public static long fingerprintOf(Object command) {
    return new Fingerprints(false).hashCommand(command);
  }

  /** Returns whether a text is the serialized {@code replyTo} of an ask. */
  static boolean isReplyTo(String text) {
    return REPLY_TO.matcher(text).lookingAt();
  }

  private long hashCommand(Object command) {
    return add(hash(nameOf(command)), hash(command, 0));
  }

  private static String nameOf(Object value) {
    Class<?> type = value.getClass();
    return type.isHidden() || type.isAnonymousClass() ? "" : type.getName();
  }

  private long hash(@Nullable Object value, int depth) {
    if (value == null || depth > MAX_DEPTH) {
      return 0;
    }
    return switch (value) {
      case String text -> isReplyTo(text) ? LEFT_OUT : hash(text);
      case Object _ when isStable && CommandFields.isFilledLater(value) -> {
        hasLeftOutChanges = true;
        yield LEFT_OUT;
      }
      case Enum<?> constant -> {
        if (!CommandFields.isOfLibrary(constant.getDeclaringClass())) {
          classes.add(constant.getDeclaringClass());
        }
        yield hash(constant.name());
      }
      case scala.math.BigDecimal decimal -> hash(decimal.bigDecimal(), depth);
      case BigDecimal decimal -> hash(decimal.stripTrailingZeros().toString());
      case Object _ when isPlainValue(value) -> hash(value.toString());
      case byte[] bytes -> ofBytes(bytes);
      case Object _ when value.getClass().isArray() ->
          inOrder(
              IntStream.range(0, Array.getLength(value))
                  .mapToObj(i -> Array.get(value, i))
                  .toList(),
              depth);
      case Optional<?> optional -> hash(optional.orElse(null), depth + 1);
      case List<?> list -> inOrder(list, depth);
      case Collection<?> collection -> inAnyOrder(collection, depth);
      case Map<?, ?> map -> inAnyOrder(map.entrySet(), depth);
      case Map.Entry<?, ?> entry -> add(hash(entry.getKey(), depth), hash(entry.getValue(), depth));
      case scala.collection.Seq<?> seq -> inOrder(CollectionConverters.asJava(seq), depth);
      case scala.collection.Iterable<?> iterable ->
          inAnyOrder(CollectionConverters.asJava(iterable), depth);
      case scala.Option<?> _, scala.Tuple2<?, ?> _ ->
          inOrder(
              CollectionConverters.asJava(((scala.Product) value).productIterator().toList()),
              depth);
      default -> CommandFields.isOfLibrary(value.getClass()) ? LEFT_OUT : hashFields(value, depth);
    };
  }

  private static boolean isPlainValue(Object value) {
    return CommandFields.isOfLibrary(value.getClass())
        && (value instanceof Number
            || value instanceof Boolean
            || value instanceof Character
            || value instanceof java.util.UUID
            || value instanceof java.util.Currency
            || value instanceof TemporalAmount
            || (value instanceof TemporalAccessor && !(value instanceof Instant)));
  }

  private long hashFields(Object value, int depth) {
    Long known = depth == 0 ? null : hashedAt(depth).get(value);
    if (known != null) {
      return known;
    }
    long hash = hash(nameOf(value));
    classes.add(value.getClass());
    Set<Field> changing = isStable ? CommandFields.changingOf(value.getClass()) : Set.of();
    hasLeftOutChanges |= !changing.isEmpty();
    for (Field field : CommandFields.of(value.getClass())) {
      Object content = CommandFields.read(field, value);
      if (changing.contains(field)) {
        content = CommandFields.protobufText(field, content).orElse(null);
      }
      hash = add(hash, hash(content, depth + 1));
    }
    if (depth > 0) {
      hashedAt(depth).put(value, hash);
    }
    return hash;
  }

  private Map<Object, Long> hashedAt(int depth) {
    return hashed.computeIfAbsent(depth, any -> new IdentityHashMap<>());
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

  static long ofBytes(byte[] bytes) {
    return hash(new String(bytes, StandardCharsets.ISO_8859_1));
  }

  static long hash(String text) {
    long hash = 0;
    for (int i = 0; i < text.length(); i++) {
      hash = add(hash, text.charAt(i));
    }
    return hash;
  }

  static long add(long hash, long value) {
    long mixed = (hash + value + 1) * MULTIPLIER;
    return mixed ^ (mixed >>> 29);
  }
}
