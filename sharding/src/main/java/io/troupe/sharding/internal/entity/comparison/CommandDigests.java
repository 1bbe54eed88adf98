package io.troupe.sharding.internal.entity.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.rows.CommandDigest;
import io.troupe.sharding.internal.proto.rows.FieldsDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a repeat from another command with the same key. Different values prove another command
 * only if the classes of the first command are unchanged: any change of a class's code, also of a
 * constructor alone, may give a true repeat other values. The node that asks decides, as it has the
 * release that has made the later command.
 */
public final class CommandDigests {
  private static final Logger LOG = LoggerFactory.getLogger(CommandDigests.class);

  /** The fields that the log has named, for each class of commands. */
  private static final ClassValue<Set<String>> NAMED =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
          return ConcurrentHashMap.newKeySet();
        }
      };

  /**
   * A way to make a digest. A digest does not name its rule: only that rule can make its code of
   * its classes.
   *
   * @param start of the sum of the classes' hashes, so that rules differ also without any class
   */
  private record Rule(
      BiFunction<Object, FirstValues.OfKey, ValueWalk.Result<Long>> values,
      long start,
      ClassHashes code) {
    FieldsDigest digestOf(Object command, FirstValues.OfKey firstValues) {
      ValueWalk.Result<Long> hash = values.apply(command, firstValues);
      warnOnce(command.getClass(), hash.leftOut());
      FieldsDigest.Builder fields =
          FieldsDigest.newBuilder().setValues(hash.value()).setCode(start);
      int chars = 0;
      for (Class<?> type : hash.classes()) {
        fields.setCode(fields.getCode() + code.get(type));
        chars += type.getName().length();
        if (chars <= RowLimits.MAX_CLASS_NAME_CHARS) {
          fields.addClasses(type.getName());
        }
      }
      return fields.build();
    }

    /**
     * If the names do not all fit, a command is compared only with commands of the same classes.
     */
    boolean differs(FieldsDigest first, FieldsDigest later, ClassLoader release) {
      return first.getValues() != later.getValues()
          && (first.getCode() == later.getCode() || isUnchanged(first, release));
    }

    private boolean isUnchanged(FieldsDigest first, ClassLoader release) {
      try {
        long sum = start;
        for (String name : first.getClassesList()) {
          sum += code.get(Class.forName(name, false, release));
        }
        return sum == first.getCode();
      } catch (ClassNotFoundException | LinkageError removed) {
        return false;
      }
    }
  }

  /** The hash of a class with its superclasses. */
  private static final class ClassHashes extends ClassValue<Long> {
    private final ToLongFunction<Class<?>> own;

    private ClassHashes(ToLongFunction<Class<?>> own) {
      this.own = own;
    }

    @Override
    protected Long computeValue(Class<?> type) {
      Class<?> parent = type.getSuperclass();
      long code = own.applyAsLong(type);
      if (type.isAnonymousClass()) { // the cases of an enum of Scala 3 are defined around it
        code += get(type.getEnclosingClass());
      }
      return parent == null || CommandFields.isOfLibrary(parent) ? code : code + get(parent);
    }
  }

  private static final Rule PRESENT =
      new Rule(CommandValues::of, 5, new ClassHashes(CommandDigests::hashOfDefinition));

  /** Makes no new digests. Stored receipts may have one of this rule. */
  private static final Rule OF_LEVEL_4 =
      new Rule(
          (command, _) -> valuesAtLevel4(command), 0, new ClassHashes(CommandDigests::hashOfFile));

  private CommandDigests() {}

  public static List<String> fieldsLeftOut(Object command) {
    return List.copyOf(CommandValues.of(command, (owner, field, now) -> now).leftOut());
  }

  private static void warnOnce(Class<?> type, Set<String> leftOut) {
    List<String> unnamed = leftOut.stream().filter(NAMED.get(type)::add).toList();
    if (!unnamed.isEmpty()) {
      LOG.warn(
          "commands of {} are compared without {}. A command that has a used key and differs only"
              + " there gets the first reply. If that matters, ask with"
              + " CommandComparison.byFingerprint",
          type,
          unnamed);
    }
  }

  public static CommandDigest ofFingerprint(byte[] fingerprint) {
    return CommandDigest.newBuilder().setGiven(Fingerprints.ofBytes(fingerprint)).build();
  }

  public static CommandDigest ofFields(Object command, FirstValues.OfKey firstValues) {
    return CommandDigest.newBuilder().setFields(PRESENT.digestOf(command, firstValues)).build();
  }

  /**
   * Returns whether a later command is certain to be no repeat of the first. May load classes.
   *
   * @param later the digest of {@code command}
   */
  public static boolean differ(
      CommandDigest first,
      CommandDigest later,
      Object command,
      FirstValues.OfKey firstValues,
      ClassLoader release) {
    if (first.hasGiven() && later.hasGiven()) {
      return first.getGiven() != later.getGiven();
    }
    return first.hasFields()
        && later.hasFields()
        && Stream.of(PRESENT, OF_LEVEL_4)
            .anyMatch(
                it -> it.differs(first.getFields(), it.digestOf(command, firstValues), release));
  }

  private static ValueWalk.Result<Long> valuesAtLevel4(Object command) {
    Fingerprints.Hashes hashes = Fingerprints.of(command);
    return new ValueWalk.Result<>(hashes.stable(), hashes.classes(), Set.of());
  }

  private static long hashOfDefinition(Class<?> type) {
    return ClassDefinition.of(type)
        .map(it -> Fingerprints.hash(it.canonical()))
        .orElseGet(() -> hashOfFile(type));
  }

  /** A class without a file has only the names of its fields. */
  private static long hashOfFile(Class<?> type) {
    return Fingerprints.ofBytes(
        ClassDefinition.fileOf(type)
            .orElseGet(() -> (type + Arrays.toString(type.getDeclaredFields())).getBytes(UTF_8)));
  }
}
