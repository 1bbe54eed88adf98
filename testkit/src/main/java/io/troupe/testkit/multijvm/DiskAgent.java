package io.troupe.testkit.multijvm;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.Locale;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A Java agent that stands between some classes of a {@link JvmProcess} and the disk. Every {@link
 * FileChannel#force} of theirs looks first whether the test has said, by a file, that the disk is
 * broken. Internal: use {@link JvmSpec#withDiskFaults}.
 */
@InternalApi
public final class DiskAgent {
  /** The ways in which a disk can be broken. */
  enum Fault {
    /** A sync does not return while this lasts. */
    HANG,
    /** Each sync takes a third of a second longer. */
    SLOW,
    /** A sync fails, as on a disk without space. */
    FULL
  }

  private static final String CHANNEL = "java/nio/channels/FileChannel";
  private static final long MOMENT_NANOS = Duration.ofMillis(10).toNanos();
  private static final long SLOW_NANOS = Duration.ofMillis(333).toNanos();

  private static Path control = Path.of("");

  private DiskAgent() {}

  /**
   * Called by the JVM before {@code main}.
   *
   * @param argument the packages whose classes are concerned, {@code =}, and the control file
   */
  public static void premain(String argument, Instrumentation instrumentation) {
    int end = argument.indexOf('=');
    control = Path.of(argument.substring(end + 1));
    instrumentation.addTransformer(new Transformer(argument.substring(0, end).replace('.', '/')));
  }

  /** Syncs {@code channel}, as far as the disk allows. Called in place of the channel's method. */
  public static void force(FileChannel channel, boolean metaData) throws IOException {
    while (is(Fault.HANG)) {
      Waiting.pause(MOMENT_NANOS);
    }
    if (is(Fault.SLOW)) {
      Waiting.pause(SLOW_NANOS);
    }
    if (is(Fault.FULL)) {
      throw new IOException("No space left on device, injected by a test");
    }
    channel.force(metaData);
  }

  private static boolean is(Fault fault) {
    return Files.exists(controlOf(control, fault));
  }

  /** Returns the file that breaks the disk in this way while it exists. */
  static Path controlOf(Path control, Fault fault) {
    return control.resolveSibling(
        control.getFileName() + "." + fault.name().toLowerCase(Locale.ROOT));
  }

  private static final class Transformer implements ClassFileTransformer {
    private final String packages;

    private Transformer(String packages) {
      this.packages = packages;
    }

    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        String className,
        @Nullable Class<?> redefined,
        ProtectionDomain domain,
        byte[] bytes) {
      if (!className.startsWith(packages)) {
        return null;
      }
      ClassReader reader = new ClassReader(bytes);
      ClassWriter writer = new ClassWriter(reader, 0);
      reader.accept(new Rewriting(writer), 0);
      return writer.toByteArray();
    }
  }

  private static final class Rewriting extends ClassVisitor {
    Rewriting(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
      return new MethodVisitor(Opcodes.ASM9, next) {
        @Override
        public void visitMethodInsn(
            int opcode, String owner, String called, String type, boolean isInterface) {
          if (owner.equals(CHANNEL) && called.equals("force")) {
            String agent = DiskAgent.class.getName().replace('.', '/');
            String withChannel = type.replace("(", "(L" + CHANNEL + ";");
            super.visitMethodInsn(Opcodes.INVOKESTATIC, agent, called, withChannel, false);
          } else {
            super.visitMethodInsn(opcode, owner, called, type, isInterface);
          }
        }
      };
    }
  }
}
