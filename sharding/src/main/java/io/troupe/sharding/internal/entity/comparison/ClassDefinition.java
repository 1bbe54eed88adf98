package io.troupe.sharding.internal.entity.comparison;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.DoubleEntry;
import java.lang.classfile.constantpool.DynamicConstantPoolEntry;
import java.lang.classfile.constantpool.FloatEntry;
import java.lang.classfile.constantpool.IntegerEntry;
import java.lang.classfile.constantpool.LongEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.classfile.constantpool.ModuleEntry;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.lang.classfile.constantpool.PackageEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fields and the code of a class, from its file. What a compiler writes around them is left
 * out: line numbers, names of variables, annotations, and the order of members and constants.
 * Stored digests rest on each character of {@link #canonical}, so that text never changes.
 */
public final class ClassDefinition {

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

  private final List<String> lines = new ArrayList<>();
  private final List<Method> methods = new ArrayList<>();

  private ClassDefinition(ClassModel model) {
    lines.add(
        "class %s %s %s"
            .formatted(
                model.flags().flagsMask(),
                textOf(model.thisClass()),
                model.superclass().map(ClassDefinition::textOf).orElse("")));
    model.interfaces().forEach(parent -> lines.add("implements " + textOf(parent)));
    model.fields().forEach(this::addField);
    model.methods().forEach(this::addMethod);
  }

  /** Returns empty if the class has no file, or one that this JDK cannot read. */
  static Optional<ClassDefinition> of(Class<?> type) {
    return fileOf(type).flatMap(ClassDefinition::parse);
  }

  static Optional<ClassDefinition> parse(byte[] file) {
    try {
      return Optional.of(new ClassDefinition(ClassFile.of().parse(file)));
    } catch (IllegalArgumentException _) {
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

  /** Returns a constant without indexes. A member is {@code OWNER NAME DESCRIPTOR}. */
  public static String textOf(PoolEntry constant) {
    return switch (constant) {
      case Utf8Entry it -> it.stringValue();
      case IntegerEntry it -> it.tag() + "#" + it.intValue();
      case FloatEntry it -> it.tag() + "#" + Float.floatToRawIntBits(it.floatValue());
      case LongEntry it -> it.tag() + "#" + it.longValue();
      case DoubleEntry it -> it.tag() + "#" + Double.doubleToRawLongBits(it.doubleValue());
      case StringEntry it -> '"' + it.stringValue();
      case ClassEntry it -> it.asInternalName();
      case ModuleEntry it -> textOf(it.name());
      case PackageEntry it -> textOf(it.name());
      case MethodTypeEntry it -> textOf(it.descriptor());
      case MethodHandleEntry it -> it.kind() + "&" + textOf(it.reference());
      case NameAndTypeEntry it -> textOf(it.name()) + " " + textOf(it.type());
      case MemberRefEntry it -> textOf(it.owner()) + " " + textOf(it.nameAndType());
      case DynamicConstantPoolEntry it ->
          Stream.concat(
                  Stream.of(it.nameAndType(), it.bootstrap().bootstrapMethod()),
                  it.bootstrap().arguments().stream())
              .map(ClassDefinition::textOf)
              .collect(Collectors.joining(" "));
    };
  }

  private void addField(FieldModel field) {
    add(
        textOf(field.fieldName()),
        textOf(field.fieldType()),
        field.flags().flagsMask(),
        field
            .findAttribute(Attributes.constantValue())
            .map(it -> textOf(it.constant()))
            .orElse(""));
  }

  private void addMethod(MethodModel model) {
    Method method =
        new Method(
            model.flags().flagsMask(),
            textOf(model.methodName()),
            textOf(model.methodType()),
            model.findAttribute(Attributes.code()).map(Bytecode::of).orElse(Bytecode.NONE));
    methods.add(method);
    add(method.name(), method.descriptor(), method.modifiers(), method.code().canonical());
  }

  private void add(String name, String descriptor, int modifiers, String content) {
    lines.add(name + " " + descriptor + " " + modifiers + " " + content);
  }
}
