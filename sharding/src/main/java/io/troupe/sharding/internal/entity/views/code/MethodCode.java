package io.troupe.sharding.internal.entity.views.code;

import io.troupe.sharding.internal.entity.comparison.Bytecode;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The code of a method, as a text that no debug flag changes. With {@code -g}, javac stores the
 * constants of local variables although it never loads them, and so gives later variables other
 * slots. The text therefore lacks such stores, and names a variable by the stores that reach it.
 */
final class MethodCode {
  /** Stands for the store of an argument. */
  private static final int ARGUMENT = -1;

  private record Handler(int start, int end, int target, String type) {}

  private final List<Instruction> instructions = new ArrayList<>();
  private final List<Bytecode.Instruction> plain;
  private final List<Handler> handlers = new ArrayList<>();

  /** For each instruction that reads a variable, the stores whose value it may get. */
  private final Map<Integer, List<Integer>> sources = new HashMap<>();

  private final BitSet unused = new BitSet();

  MethodCode(CodeAttribute code) {
    this.plain = Bytecode.of(code).instructions();
    Map<Integer, Integer> numbers = new HashMap<>();
    int offset = 0;
    for (Object element : code) {
      if (element instanceof Instruction next) {
        numbers.put(offset, instructions.size());
        instructions.add(next);
        offset += next.sizeInBytes();
      }
    }
    IntUnaryOperator numberAt = place -> numbers.getOrDefault(place, instructions.size());
    for (ExceptionCatch it : code.exceptionHandlers()) {
      handlers.add(
          new Handler(
              numberAt.applyAsInt(code.labelToBci(it.tryStart())),
              numberAt.applyAsInt(code.labelToBci(it.tryEnd())),
              numberAt.applyAsInt(code.labelToBci(it.handler())),
              it.catchType().map(ClassEntry::asInternalName).orElse("")));
    }
    IntStream.range(0, code.maxLocals()).forEach(slot -> follow(ARGUMENT, slot));
    for (int at = 1; at < instructions.size(); at++) {
      if (instructions.get(at) instanceof StoreInstruction store
          && !follow(at, store.slot())
          && instructions.get(at - 1) instanceof ConstantInstruction) {
        unused.set(at - 1, at + 1);
      }
    }
  }

  /** Notes a store at each instruction that may read its value. Returns whether there is any. */
  private boolean follow(int store, int slot) {
    boolean isRead = false;
    BitSet seen = new BitSet();
    Deque<Integer> open = new ArrayDeque<>(List.of(store + 1));
    while (!open.isEmpty()) {
      int at = open.remove();
      if (at == instructions.size() || seen.get(at)) {
        continue;
      }
      seen.set(at);
      handlers.stream()
          .filter(it -> it.start() <= at && at < it.end())
          .forEach(it -> open.add(it.target()));
      Instruction next = instructions.get(at);
      if (slotReadBy(next) == slot) {
        sources.computeIfAbsent(at, _ -> new ArrayList<>()).add(store);
        isRead = true;
      }
      if (!(next instanceof StoreInstruction other && other.slot() == slot)) {
        open.addAll(plain.get(at).targets());
        if (goesOn(next.opcode())) {
          open.add(at + 1);
        }
      }
    }
    return isRead;
  }

  private static int slotReadBy(Instruction instruction) {
    return switch (instruction) {
      case LoadInstruction load -> load.slot();
      case IncrementInstruction increment -> increment.slot();
      default -> -1;
    };
  }

  private static boolean goesOn(Opcode opcode) {
    return switch (opcode.kind()) {
      case RETURN, THROW_EXCEPTION, TABLE_SWITCH, LOOKUP_SWITCH -> false;
      default -> opcode != Opcode.GOTO && opcode != Opcode.GOTO_W;
    };
  }

  /**
   * Returns the text of all instructions.
   *
   * @param operands gives the text of an operand that names other code
   */
  String text(Function<Instruction, Optional<String>> operands) {
    int[] numbers = new int[instructions.size() + 1];
    for (int at = 0; at < instructions.size(); at++) {
      numbers[at + 1] = numbers[at] + (unused.get(at) ? 0 : 1);
    }
    Function<Integer, Integer> number = at -> at == ARGUMENT ? at : numbers[at];
    StringBuilder text = new StringBuilder();
    for (int at = unused.nextClearBit(0);
        at < instructions.size();
        at = unused.nextClearBit(at + 1)) {
      Instruction next = instructions.get(at);
      Bytecode.Instruction same = plain.get(at);
      List<Integer> stores = sources.getOrDefault(at, List.of()).stream().map(number).toList();
      String variable = stores + (stores.contains(ARGUMENT) ? " " + slotReadBy(next) : "");
      text.append(
          switch (next) {
            case LoadInstruction _ -> "load " + variable;
            case IncrementInstruction it -> "add " + it.constant() + variable;
            case StoreInstruction _ -> "store";
            default -> same.opcode() + " " + operands.apply(next).orElse(same.operand());
          });
      text.append(same.targets().stream().map(number).toList()).append('\n');
    }
    for (Handler it : handlers) {
      text.append(
          List.of(
              number.apply(it.start()),
              number.apply(it.end()),
              number.apply(it.target()),
              it.type()));
    }
    return text.toString();
  }
}
