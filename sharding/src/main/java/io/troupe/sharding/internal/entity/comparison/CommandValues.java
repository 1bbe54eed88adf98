package io.troupe.sharding.internal.entity.comparison;

import java.io.File;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.Deadline;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Hashes the values of a command, by the rule that {@code CommandComparison.byFields} states. The
 * hash is the same in every JVM, which neither serialized bytes nor {@code hashCode} are. Receipts
 * store it, so a change needs a further rule in {@link CommandDigests}.
 */
final class CommandValues {
  /** A command that is deeper than this is read like one whose objects form a cycle. */
  private static final int MAX_DEPTH = 200;

  private static final int DEPTH_IN_CYCLES = 6;

  /** The classes of Java and Scala whose objects are compared by their texts. */
  private static final List<Class<?>> PLAIN =
      List.of(
          Number.class,
          Boolean.class,
          Character.class,
          CharSequence.class,
          UUID.class,
          Currency.class,
          Locale.class,
          TemporalAmount.class,
          TemporalAccessor.class,
          ZoneId.class,
          URI.class,
          URL.class,
          File.class,
          Path.class,
          BitSet.class,
          Class.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  // Each kind of value begins its hash with another number.
  private static final long NULL = 0;
  private static final long LEFT_OUT = 1;
  private static final long TEXT = 2;
  private static final long VALUE = 3;
  private static final long IN_ORDER = 4;
  private static final long IN_ANY_ORDER = 5;
  private static final long OPTIONAL = 6;

  /**
   * The hash of a command.
   *
   * @param classes the application's classes whose objects are in the hash
   * @param leftOut the fields that do not count, or not wholly, other than actor references
   */
  record Hash(long values, Set<Class<?>> classes, Set<String> leftOut) {}

  private final Set<Class<?>> classes = new LinkedHashSet<>(4);

  /** Shared objects are hashed once: for each depth if the depth is cut, and else for all. */
  private final Map<Integer, Map<Object, Long>> hashed = new HashMap<>();

  private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>(8));
  private final FirstValues.OfKey first;
  private final boolean isCut;
  private boolean hasCycle;
  private final Set<String> leftOut = new TreeSet<>();

  /** The innermost field whose value is being hashed. */
  private String field = "the command itself";

  private CommandValues(FirstValues.OfKey first, boolean isCut) {
    this.first = first;
    this.isCut = isCut;
  }

  /** Where a cycle is entered may depend on the order of a set, but a fixed depth does not. */
  static Hash of(Object command, FirstValues.OfKey first) {
    CommandValues walk = new CommandValues(first, false);
    long hash = walk.hash(command, 0);
    if (walk.hasCycle) {
      walk = new CommandValues(first, true);
      hash = walk.hash(command, 0);
    }
    return new Hash(hash, walk.classes, walk.leftOut);
  }

  private long hash(@Nullable Object value, int depth) {
    long hash = hashValue(value, depth);
    if (hash == LEFT_OUT
        && value != null
        && !(value instanceof String)
        && !ComparedFields.isActor(value.getClass())) {
      leftOut.add(field);
    }
    return hash;
  }

  private long hashValue(@Nullable Object value, int depth) {
    if (value == null) {
      return NULL;
    } else if (value instanceof String text) {
      return Fingerprints.isReplyTo(text) ? LEFT_OUT : of(TEXT, text);
    } else if (isLeftOut(value) || hasCycle || (isCut && depth > DEPTH_IN_CYCLES)) {
      return LEFT_OUT;
    }
    String text = textOf(value).orElse(null);
    if (text != null) {
      return of(VALUE, text);
    }
    Map<Object, Long> known =
        hashed.computeIfAbsent(isCut ? depth : 0, any -> new IdentityHashMap<>(8));
    Long hash = known.get(value);
    if (hash != null) {
      return hash;
    } else if (!isCut && (depth > MAX_DEPTH || !path.add(value))) {
      hasCycle = true;
      return LEFT_OUT;
    }
    long ofParts = hashParts(value, depth + 1);
    path.remove(value);
    known.put(value, ofParts);
    return ofParts;
  }

  /** Returns whether a value is made anew for each ask, or is filled later. */
  private static boolean isLeftOut(Object value) {
    return value instanceof Instant
        || value instanceof Deadline
        || CommandFields.isFilledLater(value);
  }

  /** Returns the text of a value that has no parts. */
  private Optional<String> textOf(Object value) {
    if (value instanceof Enum<?> constant) {
      Class<?> type = constant.getDeclaringClass();
      if (!CommandFields.isOfLibrary(type)) {
        classes.add(type);
      }
      return Optional.of(type.getName() + "." + constant.name());
    } else if (value instanceof byte[] bytes) {
      return Optional.of(new String(bytes, StandardCharsets.ISO_8859_1));
    } else if (!CommandFields.isOfLibrary(value.getClass())) {
      return Optional.empty();
    } else if (value instanceof scala.math.BigDecimal decimal) {
      return textOf(decimal.bigDecimal());
    } else if (value instanceof BigDecimal decimal) {
      return Optional.of(decimal.stripTrailingZeros().toString());
    } else if (value instanceof FiniteDuration duration) {
      return Optional.of(Duration.ofNanos(duration.toNanos()).toString());
    } else if (value instanceof scala.Enumeration.Value) {
      return Optional.of(value.toString());
    }
    return PLAIN.stream().anyMatch(it -> it.isInstance(value))
        ? Optional.of(value.toString())
        : Optional.empty();
  }

  private long hashParts(Object value, int depth) {
    if (value instanceof Collection<?>
        || value instanceof Map<?, ?>
        || value instanceof Map.Entry<?, ?>
        || value instanceof scala.collection.Iterable<?>) {
      leftOut.addAll(ComparedFields.besideElementsOf(value.getClass()));
    }
    if (value.getClass().isArray()) {
      return inOrder(
          IN_ORDER,
          IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList(),
          depth);
    } else if (value instanceof Optional<?> optional) {
      return inOrder(OPTIONAL, optional.stream().toList(), depth);
    } else if (value instanceof List<?> || value instanceof Deque<?>) {
      return inOrder(IN_ORDER, (Iterable<?>) value, depth);
    } else if (value instanceof Collection<?> collection) {
      return inAnyOrder(collection, depth);
    } else if (value instanceof Map<?, ?> map) { // some maps have one entry object for all entries
      long sum = 0;
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        sum += hashParts(entry, depth);
      }
      return Fingerprints.add(mixed(IN_ANY_ORDER), sum);
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return inOrder(IN_ORDER, Arrays.asList(entry.getKey(), entry.getValue()), depth);
    } else if (value instanceof scala.collection.Seq<?> seq) {
      return inOrder(IN_ORDER, CollectionConverters.asJava(seq), depth);
    } else if (value instanceof scala.collection.Iterable<?> iterable) {
      return inAnyOrder(CollectionConverters.asJava(iterable), depth);
    } else if (!CommandFields.isOfLibrary(value.getClass())) {
      return hashFields(value, depth);
    } else if (value instanceof scala.Product product && isContainer(product)) {
      return inOrder(
          of(VALUE, product.productPrefix()),
          CollectionConverters.asJava(product.productIterator().toList()),
          depth);
    }
    return LEFT_OUT;
  }

  /** Returns whether a case class of a library is one like an option, a tuple or an either. */
  private static boolean isContainer(scala.Product product) {
    return product.getClass().getName().startsWith("scala.")
        || product instanceof org.apache.pekko.japi.Pair<?, ?>;
  }

  private long hashFields(Object value, int depth) {
    Optional<Object> map = ComparedFields.protobufMap(value);
    if (map.isPresent()) {
      return hash(map.get(), depth);
    }
    classes.add(value.getClass());
    leftOut.addAll(ComparedFields.leftOutOf(value.getClass()));
    String outer = field;
    long hash = mixed(mixed(of(VALUE, value.getClass().getName())));
    for (Map.Entry<String, @Nullable Object> each :
        ComparedFields.valuesOf(value, first).entrySet()) {
      field = each.getKey();
      hash = Fingerprints.add(hash, mixed(hash(each.getValue(), depth)));
    }
    field = outer;
    return hash;
  }

  private long inOrder(long kind, Iterable<? extends @Nullable Object> values, int depth) {
    long hash = mixed(mixed(kind));
    for (Object value : values) {
      hash = Fingerprints.add(hash, mixed(hash(value, depth)));
    }
    return hash;
  }

  private long inAnyOrder(Iterable<?> values, int depth) {
    long sum = 0;
    for (Object value : values) {
      sum += mixed(hash(value, depth));
    }
    return Fingerprints.add(mixed(IN_ANY_ORDER), sum);
  }

  private static long of(long kind, String text) {
    return Fingerprints.add(mixed(kind), mixed(Fingerprints.hash(text)));
  }

  /** {@link Fingerprints#add} treats its two numbers alike, so small ones are spread first. */
  private static long mixed(long value) {
    return Fingerprints.add(Fingerprints.add(0, value), 0);
  }
}
