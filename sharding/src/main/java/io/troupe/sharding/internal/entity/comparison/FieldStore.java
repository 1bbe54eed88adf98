package io.troupe.sharding.internal.entity.comparison;

import io.troupe.sharding.internal.entity.comparison.Bytecode.Instruction;
import io.troupe.sharding.internal.entity.comparison.ClassDefinition.Method;
import java.lang.classfile.Opcode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An instruction of a user's method that sets a field, and what the code around it shows. */
record FieldStore(Method method, int index) {
  static Stream<FieldStore> allIn(Method method) {
    return IntStream.range(0, method.code().instructions().size())
        .mapToObj(i -> new FieldStore(method, i))
        .filter(it -> it.before(0).opcode() == Opcode.PUTFIELD);
  }

  /** Returns a member as the code of a class names it. */
  static String nameOf(Class<?> owner, String name, String descriptor) {
    return String.join(" ", owner.getName().replace('.', '/'), name, descriptor);
  }

  /** Returns the field, as {@link #nameOf} does. */
  String field() {
    return before(0).operand();
  }

  /**
   * Returns whether the store is like {@code this.field = true}, with a value that is not unset.
   */
  boolean choosesLiteral() {
    return before(1).pushesConstant() && !before(1).pushesUnset();
  }

  /** Returns whether the store sets a constant, or is like {@code this.field = other.field}. */
  boolean resetsOrCopies() {
    return isOfConstant()
        || (before(1).reads(field())
            && code().stream().noneMatch(it -> it.targets().contains(index)));
  }

  /** Returns whether the store is like {@code field++} or {@code field = field.add(fee)}. */
  boolean accumulates() {
    for (int steps = 1; steps < index - 1 && before(steps).targets().isEmpty(); steps++) {
      if (before(steps).reads(field())) {
        return before(steps + 2).opcode() == Opcode.ALOAD_0
            && (before(steps + 1).opcode() == Opcode.ALOAD_0
                || before(steps + 1).opcode() == Opcode.DUP);
      }
    }
    return false;
  }

  /** Returns whether the store is like {@code field = new Part(size); return field;}. */
  boolean handsOutNewObject() {
    List<Instruction> rest = code().subList(index + 1, code().size());
    return before(1).operand().contains(" <init> ")
        && rest.size() > 2
        && rest.get(rest.size() - 2).reads(field())
        && rest.stream().noneMatch(Instruction::isCall);
  }

  /** Returns whether the value comes from neither a variable nor a field, as {@code List.of()}. */
  boolean isOfConstant() {
    int steps = 1;
    while (steps < index && before(steps).needsNoVariable()) {
      steps++;
    }
    Instruction first = before(steps - 1);
    return before(steps).opcode() == Opcode.ALOAD_0
        && (steps == index || !before(steps + 1).loadsVariable())
        && (first.pushesConstant()
            || (first.opcode() == Opcode.NEW && method.isConstructor())
            || (first.opcode() == Opcode.INVOKESTATIC && first.operand().contains(" ()")));
  }

  /** Returns the text or the enum constant of a store like {@code if (field == null) field = X}. */
  Optional<Object> defaultOf(Class<?> type) {
    if (!before(4).reads(field())
        || before(3).opcode() != Opcode.IFNONNULL
        || before(2).opcode() != Opcode.ALOAD_0) {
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

  private Instruction before(int steps) {
    return code().get(Math.max(0, index - steps));
  }

  private List<Instruction> code() {
    return method.code().instructions();
  }
}
