package io.troupe.simulator.actors;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A planted bug: in methods of one class, a call or a field gives another value. A number is a
 * {@code long}, or a {@link java.time.Duration}, which counts in milliseconds.
 *
 * @param inMethod its name; lambdas in it are meant as well
 * @param source the name of the method that is called, or of the field that is read
 * @param operator one of {@code + - * /}, or {@code !}, which negates a {@code boolean}
 */
record ChangedValue(String inClass, String inMethod, String source, char operator, long operand)
    implements MutantLoader.Bug {
  private static final Pattern TEXT = Pattern.compile("(.+):(.+):(.+):([-+*/](?=\\d)|!$)(\\d*)");
  private static final String OPERATORS = "+-*/";
  private static final String DURATION = "Ljava/time/Duration;";
  private static final String[] OF_DURATION = {
    "plusMillis", "minusMillis", "multipliedBy", "dividedBy"
  };
  private static final int[] OF_LONG = {Opcodes.LADD, Opcodes.LSUB, Opcodes.LMUL, Opcodes.LDIV};

  static boolean isMeantBy(String text) {
    return TEXT.matcher(text).matches();
  }

  /** Reads {@code CLASS:METHOD:SOURCE:} and an operator with its operand, such as {@code /2}. */
  static ChangedValue parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("this names no changed value: " + text);
    }
    return new ChangedValue(
        parts.group(1),
        parts.group(2),
        parts.group(3),
        parts.group(4).charAt(0),
        Long.parseLong("0" + parts.group(5)));
  }

  @Override
  public byte[] plant(byte[] original) {
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    AtomicInteger changed = new AtomicInteger();
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor same = super.visitMethod(access, name, type, signature, thrown);
            return MutantLoader.isPartOf(inMethod, name) ? new Changing(same, changed) : same;
          }
        },
        0);
    if (changed.get() == 0) {
      throw new IllegalStateException("there is no such value: " + this);
    }
    return writer.toByteArray();
  }

  private final class Changing extends MethodVisitor {
    private final AtomicInteger changed;

    private Changing(MethodVisitor next, AtomicInteger changed) {
      super(Opcodes.ASM9, next);
      this.changed = changed;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String type, boolean isInterface) {
      super.visitMethodInsn(opcode, owner, name, type, isInterface);
      change(name, type.substring(type.indexOf(')') + 1));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String type) {
      super.visitFieldInsn(opcode, owner, name, type);
      if (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) {
        change(name, type);
      }
    }

    private void change(String name, String type) {
      if (name.equals(source) && operator == '!' && type.equals("Z")) {
        changed.incrementAndGet();
        super.visitInsn(Opcodes.ICONST_1);
        super.visitInsn(Opcodes.IXOR);
      } else if (name.equals(source) && (type.equals("J") || type.equals(DURATION))) {
        changeNumber(type);
      }
    }

    private void changeNumber(String type) {
      changed.incrementAndGet();
      int which = OPERATORS.indexOf(operator);
      super.visitLdcInsn(operand);
      if (type.equals("J")) {
        super.visitInsn(OF_LONG[which]);
      } else {
        super.visitMethodInsn(
            Opcodes.INVOKEVIRTUAL,
            "java/time/Duration",
            OF_DURATION[which],
            "(J)" + DURATION,
            false);
      }
    }
  }
}
