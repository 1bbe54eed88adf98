package io.troupe.sharding.internal.entity.views.code;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.entity.comparison.ClassDefinition;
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
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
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

/**
 * Digests a function, and all code of the application that it may run: the methods that it calls
 * with their overrides, the methods that libraries may call back, such as {@code compareTo}, and
 * the initializers of the classes whose static fields it reads. Each such part gets a number when
 * it is first met, and other parts name it by that number. So the names that a compiler gives to
 * lambdas do not count.
 *
 * <p>No value of the running program counts, as the nodes of one release may differ in it. Any code
 * may have made a captured value, or filled a static field. For a function that has such a value,
 * the digest therefore covers all code of the application.
 */
public final class FunctionDigest {
  private static final int MAX_PARTS = 200_000;

  /** An initializer may start a whole framework, which is not worth following. */
  private static final int MAX_PARTS_OF_INITIALIZERS = 2_000;

  private static final String LAMBDA = "$$Lambda";
  private static final String MAKE = "make(Ljava/lang/Object;Lio/troupe/sharding/View$Rows;)V";
  private static final String INITIALIZER = "<clinit>()V";
  private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L([^;<]+)[;<]");
  private static final Pattern NUMBER_OF_COMPILER = Pattern.compile("(?<=[$])[0-9]+");

  private final ClassFiles files;
  private final MessageDigest hash = sha256();
  private final Map<Object, Integer> numbers = new HashMap<>();
  private final Deque<Supplier<String>> open = new ArrayDeque<>();
  private final Deque<Supplier<String>> initializers = new ArrayDeque<>();
  private final Set<String> instantiated = new LinkedHashSet<>();
  private final Set<String> virtualSignatures = new LinkedHashSet<>(List.of(MAKE));

  /** For each instantiated type, how many of the virtual signatures have been followed. */
  private final Map<String, Integer> followed = new HashMap<>();

  /** The owners of the abstract methods that are called, by the methods' names. */
  private final Map<String, String> abstractMethods = new LinkedHashMap<>();

  private final Set<String> implementedNames = new HashSet<>();
  private boolean coversApplication;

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
        Stream.concat(Stream.of(homeOf(function.getClass())), names.stream()).toList();
    FunctionDigest digest = new FunctionDigest(new ClassFiles(loader, anchors));
    try {
      digest.add(digest.function(function) + names.stream().map(digest::type).toList());
      digest.complete();
    } catch (IllegalArgumentException | LinkageError e) { // a class file is parsed as it is used
      throw new UnreadableCodeException("a class of the function cannot be read", e);
    }
    return ByteBuffer.wrap(digest.hash.digest()).getLong() | 1;
  }

  /** Returns the name of a class; for a lambda, that of the class in which it stands. */
  private static String homeOf(Class<?> type) {
    String name = ClassFiles.nameOf(type);
    return type.isHidden() && name.contains(LAMBDA)
        ? name.substring(0, name.lastIndexOf(LAMBDA))
        : name;
  }

  private String function(Object function) {
    Class<?> type = function.getClass();
    coversApplication =
        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
            .anyMatch(it -> !Modifier.isStatic(it.getModifiers()));
    String name = ClassFiles.nameOf(type);
    Optional<Call> target = type.isHidden() ? Call.ofLambda(function) : Optional.empty();
    if (target.isPresent()) {
      return call(target.get());
    } else if (type.isHidden() && files.find(homeOf(type)).isPresent()) {
      // Only a serializable lambda tells its method. This one may be any lambda of its class.
      coversApplication = true;
      return homeOf(type);
    } else if (type.isHidden() || Proxy.isProxyClass(type) || files.find(name).isEmpty()) {
      throw new UnreadableCodeException(type.getName() + " has no class file");
    }
    instantiated.add(name);
    return type(name);
  }

  private void complete() {
    follow(MAX_PARTS);
    Map<String, String> calledByFunction = new LinkedHashMap<>(abstractMethods);
    int limit = numbers.size() + MAX_PARTS_OF_INITIALIZERS;
    try {
      while (!initializers.isEmpty()) {
        open.add(initializers.remove());
        follow(limit);
      }
    } catch (UnreadableCodeException _) {
      coversApplication = true; // instead of what the initializers call
    }
    if (coversApplication) {
      add(files.application().flatMap(TopPackage::digests).distinct().sorted().toList().toString());
    }
    calledByFunction.forEach((name, owner) -> {
      if (!implementedNames.contains(name)
          && !(coversApplication && files.application().anyMatch(it -> it.hasLambdaFor(name)))) {
        throw new UnreadableCodeException(
            "it calls %s.%s, and no implementation of that method is found"
                .formatted(owner.replace('/', '.'), name));
      }
    });
  }

  /** Adds the open parts, and all that they lead to. */
  private void follow(int maxParts) {
    while (!open.isEmpty() || followObjects()) {
      add(open.remove().get());
      if (numbers.size() > maxParts) {
        throw new UnreadableCodeException("it may run more code than a digest can cover");
      }
    }
  }

  /**
   * Adds what the code so far may call on the objects that it makes. Returns whether that is new.
   */
  private boolean followObjects() {
    for (String type : instantiated) {
      virtualSignatures.stream()
          .skip(followed.getOrDefault(type, 0))
          .forEach(signature -> methods(type, signature));
      followed.put(type, virtualSignatures.size());
    }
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
    return "#" + numbers.get(key);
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
          case FieldInstruction it -> field(it.field());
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
      case MethodHandleEntry it when it.reference() instanceof FieldRefEntry field -> field(field);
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

  private String field(FieldRefEntry reference) {
    String owner = reference.owner().asInternalName();
    String name = reference.name().stringValue();
    String text = withoutNumbers(owner + " " + name) + types(reference.type().stringValue());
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
    coversApplication |=
        !field.flags().has(AccessFlag.ENUM) && !field.flags().has(AccessFlag.SYNTHETIC);
    String constant =
        field
            .findAttribute(Attributes.constantValue())
            .map(it -> constant(it.constant()))
            .orElse("");
    return constant
        + field.parent().orElseThrow().methods().stream()
            .filter(it -> ClassFiles.signatureOf(it).equals(INITIALIZER))
            .map(it -> part(it, initializers, () -> method(it)))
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
        open,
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

  static long hashOf(String text) {
    return ByteBuffer.wrap(sha256().digest(text.getBytes(UTF_8))).getLong();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
