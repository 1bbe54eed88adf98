package io.troupe.sharding.internal.entity.comparison;

import io.troupe.sharding.internal.entity.comparison.Bytecode.Instruction;
import io.troupe.sharding.internal.entity.comparison.ClassDefinition.Method;
import java.lang.classfile.Opcode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Scala 2 reaches a private var through two methods. Without them, its code reads as Java's. */
final class ScalaAccessors {
  private ScalaAccessors() {}

  /** Returns the methods of a class, with an access to the field in place of each such call. */
  static List<Method> inlined(Class<?> type, List<Method> methods) {
    Map<String, Instruction> accesses = new HashMap<>();
    for (Method method : methods) {
      List<Instruction> code = method.code().instructions();
      if (isSetter(method)
          || (method.isPrivate()
              && !method.hasParameters()
              && code.size() == 3
              && code.get(1).opcode() == Opcode.GETFIELD)) {
        accesses.put(
            FieldStore.nameOf(type, method.name(), method.descriptor()), code.get(code.size() - 2));
      }
    }
    return methods.stream().filter(it -> !isSetter(it)).map(it -> with(accesses, it)).toList();
  }

  private static boolean isSetter(Method method) {
    List<Instruction> code = method.code().instructions();
    return method.isPrivate()
        && method.name().endsWith("_$eq")
        && code.size() == 4
        && code.get(2).opcode() == Opcode.PUTFIELD;
  }

  private static Method with(Map<String, Instruction> accesses, Method method) {
    List<Instruction> code =
        method.code().instructions().stream()
            .map(it -> accesses.getOrDefault(it.operand(), it))
            .toList();
    return new Method(
        method.modifiers(),
        method.name(),
        method.descriptor(),
        new Bytecode(code, method.code().handlers()));
  }
}
