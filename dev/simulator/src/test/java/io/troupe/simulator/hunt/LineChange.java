package io.troupe.simulator.hunt;

import io.troupe.simulator.actors.MutantLoader;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A mechanical change of one instruction: a negated condition, a bound that is off by one, or a
 * dropped call. The changed code sets the system property {@link #REACHED} when it runs.
 *
 * @param place among the possible changes of the class
 */
record LineChange(String inClass, int place) implements MutantLoader.Bug {
  static final String REACHED = "troupe.change.reached";

  /** Returns a text for each possible change of a class, by its place. */
  static List<String> allIn(byte[] code) {
    return visit(code, null, -1);
  }

  @Override
  public byte[] plant(byte[] original) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    visit(original, writer, place);
    return writer.toByteArray();
  }

  private static List<String> visit(byte[] code, ClassVisitor next, int chosen) {
    List<String> places = new ArrayList<>();
    ClassVisitor visitor =
        new ClassVisitor(Opcodes.ASM9, next) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor same = super.visitMethod(access, name, type, signature, thrown);
            return name.equals("$deserializeLambda$") ? same : new Changing(same, places, chosen);
          }
        };
    new ClassReader(code).accept(visitor, 0);
    return places;
  }

  private static final class Changing extends MethodVisitor {
    private final List<String> places;
    private final int chosen;
    private int line;

    private Changing(MethodVisitor next, List<String> places, int chosen) {
      super(Opcodes.ASM9, next);
      this.places = places;
      this.chosen = chosen;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      line = number;
      super.visitLineNumber(number, start);
    }

    /** The opcodes come in two rows of ==, !=, <, >=, >, <=. */
    @Override
    public void visitJumpInsn(int opcode, Label target) {
      boolean compares = opcode >= Opcodes.IFEQ && opcode <= Opcodes.IF_ACMPNE;
      int inRow = (opcode - Opcodes.IFEQ) % 6;
      int changed = opcode;
      if ((compares || opcode >= Opcodes.IFNULL) && isChosen("negates a condition")) {
        changed = compares ? opcode - inRow + (inRow ^ 1) : opcode ^ 1;
      }
      if (compares && inRow >= 2 && isChosen("moves a bound by one")) {
        changed = opcode - inRow + (7 - inRow);
      }
      super.visitJumpInsn(changed, target);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String type, boolean isInterface) {
      if (!type.endsWith(")V")
          || name.equals("<init>")
          || owner.startsWith("org/slf4j")
          || !isChosen("drops the call of " + name)) {
        super.visitMethodInsn(opcode, owner, name, type, isInterface);
        return;
      }
      Type[] arguments = Type.getArgumentTypes(type);
      for (int i = arguments.length - 1; i >= (opcode == Opcodes.INVOKESTATIC ? 0 : -1); i--) {
        super.visitInsn(i >= 0 && arguments[i].getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
      }
    }

    private boolean isChosen(String change) {
      places.add("line " + line + " " + change);
      if (places.size() != chosen + 1) {
        return false;
      }
      super.visitLdcInsn(REACHED);
      super.visitLdcInsn("true");
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          "java/lang/System",
          "setProperty",
          "(Ljava/lang/String;Ljava/lang/String;)Ljava/lang/String;",
          false);
      super.visitInsn(Opcodes.POP);
      return true;
    }
  }
}
