package io.troupe.sharding.jvm;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * An agent that does to Troupe's classes what {@code --illegal-final-field-mutation=deny} does from
 * Java 26 on: {@link Field#set} of a final field throws.
 */
public final class StrictFinalFields implements ClassFileTransformer {
  /** Begins the line that is printed for each attempt. */
  static final String ATTEMPT = "denied a write of the final field ";

  private static final String FIELD = "java/lang/reflect/Field";

  private StrictFinalFields() {}

  /** Writes the agent's jar, and returns the JVM's option for it. */
  static String option(Path directory) throws IOException {
    Path jar = directory.resolve("strict-final-fields.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", StrictFinalFields.class.getName());
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return "-javaagent:" + jar;
  }

  public static void premain(String arguments, Instrumentation jvm) {
    jvm.addTransformer(new StrictFinalFields());
  }

  public static void set(Field field, Object owner, Object value) throws IllegalAccessException {
    if (Modifier.isFinal(field.getModifiers())) {
      System.out.println(ATTEMPT + field.getName());
      throw new IllegalAccessException("cannot set final field " + field);
    }
    field.set(owner, value);
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> earlier, ProtectionDomain domain, byte[] bytes) {
    if (name == null
        || !name.startsWith("io/troupe/")
        || !new String(bytes, ISO_8859_1).contains(FIELD)) {
      return null;
    }
    return ClassFile.of()
        .transformClass(
            ClassFile.of().parse(bytes),
            ClassTransform.transformingMethodBodies(StrictFinalFields::redirect));
  }

  private static void redirect(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && call.owner().name().equalsString(FIELD)
        && call.name().equalsString("set")) {
      code.invokestatic(
          ClassDesc.of(StrictFinalFields.class.getName()),
          "set",
          MethodTypeDesc.of(CD_void, ClassDesc.ofInternalName(FIELD), CD_Object, CD_Object));
    } else {
      code.with(element);
    }
  }
}
