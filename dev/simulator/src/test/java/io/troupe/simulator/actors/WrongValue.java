package io.troupe.simulator.actors;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A planted bug: methods of one class use a wrong value in the place of a variable, a field or the
 * result of a call.
 *
 * @param inMethod its name; lambdas in it are meant as well
 * @param instead {@code true}, {@code false}, a {@code long}, or a path such as {@code
 *     context.now}: a variable or a member of {@code this}, and then fields, or methods without
 *     parameters
 */
record WrongValue(String inClass, String inMethod, String source, String instead)
    implements MutantLoader.Bug {
  private static final ClassFile CLASS_FILE =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(WrongValue.class.getClassLoader())));

  static boolean isMeantBy(String text) {
    return text.contains(":=");
  }

  /** Reads {@code CLASS:METHOD:SOURCE:=INSTEAD}. */
  static WrongValue parse(String text) {
    String[] parts = text.split(":=?", -1);
    return new WrongValue(parts[0], parts[1], parts[2], parts[3]);
  }

  @Override
  public byte[] plant(byte[] original) {
    ClassModel model = CLASS_FILE.parse(original);
    AtomicInteger replaced = new AtomicInteger();
    byte[] planted =
        CLASS_FILE.transformClass(
            model,
            ClassTransform.transformingMethodBodies(
                method -> MutantLoader.isPartOf(inMethod, method.methodName().stringValue()),
                CodeTransform.ofStateful(() -> new Replacing(replaced))));
    if (replaced.get() == 0) {
      throw new IllegalStateException("there is no such value: " + this);
    }
    return planted;
  }

  private final class Replacing implements CodeTransform {
    private final AtomicInteger replaced;
    private final List<LocalVariable> variables = new ArrayList<>();
    private final Map<String, LocalVariable> inScope = new HashMap<>();

    private Replacing(AtomicInteger replaced) {
      this.replaced = replaced;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      code.with(element);
      switch (element) {
        case LocalVariable variable -> variables.add(variable);
        case LabelTarget target -> {
          inScope.values().removeIf(it -> it.endScope().equals(target.label()));
          variables.stream()
              .filter(it -> it.startScope().equals(target.label()))
              .forEach(it -> inScope.put(it.name().stringValue(), it));
        }
        case LoadInstruction load
            when inScope.containsKey(source) && inScope.get(source).slot() == load.slot() ->
            replace(code, load.typeKind());
        case FieldInstruction field
            when field.opcode() == Opcode.GETFIELD && field.name().equalsString(source) ->
            replace(code, TypeKind.from(field.typeSymbol()));
        case InvokeInstruction call when call.name().equalsString(source) ->
            replace(code, TypeKind.from(call.typeSymbol().returnType()));
        default -> {}
      }
    }

    private void replace(CodeBuilder code, TypeKind kind) {
      replaced.incrementAndGet();
      if (kind.slotSize() == 2) {
        code.pop2();
      } else {
        code.pop();
      }
      switch (instead) {
        case "true" -> code.iconst_1();
        case "false" -> code.iconst_0();
        case String number when number.matches("-?\\d+") ->
            code.loadConstant(Long.parseLong(number));
        default -> follow(code, (startsAtVariable() ? instead : "this." + instead).split("\\."));
      }
    }

    private boolean startsAtVariable() {
      return inScope.containsKey(instead.split("\\.", -1)[0]);
    }

    private void follow(CodeBuilder code, String[] path) {
      LocalVariable first = inScope.get(path[0]);
      ClassDesc type = first.typeSymbol();
      code.loadLocal(TypeKind.from(type), first.slot());
      try {
        for (int step = 1; step < path.length; step++) {
          type = read(code, type, path[step]);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("there is no such path: " + WrongValue.this, e);
      }
    }
  }

  /** Reads a member of the object on the stack, and returns the type of its value. */
  private static ClassDesc read(CodeBuilder code, ClassDesc owner, String member)
      throws ReflectiveOperationException {
    String descriptor = owner.descriptorString();
    Class<?> type =
        Class.forName(
            descriptor.substring(1, descriptor.length() - 1).replace('/', '.'),
            /* initialize= */ false,
            WrongValue.class.getClassLoader());
    Optional<Method> method =
        Stream.of(type.getDeclaredMethods())
            .filter(it -> it.getName().equals(member) && it.getParameterCount() == 0)
            .findFirst();
    if (method.isEmpty()) {
      Field field = type.getDeclaredField(member);
      ClassDesc value = field.getType().describeConstable().orElseThrow();
      code.getfield(owner, member, value);
      return value;
    }
    ClassDesc result = method.get().getReturnType().describeConstable().orElseThrow();
    Opcode invoke = type.isInterface() ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL;
    code.invoke(invoke, owner, member, MethodTypeDesc.of(result), type.isInterface());
    return result;
  }
}
