package io.troupe.sharding.internal.entity.comparison;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The code of a method (JVM specification, chapter 6), in a form that does not depend on the places
 * of constants in their pool. Jumps and handlers name instructions by their numbers.
 */
record Bytecode(List<Instruction> instructions, List<String> handlers) {
  static final Bytecode NONE = new Bytecode(List.of(), List.of());

  static final int ALOAD_0 = 42;
  static final int DUP = 89;
  static final int GETSTATIC = 178;
  static final int GETFIELD = 180;
  static final int PUTFIELD = 181;
  static final int INVOKESTATIC = 184;
  static final int NEW = 187;
  static final int IFNONNULL = 199;
  private static final int CHECKCAST = 192;
  private static final int LDC = 18;
  private static final int IINC = 132;

  /** An instruction, with its constant or its numbers as a text. */
  record Instruction(int opcode, String operand, List<Integer> targets) {
    boolean pushesConstant() {
      return (opcode >= 1 && opcode <= 20) || opcode == GETSTATIC;
    }

    /** Returns whether it pushes null, false, 0, -1 or an empty text. */
    boolean pushesUnset() {
      return switch (opcode) {
        case 1, 2, 3, 9, 11, 14 -> true;
        default -> operand.equals("5#-1") || operand.equals("\"");
      };
    }

    boolean needsNoVariable() {
      return pushesConstant() || isCall() || opcode == NEW || opcode == DUP || opcode == CHECKCAST;
    }

    boolean loadsVariable() {
      return opcode >= 21 && opcode <= 45;
    }

    boolean reads(String field) {
      return opcode == GETFIELD && operand.equals(field);
    }

    boolean isCall() {
      return opcode >= 182 && opcode <= 186;
    }
  }

  /** Reads a {@code Code} attribute. */
  static Bytecode read(ByteBuffer attribute, IntFunction<String> constants) {
    attribute.getInt(); // the sizes of the stack and of the variables
    int bytes = attribute.getInt();
    ByteBuffer code = attribute.slice(attribute.position(), bytes);
    attribute.position(attribute.position() + bytes);
    Map<Integer, Integer> numbers = new HashMap<>();
    List<Instruction> read = new ArrayList<>();
    while (code.hasRemaining()) {
      numbers.put(code.position(), read.size());
      read.add(readInstruction(code, constants));
    }
    IntFunction<Integer> numberAt = offset -> numbers.getOrDefault(offset, read.size());
    List<String> handlers = new ArrayList<>();
    for (int count = attribute.getChar(); count > 0; count--) {
      handlers.add(
          "%s %s %s %s"
              .formatted(
                  numberAt.apply(attribute.getChar()),
                  numberAt.apply(attribute.getChar()),
                  numberAt.apply(attribute.getChar()),
                  constants.apply(attribute.getChar())));
    }
    return new Bytecode(
        read.stream()
            .map(it ->
                new Instruction(
                    it.opcode(), it.operand(), it.targets().stream().map(numberAt::apply).toList()))
            .toList(),
        handlers);
  }

  /** The targets of the result are offsets. */
  private static Instruction readInstruction(ByteBuffer code, IntFunction<String> constants) {
    int at = code.position();
    int opcode = Byte.toUnsignedInt(code.get());
    return switch (opcode) {
      case LDC -> plain(LDC, constants.apply(Byte.toUnsignedInt(code.get())));
      case 19 -> plain(LDC, constants.apply(code.getChar())); // the same, for a later constant
      case 20, 178, 179, 180, 181, 182, 183, 184, 187, 189, 192, 193 ->
          plain(opcode, constants.apply(code.getChar()));
      case 185, 186 -> plain(opcode, constants.apply(code.getChar()) + " " + code.getShort());
      case 197 -> plain(opcode, constants.apply(code.getChar()) + " " + code.get());
      case 16, 21, 22, 23, 24, 25, 54, 55, 56, 57, 58, 169, 188 -> plain(opcode, "" + code.get());
      case 17, IINC -> plain(opcode, "" + code.getShort());
      case 196 -> { // wide
        int widened = Byte.toUnsignedInt(code.get());
        yield plain(opcode, widened + " " + (widened == IINC ? code.getInt() : code.getShort()));
      }
      case 170, 171 -> readSwitch(opcode, at, code);
      case 200, 201 -> new Instruction(opcode, "", List.of(at + code.getInt()));
      default ->
          (opcode >= 153 && opcode <= 168) || opcode == 198 || opcode == 199
              ? new Instruction(opcode, "", List.of(at + code.getShort()))
              : plain(opcode, "");
    };
  }

  private static Instruction plain(int opcode, String operand) {
    return new Instruction(opcode, operand, List.of());
  }

  private static Instruction readSwitch(int opcode, int at, ByteBuffer code) {
    code.position((code.position() + 3) & ~3);
    List<Integer> targets = new ArrayList<>(List.of(at + code.getInt()));
    List<Integer> cases = new ArrayList<>();
    boolean isTable = opcode == 170;
    int lowest = isTable ? code.getInt() : 0;
    int count = isTable ? code.getInt() - lowest + 1 : code.getInt();
    for (int i = 0; i < count; i++) {
      cases.add(isTable ? lowest + i : code.getInt());
      targets.add(at + code.getInt());
    }
    return new Instruction(opcode, cases.toString(), targets);
  }

  String canonical() {
    return instructions.stream()
            .map(it -> it.opcode() + " " + it.operand() + it.targets())
            .collect(Collectors.joining())
        + handlers;
  }
}
