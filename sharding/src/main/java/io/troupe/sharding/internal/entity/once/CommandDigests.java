package io.troupe.sharding.internal.entity.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.proto.rows.CommandDigest;
import io.troupe.sharding.internal.proto.rows.FieldsDigest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * Tells a repeat from another command with the same key. Different values prove another command
 * only if the classes of the first command are unchanged: any change of a class, also of a
 * constructor alone, may give a true repeat other values. The node that asks decides, as it has the
 * release that has made the later command.
 */
public final class CommandDigests {
  /**
   * A hash of the class files that define a class; of the names of its fields if it has no file.
   */
  private static final ClassValue<Long> CODE =
      new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> type) {
          Class<?> parent = type.getSuperclass();
          long code = Fingerprints.ofBytes(definitionOf(type));
          if (type.isAnonymousClass()) { // the cases of an enum of Scala 3 are defined around it
            code += get(type.getEnclosingClass());
          }
          return parent == null || CommandFields.isOfLibrary(parent) ? code : code + get(parent);
        }
      };

  private CommandDigests() {}

  public static CommandDigest ofFingerprint(byte[] fingerprint) {
    return CommandDigest.newBuilder().setGiven(Fingerprints.ofBytes(fingerprint)).build();
  }

  /**
   * If the names do not all fit, the command is compared only with commands of the same classes.
   */
  static CommandDigest ofFields(Fingerprints.Hashes command) {
    FieldsDigest.Builder fields = FieldsDigest.newBuilder().setValues(command.stable());
    int chars = 0;
    for (Class<?> type : command.classes()) {
      fields.setCode(fields.getCode() + CODE.get(type));
      chars += type.getName().length();
      if (chars <= RowLimits.MAX_CLASS_NAME_CHARS) {
        fields.addClasses(type.getName());
      }
    }
    return CommandDigest.newBuilder().setFields(fields).build();
  }

  /** Returns whether a later command is certain to be no repeat of the first. May load classes. */
  static boolean differ(CommandDigest first, CommandDigest later, ClassLoader release) {
    if (first.hasGiven() && later.hasGiven()) {
      return first.getGiven() != later.getGiven();
    }
    return first.hasFields()
        && later.hasFields()
        && first.getFields().getValues() != later.getFields().getValues()
        && (first.getFields().getCode() == later.getFields().getCode()
            || isUnchanged(first.getFields(), release));
  }

  private static boolean isUnchanged(FieldsDigest first, ClassLoader release) {
    try {
      long code = 0;
      for (String name : first.getClassesList()) {
        code += CODE.get(Class.forName(name, false, release));
      }
      return code == first.getCode();
    } catch (ClassNotFoundException | LinkageError removed) {
      return false;
    }
  }

  private static byte[] definitionOf(Class<?> type) {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file != null
          ? file.readAllBytes()
          : (type + Arrays.toString(type.getDeclaredFields())).getBytes(UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("the class file of " + type.getName() + " cannot be read", e);
    }
  }
}
