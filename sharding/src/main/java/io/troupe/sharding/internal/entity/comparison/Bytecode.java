package io.troupe.sharding.internal.entity.comparison;

import static io.troupe.sharding.internal.entity.comparison.ClassDefinition.textOf;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction.ArgumentConstantInstruction;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction.JsrInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction.RetInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The code of a method, in a form that does not depend on the places of constants in their pool.
 * Jumps and handlers name instructions by their numbers. Stored digests rest on each character of
 * {@link #canonical}, so that text never changes.
 */
public record Bytecode(List<Instruction> instructions, List<String> handlers) {
  static final Bytecode NONE = new Bytecode(List.of(), List.of());

  /** The opcode that stands before an instruction with wider operands. */
  private static final int WIDE = 196;

  /** An instruction, with its constant or its numbers as a text. */
  public record Instruction(Opcode opcode, String operand, List<Integer> targets) {
    boolean pushesConstant() {
      return opcode.kind() == Opcode.Kind.CONSTANT || opcode == Opcode.GETSTATIC;
    }

    /** Returns whether it pushes null, false, 0, -1 or an empty text. */
    boolean pushesUnset() {
      return switch (opcode) {
        case ACONST_NULL, ICONST_M1, ICONST_0, LCONST_0, FCONST_0, DCONST_0 -> true;
        default -> operand.equals("5#-1") || operand.equals("\"");
      };
    }

    boolean needsNoVariable() {
      return switch (opcode) {
        case NEW, DUP, CHECKCAST -> true;
        default -> pushesConstant() || isCall();
      };
    }

    boolean loadsVariable() {
      return opcode.kind() == Opcode.Kind.LOAD && !opcode.isWide();
    }

    boolean reads(String field) {
      return opcode == Opcode.GETFIELD && operand.equals(field);
    }

    boolean isCall() {
      return opcode.kind() == Opcode.Kind.INVOKE || opcode == Opcode.INVOKEDYNAMIC;
    }

    private String canonical() {
      String name =
          opcode.isWide() ? WIDE + " " + (opcode.bytecode() & 0xff) : "" + opcode.bytecode();
      return name + " " + operand + targets;
    }
  }

  public static Bytecode of(CodeAttribute code) {
    List<Instruction> read = new ArrayList<>();
    Map<Integer, Integer> numbers = new HashMap<>();
    int offset = 0;
    for (CodeElement element : code) {
      if (element instanceof java.lang.classfile.Instruction next) {
        numbers.put(offset, read.size());
        Opcode opcode = next.opcode() == Opcode.LDC_W ? Opcode.LDC : next.opcode();
        read.add(new Instruction(opcode, operandOf(next), targetsOf(next, offset, code).toList()));
        offset += next.sizeInBytes();
      }
    }
    UnaryOperator<Integer> numberAt = place -> numbers.getOrDefault(place, read.size());
    Function<Label, Integer> numberOf = numberAt.compose(code::labelToBci);
    return new Bytecode(
        read.stream()
            .map(it ->
                new Instruction(
                    it.opcode(), it.operand(), it.targets().stream().map(numberAt).toList()))
            .toList(),
        code.exceptionHandlers().stream()
            .map(it ->
                "%s %s %s %s"
                    .formatted(
                        numberOf.apply(it.tryStart()),
                        numberOf.apply(it.tryEnd()),
                        numberOf.apply(it.handler()),
                        it.catchType().map(ClassDefinition::textOf).orElse("")))
            .toList());
  }

  /** The numbers after an opcode or a constant count as one signed number, as the file has them. */
  private static String operandOf(java.lang.classfile.Instruction instruction) {
    return switch (instruction) {
      case LoadConstantInstruction it -> textOf(it.constantEntry());
      case ArgumentConstantInstruction it -> it.constantValue().toString();
      case FieldInstruction it -> textOf(it.field());
      case InvokeInstruction it when it.opcode() == Opcode.INVOKEINTERFACE ->
          textOf(it.method()) + " " + (short) (it.count() << 8);
      case InvokeInstruction it -> textOf(it.method());
      case InvokeDynamicInstruction it -> textOf(it.invokedynamic()) + " 0";
      case NewObjectInstruction it -> textOf(it.className());
      case NewReferenceArrayInstruction it -> textOf(it.componentType());
      case NewPrimitiveArrayInstruction it -> "" + it.typeKind().newarrayCode();
      case NewMultiArrayInstruction it -> textOf(it.arrayType()) + " " + (byte) it.dimensions();
      case TypeCheckInstruction it -> textOf(it.type());
      case LoadInstruction it -> variableOf(it.opcode(), it.slot());
      case StoreInstruction it -> variableOf(it.opcode(), it.slot());
      case RetInstruction it -> variableOf(it.opcode(), it.slot());
      case IncrementInstruction it when it.opcode().isWide() ->
          "" + ((it.slot() << 16) | (it.constant() & 0xffff));
      case IncrementInstruction it -> "" + (short) ((it.slot() << 8) | (it.constant() & 0xff));
      case TableSwitchInstruction it ->
          IntStream.rangeClosed(it.lowValue(), it.highValue()).boxed().toList().toString();
      case LookupSwitchInstruction it ->
          it.cases().stream().map(SwitchCase::caseValue).toList().toString();
      default -> "";
    };
  }

  private static String variableOf(Opcode opcode, int slot) {
    if (opcode.sizeIfFixed() == 1) { // the opcode names the variable
      return "";
    }
    return Integer.toString(opcode.isWide() ? (short) slot : (byte) slot);
  }

  /** Returns the offsets to which an instruction may jump. */
  private static Stream<Integer> targetsOf(
      java.lang.classfile.Instruction instruction, int offset, CodeAttribute code) {
    return switch (instruction) {
      case BranchInstruction it -> Stream.of(code.labelToBci(it.target()));
      case JsrInstruction it -> Stream.of(code.labelToBci(it.target()));
      case LookupSwitchInstruction it ->
          Stream.concat(Stream.of(it.defaultTarget()), it.cases().stream().map(SwitchCase::target))
              .map(code::labelToBci);
      case TableSwitchInstruction it -> {
        // cases() leaves out the gaps of a table, and in Java 25 fails at Integer.MAX_VALUE.
        int count = it.highValue() - it.lowValue() + 1;
        int bytes = count * Integer.BYTES;
        IntBuffer jumps =
            ByteBuffer.wrap(code.codeArray(), offset + it.sizeInBytes() - bytes, bytes)
                .asIntBuffer();
        yield Stream.concat(
            Stream.of(code.labelToBci(it.defaultTarget())),
            IntStream.range(0, count).mapToObj(at -> offset + jumps.get(at)));
      }
      default -> Stream.empty();
    };
  }

  String canonical() {
    return instructions.stream().map(Instruction::canonical).collect(Collectors.joining())
        + handlers;
  }
}
