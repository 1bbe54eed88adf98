package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.once.Bytecode.Instruction;
import io.troupe.sharding.internal.entity.once.ClassDefinition.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An instruction of a user's method that sets a field, and what the code around it shows. */
record FieldStore(Method method, int index) {
  private static final ClassValue<List<FieldStore>> OF_CLASS =
      new ClassValue<>() {
        @Override
        protected List<FieldStore> computeValue(Class<?> type) {
          return withoutAccessors(type).flatMap(FieldStore::allIn).toList();
        }
      };

  static List<FieldStore> allIn(Class<?> type) {
    return OF_CLASS.get(type);
  }

  private static Stream<FieldStore> allIn(Method method) {
    return IntStream.range(0, method.code().instructions().size())
        .mapToObj(i -> new FieldStore(method, i))
        .filter(it -> it.before(0).opcode() == Bytecode.PUTFIELD);
  }

  /** Returns a member as the code of a class names it. */
  static String nameOf(Class<?> owner, String name, String descriptor) {
    return String.join(" ", owner.getName().replace('.', '/'), name, descriptor);
  }

  /** Scala 2 reads and sets a private field through private methods. Their calls stand for them. */
  private static Stream<Method> withoutAccessors(Class<?> type) {
    List<Method> methods = ClassDefinition.of(type).map(ClassDefinition::methods).orElse(List.of());
    Map<String, Instruction> accessors = new HashMap<>();
    for (Method method : methods) {
      if (isAccessor(method)) {
        List<Instruction> code = method.code().instructions();
        accessors.put(nameOf(type, method.name(), method.descriptor()), code.get(code.size() - 2));
      }
    }
    return methods.stream()
        .filter(it -> !isAccessor(it))
        .map(
            it ->
                new Method(
                    it.modifiers(),
                    it.name(),
                    it.descriptor(),
                    new Bytecode(
                        it.code().instructions().stream()
                            .map(each -> accessors.getOrDefault(each.operand(), each))
                            .toList(),
                        it.code().handlers())));
  }

  private static boolean isAccessor(Method method) {
    List<Instruction> code = method.code().instructions();
    return Modifier.isPrivate(method.modifiers())
        && (method.name().endsWith("_$eq")
            ? code.size() == 4 && code.get(2).opcode() == Bytecode.PUTFIELD
            : code.size() == 3 && code.get(1).opcode() == Bytecode.GETFIELD);
  }

  /** Returns the field, as {@link #nameOf} does. */
  String field() {
    return before(0).operand();
  }

  /** Returns whether the value comes from neither a variable nor a field, as {@code List.of()}. */
  boolean isOfConstant() {
    int steps = 1;
    while (steps < index && before(steps).needsNoVariable()) {
      steps++;
    }
    Instruction first = before(steps - 1);
    return before(steps).opcode() == Bytecode.ALOAD_0
        && (steps == index || !before(steps + 1).loadsVariable())
        && (first.pushesConstant()
            || first.opcode() == Bytecode.NEW
            || (first.opcode() == Bytecode.INVOKESTATIC && first.operand().contains(" ()")));
  }

  /** Returns whether the store is like {@code this.field = other.field}. */
  boolean isOfCopy() {
    return before(1).reads(field());
  }

  /** Returns the text or the enum constant of a store like {@code if (field == null) field = X}. */
  Optional<Object> defaultOf(Class<?> type) {
    if (!before(4).reads(field())
        || before(3).opcode() != Bytecode.IFNONNULL
        || before(2).opcode() != Bytecode.ALOAD_0) {
      return Optional.empty();
    }
    String operand = before(1).operand();
    if (type.isEnum()) {
      return Stream.<Object>of(type.getEnumConstants())
          .filter(
              it -> operand.equals(nameOf(type, ((Enum<?>) it).name(), type.descriptorString())))
          .findAny();
    }
    return operand.startsWith("\"") ? Optional.of(operand.substring(1)) : Optional.empty();
  }

  /** Returns whether the method does no more than {@code this.field = new ArrayList<>()}. */
  boolean leavesCollectionEmpty() {
    return before(4).opcode() == Bytecode.ALOAD_0
        && before(3).opcode() == Bytecode.NEW
        && before(1).opcode() == Bytecode.INVOKESPECIAL
        && before(1).operand().startsWith("java/util/")
        && code().stream().filter(Instruction::isCall).count() == 1;
  }

  /**
   * A getter returns something other than its object, or is private and has no parameters. One with
   * parameters computes a field unless it has done so before.
   */
  boolean isInGetter() {
    if (method.name().equals("<init>") || Modifier.isStatic(method.modifiers()) || isInCopier()) {
      return false;
    } else if (method.descriptor().startsWith("()")) {
      return Modifier.isPrivate(method.modifiers()) || returnsValue();
    }
    return returnsValue()
        && allIn(method).allMatch(it -> it.isAfterTest() && !it.mayAddUp())
        && allIn(method).anyMatch(FieldStore::isOfResult);
  }

  /** Returns whether the method makes another object of its class, and sets that one's field. */
  private boolean isInCopier() {
    String owner = field().substring(0, field().indexOf(' '));
    return (method.name().equals("clone") || method.descriptor().endsWith(")L" + owner + ";"))
        && (code().subList(0, lastTest()).stream().noneMatch(it -> it.reads(field()))
            || mayAddUp());
  }

  private boolean returnsValue() {
    return !method.descriptor().endsWith(")V")
        && IntStream.range(1, code().size())
            .noneMatch(
                i ->
                    code().get(i).opcode() == Bytecode.ARETURN
                        && code().get(i - 1).opcode() == Bytecode.ALOAD_0);
  }

  /** Returns whether the method branches before the store, after a read of a field that it sets. */
  private boolean isAfterTest() {
    List<Instruction> tests = code().subList(0, lastTest());
    return allIn(method).anyMatch(store -> tests.stream().anyMatch(it -> it.reads(store.field())));
  }

  /** Returns whether the new value may come from the old one, as a sum does. */
  private boolean mayAddUp() {
    return code().subList(lastTest(), index).stream().anyMatch(it -> it.reads(field()));
  }

  /** Returns whether the method computes the value, and does not just keep a parameter. */
  private boolean isOfResult() {
    return before(1).loadsVariable()
        ? code().subList(lastTest(), index).stream().anyMatch(Instruction::setsVariable)
        : !isOfConstant();
  }

  private int lastTest() {
    return IntStream.range(0, index).filter(i -> code().get(i).isTest()).max().orElse(0);
  }

  private Instruction before(int steps) {
    return code().get(Math.max(0, index - steps));
  }

  private List<Instruction> code() {
    return method.code().instructions();
  }
}
