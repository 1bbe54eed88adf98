package io.troupe.sharding.internal.entity.comparison;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The fields and the code of a class, from its file (JVM specification, chapter 4). What a compiler
 * writes around them is left out: line numbers, names of variables, annotations, and the order of
 * members and constants.
 */
final class ClassDefinition {
  private static final int HEADER_BYTES = 8;

  /** A method or a constructor. */
  record Method(int modifiers, String name, String descriptor, Bytecode code) {
    boolean isConstructor() {
      return name.equals("<init>");
    }

    boolean isPrivate() {
      return Modifier.isPrivate(modifiers);
    }

    boolean hasParameters() {
      return !descriptor.startsWith("()");
    }

    boolean isEquals() {
      return name.equals("equals") && descriptor.equals("(Ljava/lang/Object;)Z");
    }
  }

  private record Attribute(String name, ByteBuffer content) {}

  private record Member(
      int modifiers, String name, String descriptor, List<Attribute> attributes) {}

  /** An entry of the constant pool: a value, or the indexes of the entries that it is made of. */
  private record Constant(int tag, String value, List<Integer> parts) {}

  private final ByteBuffer in;
  private final Constant[] constants;
  private final List<List<Integer>> bootstraps = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final List<Method> methods = new ArrayList<>();

  private ClassDefinition(byte[] file) throws IOException {
    this.in = ByteBuffer.wrap(file).position(HEADER_BYTES);
    this.constants = new Constant[in.getChar()];
    for (int index = 1; index < constants.length; index++) {
      constants[index] = readConstant();
      index += constants[index].tag() == 5 || constants[index].tag() == 6 ? 1 : 0; // has two places
    }
    lines.add(
        "class %s %s %s".formatted((int) in.getChar(), text(in.getChar()), text(in.getChar())));
    readIndexes(in).forEach(parent -> lines.add("implements " + text(parent)));
    List<Member> fields = readMembers();
    List<Member> code = readMembers();
    find("BootstrapMethods", readAttributes()).ifPresent(this::readBootstraps);
    fields.forEach(this::addField);
    code.forEach(this::addMethod);
  }

  /** Returns empty if the class has no file, or one of an unknown format. */
  static Optional<ClassDefinition> of(Class<?> type) {
    try {
      Optional<byte[]> file = fileOf(type);
      return file.isEmpty() ? Optional.empty() : Optional.of(new ClassDefinition(file.get()));
    } catch (IOException unknownFormat) {
      return Optional.empty();
    }
  }

  static Optional<byte[]> fileOf(Class<?> type) {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("the class file of " + type.getName() + " cannot be read", e);
    }
  }

  List<Method> methods() {
    return List.copyOf(methods);
  }

  /** Returns a text that is the same for classes with the same fields and code. */
  String canonical() {
    return lines.stream().sorted().collect(Collectors.joining("\n"));
  }

  private Constant readConstant() throws IOException {
    int tag = in.get();
    return switch (tag) {
      case 1 -> new Constant(tag, readText(), List.of());
      case 3, 4 -> new Constant(tag, tag + "#" + in.getInt(), List.of());
      case 5, 6 -> new Constant(tag, tag + "#" + in.getLong(), List.of());
      case 7, 16, 19, 20 -> new Constant(tag, "", List.of((int) in.getChar()));
      case 8 -> new Constant(tag, "\"", List.of((int) in.getChar()));
      case 9, 10, 11, 12, 17, 18 ->
          new Constant(tag, "", List.of((int) in.getChar(), (int) in.getChar()));
      case 15 -> new Constant(tag, in.get() + "&", List.of((int) in.getChar()));
      default -> throw new IOException("a constant has the unknown tag " + tag);
    };
  }

  private String readText() throws IOException {
    int start = in.position();
    int bytes = Character.BYTES + in.getChar();
    in.position(start + bytes);
    return DataInputStream.readUTF(
        new DataInputStream(new ByteArrayInputStream(in.array(), start, bytes)));
  }

  /** Returns a constant without indexes. A member is {@code OWNER NAME DESCRIPTOR}. */
  private String text(int index) {
    if (index == 0) {
      return "";
    }
    Constant constant = constants[index];
    List<Integer> parts = new ArrayList<>(constant.parts());
    if (constant.tag() == 17
        || constant.tag() == 18) { // begins with the index of a bootstrap method
      int bootstrap = parts.removeFirst();
      parts.addAll(bootstraps.get(bootstrap));
    }
    return constant.value() + parts.stream().map(this::text).collect(Collectors.joining(" "));
  }

  private static List<Integer> readIndexes(ByteBuffer from) {
    List<Integer> indexes = new ArrayList<>();
    for (int count = from.getChar(); count > 0; count--) {
      indexes.add((int) from.getChar());
    }
    return indexes;
  }

  private List<Member> readMembers() {
    List<Member> members = new ArrayList<>();
    for (int count = in.getChar(); count > 0; count--) {
      members.add(
          new Member(in.getChar(), text(in.getChar()), text(in.getChar()), readAttributes()));
    }
    return members;
  }

  private List<Attribute> readAttributes() {
    List<Attribute> attributes = new ArrayList<>();
    for (int count = in.getChar(); count > 0; count--) {
      String name = text(in.getChar());
      int bytes = in.getInt();
      attributes.add(new Attribute(name, in.slice(in.position(), bytes)));
      in.position(in.position() + bytes);
    }
    return attributes;
  }

  private static Optional<ByteBuffer> find(String name, List<Attribute> attributes) {
    return attributes.stream()
        .filter(it -> it.name().equals(name))
        .map(Attribute::content)
        .findAny();
  }

  private void readBootstraps(ByteBuffer from) {
    for (int count = from.getChar(); count > 0; count--) {
      List<Integer> call = new ArrayList<>(List.of((int) from.getChar()));
      call.addAll(readIndexes(from));
      bootstraps.add(call);
    }
  }

  private void addField(Member field) {
    add(field, find("ConstantValue", field.attributes()).map(it -> text(it.getChar())).orElse(""));
  }

  private void addMethod(Member method) {
    Bytecode code =
        find("Code", method.attributes())
            .map(it -> Bytecode.read(it, this::text))
            .orElse(Bytecode.NONE);
    methods.add(new Method(method.modifiers(), method.name(), method.descriptor(), code));
    add(method, code.canonical());
  }

  private void add(Member member, String content) {
    lines.add(member.name() + " " + member.descriptor() + " " + member.modifiers() + " " + content);
  }
}
