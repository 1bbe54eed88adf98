package io.troupe.simulator.actors;

import java.util.concurrent.atomic.AtomicInteger;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A planted bug: in methods of one class, one call is left out. What it should have returned is
 * false, 0 or null, or what is given instead.
 *
 * @param inClass simple binary name, e.g. {@code LogActor$Persistent}
 * @param inMethod its name; lambdas in it are meant as well
 * @param call the name of the method that is not called
 * @param instead "true", or a method without parameters of the same object, or {@code @} and a
 *     method of {@link WrongCalls}, or nothing
 */
record OmittedCall(String inClass, String inMethod, String call, String instead)
    implements MutantLoader.Bug {
  /** Reads {@code CLASS:METHOD:CALL} or {@code CLASS:METHOD:CALL:INSTEAD}. */
  static OmittedCall parse(String text) {
    String[] parts = (text + ":").split(":", -1);
    return new OmittedCall(parts[0], parts[1], parts[2], parts[3]);
  }

  @Override
  public byte[] plant(byte[] original) {
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    AtomicInteger omitted = new AtomicInteger();
    reader.accept(new Omitting(writer, omitted), 0);
    if (omitted.get() == 0) {
      throw new IllegalStateException("there is no such call: " + this);
    }
    return writer.toByteArray();
  }

  private final class Omitting extends ClassVisitor {
    private final AtomicInteger omitted;

    private Omitting(ClassVisitor next, AtomicInteger omitted) {
      super(Opcodes.ASM9, next);
      this.omitted = omitted;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
      if (!MutantLoader.isPartOf(inMethod, name)) {
        return next;
      }
      return new MethodVisitor(Opcodes.ASM9, next) {
        @Override
        public void visitMethodInsn(
            int opcode, String owner, String called, String calledType, boolean isInterface) {
          if (!called.equals(call)) {
            super.visitMethodInsn(opcode, owner, called, calledType, isInterface);
            return;
          }
          omitted.incrementAndGet();
          if (instead.startsWith("@")) {
            String withObject = "(L" + owner + ";" + calledType.substring(1);
            super.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(WrongCalls.class),
                instead.substring(1),
                withObject,
                false);
            return;
          }
          Type[] arguments = Type.getArgumentTypes(calledType);
          for (int i = arguments.length - 1; i >= 0; i--) {
            super.visitInsn(arguments[i].getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
          }
          Type result = Type.getReturnType(calledType);
          if (!instead.isEmpty() && !instead.equals("true")) {
            super.visitMethodInsn(
                opcode, owner, instead, Type.getMethodDescriptor(result), isInterface);
            return;
          }
          if (opcode != Opcodes.INVOKESTATIC) {
            super.visitInsn(Opcodes.POP);
          }
          if (instead.isEmpty()) {
            pushNothing(result.getSort());
          } else {
            super.visitInsn(Opcodes.ICONST_1);
          }
        }

        private void pushNothing(int sort) {
          switch (sort) {
            case Type.VOID -> {}
            case Type.LONG -> super.visitInsn(Opcodes.LCONST_0);
            case Type.BOOLEAN, Type.INT -> super.visitInsn(Opcodes.ICONST_0);
            default -> super.visitInsn(Opcodes.ACONST_NULL);
          }
        }
      };
    }
  }
}
