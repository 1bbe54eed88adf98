package io.troupe.sharding.internal.entity.views.code;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.entity.comparison.ClassDefinition;
import io.troupe.sharding.internal.entity.views.code.Lambda.Call;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.DynamicConstantPoolEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Digests a function, and all code of the application that it may run: the methods that it calls
 * with their overrides, the initializers of the static fields that it reads, the objects that it
 * has captured, and the methods that libraries may call back, such as {@code compareTo}.
 *
 * <p>Each such part gets a number when it is first met, and other parts name it by that number. So
 * the names that a compiler gives to lambdas do not count.
 */
public final class FunctionDigest {
  private static final int MAX_PARTS = 200_000;
  private static final String MAKE = "make(Ljava/lang/Object;Lio/troupe/sharding/View$Rows;)V";
  private static final String INITIALIZER = "<clinit>()V";
  private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L([^;<]+)[;<]");
  private static final Pattern NUMBER_OF_COMPILER = Pattern.compile("(?<=[$])[0-9]+");

  /** A final field of a captured object. */
  private record Held(Object owner, Field field) {}

  private final ClassFiles files;
  private final MessageDigest hash = sha256();
  private final Map<Object, Integer> numbers = new HashMap<>();
  private final IdentityHashMap<Object, Object> keysOfObjects = new IdentityHashMap<>();
  private final Deque<Supplier<String>> open = new ArrayDeque<>();

  /** Types wait until the code that is called by name is done. */
  private final Deque<Supplier<String>> openTypes = new ArrayDeque<>();

  private final Set<String> instantiated = new LinkedHashSet<>();
  private final Set<String> virtualSignatures = new LinkedHashSet<>(List.of(MAKE));
  private final Set<String> namesOfReadFields = new HashSet<>();
  private final List<Held> unread = new ArrayList<>();

  /** The owners of the abstract methods that are called, by the methods' names. */
  private final Map<String, String> abstractMethods = new LinkedHashMap<>();

  private final Set<String> implementedNames = new HashSet<>();

  /**
   * False once callbacks are followed. A {@code toString} reads all fields, also one such as a
   * port, in which the nodes of one release differ.
   */
  private boolean takesValues = true;

  private FunctionDigest(ClassFiles files) {
    this.files = files;
  }

  /**
   * Returns a digest, which is never 0.
   *
   * @param function a {@code View.RowMaker}
   * @param types the classes of the objects that it takes and gives
   * @throws UnreadableCodeException if it may run code that cannot be read
   */
  public static long of(Object function, List<Class<?>> types) {
    List<String> names = types.stream().map(ClassFiles::nameOf).toList();
    ClassLoader loader =
        Objects.requireNonNullElseGet(
            function.getClass().getClassLoader(), FunctionDigest.class::getClassLoader);
    List<String> anchors =
        Stream.concat(Stream.of(Lambda.homeOf(function.getClass())), names.stream()).toList();
    FunctionDigest digest = new FunctionDigest(new ClassFiles(loader, anchors));
    try {
      digest.add(digest.value(function) + names.stream().map(digest::type).toList());
      digest.complete();
    } catch (IllegalArgumentException | LinkageError e) { // a class file is parsed as it is used
      throw new UnreadableCodeException("a class of the function cannot be read", e);
    }
    return ByteBuffer.wrap(digest.hash.digest()).getLong() | 1;
  }

  private void complete() {
    while (!open.isEmpty() || followObjects() || !openTypes.isEmpty()) {
      if (open.isEmpty()) {
        takesValues = false;
        open.addAll(openTypes);
        openTypes.clear();
      }
      add(open.remove().get());
    }
    abstractMethods.forEach((name, owner) -> {
      if (!implementedNames.contains(name)) {
        throw new UnreadableCodeException(
            "it calls %s.%s, and no implementation of that method is found"
                .formatted(owner.replace('/', '.'), name));
      }
    });
  }

  /** Adds what the code so far may call or read in known objects. Returns whether that is new. */
  private boolean followObjects() {
    for (String type : instantiated) {
      virtualSignatures.forEach(signature -> methods(type, signature));
    }
    List<Held> read =
        unread.stream().filter(it -> namesOfReadFields.contains(it.field().getName())).toList();
    unread.removeIf(it -> namesOfReadFields.contains(it.field().getName()));
    read.forEach(it -> open.add(() -> value(Lambda.read(it.field(), it.owner()))));
    return !open.isEmpty();
  }

  private void add(String text) {
    hash.update((text.length() + " " + text).getBytes(UTF_8));
  }

  /** Returns the number of a part, whose text is added later if the part is new. */
  private String part(Object key, Deque<Supplier<String>> queue, Supplier<String> text) {
    if (numbers.putIfAbsent(key, numbers.size()) == null) {
      queue.add(text);
    }
    if (numbers.size() > MAX_PARTS) {
      throw new UnreadableCodeException("it may run more code than a digest can cover");
    }
    return "#" + numbers.get(key);
  }

  private String value(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case String _,
          Boolean _,
          Character _,
          Integer _,
          Long _,
          Double _,
          Float _,
          Short _,
          Byte _,
          BigDecimal _,
          Duration _,
          ZoneId _ ->
          takesValues ? "=" + value : "";
      case Enum<?> constant -> (takesValues ? "=" + constant.name() : "") + object(value);
      default -> object(value);
    };
  }

  private String object(Object object) {
    Class<?> type = object.getClass();
    boolean isLambda = Lambda.isClassOfLambda(type);
    boolean isOfLibrary = ClassFiles.isOfLibrary(Lambda.homeOf(type));
    boolean hidesCode =
        isLambda
            ? isOfLibrary && type.getDeclaredFields().length > 0
            : type.isHidden() || Proxy.isProxyClass(type);
    if (hidesCode) {
      throw new UnreadableCodeException(
          "it holds a proxy or a composed function, of the class " + type.getName());
    } else if (isOfLibrary) {
      return "";
    }
    return part(
        keysOfObjects.computeIfAbsent(object, _ -> new Object()),
        open,
        () -> isLambda ? lambda(object) : instance(object));
  }

  private String lambda(Object object) {
    Arrays.stream(object.getClass().getDeclaredMethods())
        .forEach(it -> implementedNames.add(it.getName()));
    Lambda lambda = Lambda.of(object, files);
    return lambda.targets().stream().map(this::call).toList()
        + " "
        + lambda.captured().stream().map(this::value).toList();
  }

  private String instance(Object object) {
    String name = ClassFiles.nameOf(object.getClass());
    if (files.find(name).isEmpty()) {
      throw new UnreadableCodeException(object.getClass().getName() + " has no class file");
    }
    instantiated.add(name);
    for (Class<?> each = object.getClass();
        !ClassFiles.isOfLibrary(ClassFiles.nameOf(each));
        each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields())
          .filter(it -> Modifier.isFinal(it.getModifiers()))
          .filter(it -> !Modifier.isStatic(it.getModifiers()))
          .sorted(Comparator.comparing(Field::getName))
          .forEach(it -> unread.add(new Held(object, it)));
    }
    return type(name);
  }

  private String call(Call call) {
    if (call.isVirtual()) {
      virtualSignatures.add(call.signature());
    }
    String descriptor = call.signature().substring(call.signature().indexOf('('));
    if (ClassFiles.isOfLibrary(call.owner())) {
      return call.owner() + " " + call.signature();
    } else if (call.signature().startsWith("<init>")) {
      instantiated.add(call.owner());
      return type(call.owner()) + part(call, open, () -> types(descriptor) + targetsOf(call));
    }
    return part(call, open, () -> types(descriptor) + targetsOf(call));
  }

  private String targetsOf(Call call) {
    Set<MethodModel> named = files.resolve(call.owner(), call.signature());
    named.stream()
        .filter(it -> it.flags().has(AccessFlag.ABSTRACT))
        .filter(it -> !isOfLibrary(it))
        .forEach(it -> abstractMethods.put(it.methodName().stringValue(), call.owner()));
    boolean mayBeOverridden =
        call.isVirtual()
            && named.stream()
                .noneMatch(
                    it -> it.flags().has(AccessFlag.PRIVATE) || it.flags().has(AccessFlag.FINAL));
    Set<String> types = mayBeOverridden ? files.withSubtypes(call.owner()) : Set.of(call.owner());
    return types.stream()
        .map(type -> withoutNumbers(type) + methods(type, call.signature()))
        .toList()
        .toString();
  }

  private List<String> methods(String type, String signature) {
    return files.resolve(type, signature).stream()
        .filter(it -> !it.flags().has(AccessFlag.ABSTRACT))
        .map(it -> isOfLibrary(it) ? signature : part(it, open, () -> method(it)))
        .toList();
  }

  private static boolean isOfLibrary(MethodModel method) {
    return ClassFiles.isOfLibrary(ClassFiles.nameOf(method.parent().orElseThrow()));
  }

  private String method(MethodModel method) {
    implementedNames.add(method.methodName().stringValue());
    return method
        .findAttribute(Attributes.code())
        .map(code -> new MethodCode(code).text(this::operand))
        .orElseThrow(
            () -> new UnreadableCodeException("it calls the native method " + method.methodName()));
  }

  private Optional<String> operand(Instruction instruction) {
    return Optional.ofNullable(
        switch (instruction) {
          case InvokeInstruction it ->
              call(
                  Call.of(
                      it.method(),
                      it.opcode() == Opcode.INVOKEVIRTUAL
                          || it.opcode() == Opcode.INVOKEINTERFACE));
          case FieldInstruction it -> field(it.field(), it.opcode());
          case InvokeDynamicInstruction it -> constant(it.invokedynamic());
          case LoadConstantInstruction it -> constant(it.constantEntry());
          case NewObjectInstruction it -> constant(it.className());
          case NewReferenceArrayInstruction it -> constant(it.componentType());
          case TypeCheckInstruction it -> constant(it.type());
          default -> null;
        });
  }

  private String constant(PoolEntry constant) {
    return switch (constant) {
      case ClassEntry it -> types(it.asSymbol().descriptorString());
      case MethodTypeEntry it -> types(it.descriptor().stringValue());
      case MethodHandleEntry it when it.reference() instanceof FieldRefEntry field ->
          field(field, Opcode.GETFIELD);
      case MethodHandleEntry it -> call(Call.of(it));
      case DynamicConstantPoolEntry it -> {
        implementedNames.add(it.name().stringValue()); // if it makes a lambda
        yield it.name().stringValue()
            + types(it.type().stringValue())
            + constant(it.bootstrap().bootstrapMethod())
            + it.bootstrap().arguments().stream().map(this::constant).toList();
      }
      default -> ClassDefinition.textOf(constant);
    };
  }

  private String field(FieldRefEntry reference, Opcode access) {
    String owner = reference.owner().asInternalName();
    String name = reference.name().stringValue();
    String text = withoutNumbers(owner + " " + name) + types(reference.type().stringValue());
    if (access == Opcode.GETFIELD) {
      namesOfReadFields.add(name);
    }
    if (ClassFiles.isOfLibrary(owner)) {
      return text;
    }
    return text + files.field(owner, name).map(this::field).orElse("");
  }

  private String field(FieldModel field) {
    return part(
        field,
        open,
        () ->
            field
                    .findAttribute(Attributes.signature())
                    .map(it -> types(it.signature().stringValue()))
                    .orElse("")
                + (field.flags().has(AccessFlag.STATIC) ? initializerOf(field) : ""));
  }

  private String initializerOf(FieldModel field) {
    String constant =
        field
            .findAttribute(Attributes.constantValue())
            .map(it -> constant(it.constant()))
            .orElse("");
    return constant
        + field.parent().orElseThrow().methods().stream()
            .filter(it -> ClassFiles.signatureOf(it).equals(INITIALIZER))
            .flatMap(it -> it.findAttribute(Attributes.code()).stream())
            .map(it -> new MethodCode(it).textFor(field.fieldName().stringValue(), this::operand))
            .toList();
  }

  private String types(String descriptor) {
    return withoutNumbers(descriptor)
        + TYPE_IN_DESCRIPTOR.matcher(descriptor).results().map(it -> type(it.group(1))).toList();
  }

  /** Adds what a library may do with the objects of a type that the code handles. */
  private String type(String type) {
    if (ClassFiles.isOfLibrary(type)) {
      return type;
    }
    return part(
        type,
        openTypes,
        () ->
            files.withSubtypes(type).stream()
                .map(it -> withoutNumbers(it) + callbacksOf(it) + constantsOf(it))
                .toList()
                .toString());
  }

  /** The methods of a library's class, such as those of a behavior, are not for a function. */
  private List<List<String>> callbacksOf(String type) {
    return files.withSupertypes(type).stream()
        .filter(it -> ClassFiles.isOfLibrary(ClassFiles.nameOf(it)))
        .filter(it -> it.flags().has(AccessFlag.INTERFACE) || isOfCollectionsOrObject(it))
        .flatMap(it -> it.methods().stream())
        .filter(it -> !it.flags().has(AccessFlag.STATIC) && !it.methodName().equalsString("<init>"))
        .map(ClassFiles::signatureOf)
        .distinct()
        .sorted()
        .filter(it -> files.resolve(type, it).stream().anyMatch(found -> !isOfLibrary(found)))
        .map(it -> methods(type, it))
        .toList();
  }

  private static boolean isOfCollectionsOrObject(ClassModel type) {
    return Stream.of("java/", "scala/").anyMatch(ClassFiles.nameOf(type)::startsWith);
  }

  /** A key has the name of an enum's constant. */
  private List<String> constantsOf(String type) {
    return files.find(type).stream()
        .flatMap(it -> it.fields().stream())
        .filter(it -> it.flags().has(AccessFlag.ENUM))
        .map(this::field)
        .toList();
  }

  private static String withoutNumbers(String name) {
    return NUMBER_OF_COMPILER.matcher(name).replaceAll("");
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
