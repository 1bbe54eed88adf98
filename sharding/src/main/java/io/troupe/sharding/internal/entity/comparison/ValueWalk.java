package io.troupe.sharding.internal.entity.comparison;

import java.io.File;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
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
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Reads the values of a user's command, and has a {@link Form} make one result of them. The result
 * is the same in every JVM from Java 19 on, which neither serialized bytes nor {@code hashCode}
 * are. Stored digests and the keys of calls rest on it, so what it reads never changes.
 *
 * @param <T> the result for a command, and for each of its parts
 */
final class ValueWalk<T> {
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

  /** Makes the result for a value from the results for its parts. */
  interface Form<T> {
    T ofNull();

    /** Returns the result for any value that does not count. No other value has it. */
    T leftOut();

    /** Returns the result for a value that this form does not read as the walk would. */
    Optional<T> special(Object value);

    T ofString(String text);

    /** Returns the result for another value without parts, such as a number. */
    T ofPlain(String text);

    T ofList(List<T> elements);

    T ofOptional(List<T> content);

    T ofSet(List<T> elements);

    /** Each entry is a list of its key and its value. */
    T ofMap(List<T> entries);

    /** Returns the result for a library's tuple, option or either. */
    T ofContainer(String name, List<T> parts);

    /** Returns the values of the fields of a user's object by their names, in this form's order. */
    Map<String, @Nullable Object> fieldsOf(Object owner);

    T ofObject(Class<?> type, List<T> fields);
  }

  /**
   * The result of a walk.
   *
   * @param classes the application's classes whose objects are in the value
   * @param leftOut the fields that do not count, or not wholly, other than actor references
   */
  record Result<T>(T value, Set<Class<?>> classes, Set<String> leftOut) {}

  private final Set<Class<?>> classes = new LinkedHashSet<>(4);

  /** Shared objects are read once: for each depth if the depth is cut, and else for all. */
  private final Map<Integer, Map<Object, T>> results = new HashMap<>();

  private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>(8));
  private final Form<T> form;
  private final boolean isCut;
  private boolean hasCycle;
  private final Set<String> leftOut = new TreeSet<>();

  /** The innermost field whose value is being read. */
  private String field = "the command itself";

  private ValueWalk(Form<T> form, boolean isCut) {
    this.form = form;
    this.isCut = isCut;
  }

  /** Where a cycle is entered may depend on the order of a set, but a fixed depth does not. */
  static <T> Result<T> of(Object command, Form<T> form) {
    ValueWalk<T> walk = new ValueWalk<>(form, false);
    T value = walk.read(command, 0);
    if (walk.hasCycle) {
      walk = new ValueWalk<>(form, true);
      value = walk.read(command, 0);
    }
    return new Result<>(value, walk.classes, walk.leftOut);
  }

  private T read(@Nullable Object value, int depth) {
    T result = readValue(value, depth);
    if (result.equals(form.leftOut())
        && value != null
        && !(value instanceof String)
        && !ComparedFields.isActor(value.getClass())) {
      leftOut.add(field);
    }
    return result;
  }

  private T readValue(@Nullable Object value, int depth) {
    if (value == null) {
      return form.ofNull();
    } else if (value instanceof String text) {
      return Fingerprints.isReplyTo(text) ? form.leftOut() : form.ofString(text);
    } else if (hasCycle || (isCut && depth > DEPTH_IN_CYCLES)) {
      return form.leftOut();
    }
    Optional<T> whole = form.special(value).or(() -> textOf(value).map(form::ofPlain));
    if (whole.isPresent()) {
      return whole.get();
    }
    Map<Object, T> known =
        results.computeIfAbsent(isCut ? depth : 0, any -> new IdentityHashMap<>(8));
    T result = known.get(value);
    if (result != null) {
      return result;
    } else if (!isCut && (depth > MAX_DEPTH || !path.add(value))) {
      hasCycle = true;
      return form.leftOut();
    }
    T ofParts = readParts(value, depth + 1);
    path.remove(value);
    known.put(value, ofParts);
    return ofParts;
  }

  /** Returns the text of a value that has no parts. */
  private Optional<String> textOf(Object value) {
    return switch (value) {
      case Enum<?> constant -> {
        Class<?> type = constant.getDeclaringClass();
        if (!CommandFields.isOfLibrary(type)) {
          classes.add(type);
        }
        yield Optional.of(type.getName() + "." + constant.name());
      }
      case byte[] bytes -> Optional.of(new String(bytes, StandardCharsets.ISO_8859_1));
      case Object _ when !CommandFields.isOfLibrary(value.getClass()) -> Optional.empty();
      case scala.math.BigDecimal decimal -> textOf(decimal.bigDecimal());
      case BigDecimal decimal -> Optional.of(decimal.stripTrailingZeros().toString());
      case FiniteDuration duration -> Optional.of(Duration.ofNanos(duration.toNanos()).toString());
      case scala.Enumeration.Value _ -> Optional.of(value.toString());
      default ->
          PLAIN.stream().anyMatch(it -> it.isInstance(value))
              ? Optional.of(value.toString())
              : Optional.empty();
    };
  }

  private T readParts(Object value, int depth) {
    if (value instanceof Collection<?>
        || value instanceof Map<?, ?>
        || value instanceof Map.Entry<?, ?>
        || value instanceof scala.collection.Iterable<?>) {
      leftOut.addAll(ComparedFields.besideElementsOf(value.getClass()));
    }
    if (value.getClass().isArray()) {
      IntStream indexes = IntStream.range(0, Array.getLength(value));
      return form.ofList(readAll(indexes.mapToObj(i -> Array.get(value, i)).toList(), depth));
    }
    return switch (value) {
      case Optional<?> optional -> form.ofOptional(readAll(optional.stream().toList(), depth));
      case List<?> _, Deque<?> _ -> form.ofList(readAll((Iterable<?>) value, depth));
      case Collection<?> collection -> form.ofSet(readAll(collection, depth));
      case Map<?, ?> map -> { // some maps have one entry object for all entries
        List<T> entries = new ArrayList<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          entries.add(readParts(entry, depth));
        }
        yield form.ofMap(entries);
      }
      case Map.Entry<?, ?> entry ->
          form.ofList(readAll(Arrays.asList(entry.getKey(), entry.getValue()), depth));
      case scala.collection.Seq<?> seq ->
          form.ofList(readAll(CollectionConverters.asJava(seq), depth));
      case scala.collection.Iterable<?> iterable ->
          form.ofSet(readAll(CollectionConverters.asJava(iterable), depth));
      case Object _ when !CommandFields.isOfLibrary(value.getClass()) -> readFields(value, depth);
      case scala.Product product when isContainer(product) ->
          form.ofContainer(
              product.productPrefix(),
              readAll(CollectionConverters.asJava(product.productIterator().toList()), depth));
      default -> form.leftOut();
    };
  }

  /** Returns whether a case class of a library is one like an option, a tuple or an either. */
  private static boolean isContainer(scala.Product product) {
    return product.getClass().getName().startsWith("scala.")
        || product instanceof org.apache.pekko.japi.Pair<?, ?>;
  }

  private T readFields(Object value, int depth) {
    Optional<Object> map = ComparedFields.protobufMap(value);
    if (map.isPresent()) {
      return read(map.get(), depth);
    }
    classes.add(value.getClass());
    leftOut.addAll(ComparedFields.leftOutOf(value.getClass()));
    String outer = field;
    List<T> fields = new ArrayList<>();
    for (Map.Entry<String, @Nullable Object> each : form.fieldsOf(value).entrySet()) {
      field = each.getKey();
      fields.add(read(each.getValue(), depth));
    }
    field = outer;
    return form.ofObject(value.getClass(), fields);
  }

  private List<T> readAll(Iterable<? extends @Nullable Object> values, int depth) {
    List<T> all = new ArrayList<>();
    for (Object value : values) {
      all.add(read(value, depth));
    }
    return all;
  }
}
