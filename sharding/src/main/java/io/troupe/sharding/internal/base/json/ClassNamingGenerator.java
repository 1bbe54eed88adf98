package io.troupe.sharding.internal.base.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.TreeNode;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import scala.Product;

/**
 * Names the class of each value whose declared type does not tell it. An object gets the field
 * {@code @class}. Any other value keeps its form, and the nearest object around it lists it in
 * {@code @classes}. So each path into the JSON finds what it finds in plain Jackson's.
 */
final class ClassNamingGenerator extends JsonGeneratorDelegate {
  private static final String PARTS = "@classes";

  /** The JSON of these classes tells them apart. */
  private static final Set<Class<?>> NATURAL =
      Set.of(String.class, Boolean.class, Integer.class, Double.class);

  /** Scala declares these as {@code Object} in its generic types, as in {@code List[Long]}. */
  private static final Set<Class<?>> ERASED_BY_SCALA =
      Set.of(Long.class, Short.class, Byte.class, Float.class, Character.class);

  /** Any other type of a library stands for one kind of value, as {@code ZoneId} does. */
  private static final List<String> PACKAGES_OF_WIDE_TYPES =
      List.of("java.lang", "java.io", "java.time.temporal", "scala");

  /** A value that is being written in a context. */
  private static final class Part {
    private final Object value;
    private final @Nullable Class<?> declared;
    private final JsonStreamContext context;
    private boolean isNamed;

    private Part(Object value, Optional<Class<?>> declared, JsonStreamContext context) {
      this.value = value;
      this.declared = declared.orElse(null);
      this.context = context;
    }

    private Optional<Class<?>> declared() {
      return Optional.ofNullable(declared);
    }
  }

  /**
   * An open object that may get further fields.
   *
   * @param takenNames those of its own fields that begin with {@code @}
   */
  private record Owner(
      JsonStreamContext context,
      @Nullable Object value,
      Map<String, String> classes,
      Set<String> takenNames) {

    /** Of two fields with one name, readers see only one. */
    private String freeName(String name) {
      return takenNames.contains(name) ? freeName("@" + name) : name;
    }
  }

  private final Predicate<Object> hasFixedFields;
  private final Deque<Part> parts = new ArrayDeque<>();
  private final Deque<Owner> owners = new ArrayDeque<>();

  /**
   * @param hasFixedFields false for a value whose object has users' data as its keys
   */
  ClassNamingGenerator(JsonGenerator out, Predicate<Object> hasFixedFields) {
    super(out, /* delegateCopyMethods= */ false);
    this.hasFixedFields = hasFixedFields;
  }

  /** Call it before a value is written, and {@link #endValue} afterwards. */
  void beginValue(Object value, Optional<Class<?>> declared) {
    parts.push(new Part(value, declared, getOutputContext()));
  }

  void endValue() {
    Part part = parts.pop();
    if (!part.isNamed && needsName(part)) {
      listedName(part).ifPresent(name -> list("", name));
    }
  }

  /** Call it after the key of a map is written. */
  void endKey(Object key, Class<?> declared) {
    Part part = new Part(key, Optional.of(declared), getOutputContext());
    if (needsName(part)) {
      listedName(part).ifPresent(name -> list("@key", name));
    }
  }

  /** Call it after the fields of a value are written as fields of the object around it. */
  void endUnwrapped(String property, Object value, Class<?> declared) {
    Part part = new Part(value, Optional.of(declared), getOutputContext());
    if (needsName(part) && isInOwner()) {
      listedName(part).ifPresent(name -> owners.element().classes().putIfAbsent(property, name));
    }
  }

  /** Lists the value that was just written under a name. */
  @SuppressWarnings("ReferenceEquality") // a context has only its identity
  void list(String suffix, String name) {
    Owner owner = owners.peek();
    if (owner == null) {
      return;
    }
    Deque<String> path = new ArrayDeque<>();
    for (JsonStreamContext at = getOutputContext(); ; at = at.getParent()) {
      path.push(at.inArray() ? Integer.toString(at.getCurrentIndex()) : "" + at.getCurrentName());
      if (at == owner.context()) {
        owner
            .classes()
            .merge(String.join(".", path) + suffix, name, (inner, outer) -> outer + " of " + inner);
        return;
      }
    }
  }

  private static boolean needsName(Part part) {
    Class<?> type =
        part.value instanceof Enum<?> it ? it.getDeclaringClass() : part.value.getClass();
    return part.declared().filter(type::equals).isEmpty();
  }

  private Optional<String> listedName(Part part) {
    Object value = part.value;
    Class<?> type = value.getClass();
    if (!ClassNames.isOfLibrary(type)) {
      boolean isScalaEnum =
          value instanceof Product
              && type.getName().contains("$$anon")
              && part.declared().equals(Optional.of(type.getSuperclass()));
      return isScalaEnum ? Optional.empty() : Optional.of(nameOf(part));
    } else if (value instanceof Set || value instanceof scala.collection.Set) {
      return Optional.of("Set");
    }
    boolean isInScala = !owners.isEmpty() && owners.element().value() instanceof Product;
    boolean isPlain =
        NATURAL.contains(type)
            || (isInScala && ERASED_BY_SCALA.contains(type))
            || value instanceof Iterable
            || value instanceof scala.collection.Iterable
            || isMap(value);
    boolean isWide =
        part.declared()
            .filter(it -> PACKAGES_OF_WIDE_TYPES.contains(it.getPackageName()))
            .isPresent();
    return isWide && !isPlain ? Optional.of(nameOf(part)) : Optional.empty();
  }

  private String nameOf(Part part) {
    if (part.context.inRoot()) {
      return ClassNames.of(part.value);
    }
    return ClassNames.of(
        part.value,
        part.declared()
            .filter(it -> !ClassNames.isOfLibrary(it))
            .or(() -> Optional.ofNullable(owners.peek()).map(Owner::value).map(Object::getClass)));
  }

  private static boolean isMap(Object value) {
    return value instanceof Map
        || value instanceof Map.Entry
        || value instanceof scala.collection.Map
        || value instanceof TreeNode;
  }

  @Override
  public void writeStartObject() throws IOException {
    super.writeStartObject();
    open(null);
  }

  @Override
  public void writeStartObject(@Nullable Object value) throws IOException {
    super.writeStartObject(value);
    open(value);
  }

  @Override
  public void writeStartObject(@Nullable Object value, int size) throws IOException {
    super.writeStartObject(value, size);
    open(value);
  }

  private void open(@Nullable Object given) {
    Object value = partOfOpenObject().map(it -> it.value).orElse(given);
    if (value == null || (!isMap(value) && hasFixedFields.test(value))) {
      owners.push(new Owner(getOutputContext(), value, new LinkedHashMap<>(), new HashSet<>()));
    }
  }

  @SuppressWarnings("ReferenceEquality") // a context has only its identity
  private Optional<Part> partOfOpenObject() {
    return Optional.ofNullable(parts.peek())
        .filter(it -> it.context == getOutputContext().getParent());
  }

  @SuppressWarnings("ReferenceEquality") // a context has only its identity
  private boolean isInOwner() {
    return !owners.isEmpty() && owners.element().context() == getOutputContext();
  }

  @Override
  public void writeFieldName(String name) throws IOException {
    super.writeFieldName(name);
    noteField(name);
  }

  @Override
  public void writeFieldName(SerializableString name) throws IOException {
    super.writeFieldName(name);
    noteField(name.getValue());
  }

  private void noteField(String name) {
    if (name.startsWith("@") && isInOwner()) {
      owners.element().takenNames().add(name);
    }
  }

  @Override
  public void writeEndObject() throws IOException {
    if (isInOwner()) {
      Owner owner = owners.pop();
      Map<String, String> classes = owner.classes();
      Optional<Part> part = partOfOpenObject().filter(ClassNamingGenerator::needsName);
      if (part.isPresent()) {
        part.get().isNamed = true;
        delegate.writeStringField(owner.freeName(ClassNames.FIELD), nameOf(part.get()));
      }
      if (!classes.isEmpty()) {
        delegate.writeObjectFieldStart(owner.freeName(PARTS));
        for (Map.Entry<String, String> each : classes.entrySet()) {
          delegate.writeStringField(each.getKey(), each.getValue());
        }
        delegate.writeEndObject();
      }
    }
    super.writeEndObject();
  }
}
