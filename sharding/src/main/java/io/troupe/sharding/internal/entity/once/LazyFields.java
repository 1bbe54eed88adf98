package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.once.Bytecode.Instruction;
import io.troupe.sharding.internal.entity.once.ClassDefinition.Method;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out from a class's code which of its fields an object fills when it is read. A name cannot
 * tell that, and neither can {@code final}: a field that is not final may be a cache or an amount.
 */
final class LazyFields {
  /** The fields that Scala and Kotlin make for lazy values. */
  private static final Pattern OF_COMPILER = Pattern.compile(".*(bitmap[$]|[$]lzy|[$]delegate).*");

  /** The ways in which a field gets its value. */
  enum Kind {
    GIVEN,
    /** A getter computes it from the other fields. */
    COMPUTED,
    /** It is given, or a getter puts an empty collection in place of null. */
    GIVEN_OR_EMPTY
  }

  /** The instruction of a method that sets a field. */
  private record Store(Method method, int index) {
    /** Returns whether the store is {@code this.field = CONSTANT}. */
    boolean isOfConstant() {
      return before(2).opcode() == Bytecode.ALOAD_0 && before(1).pushesConstant();
    }

    /** Returns whether the store is like {@code this.field = new ArrayList<>()}. */
    boolean isOfEmptyCollection() {
      return before(4).opcode() == Bytecode.ALOAD_0
          && before(3).opcode() == Bytecode.NEW
          && before(1).opcode() == Bytecode.INVOKESPECIAL
          && before(1).operand().startsWith("java/util/");
    }

    private Instruction before(int steps) {
      return code().get(Math.max(0, index - steps));
    }

    private List<Instruction> code() {
      return method.code().instructions();
    }

    /** A getter has no parameters. It returns something other than its object, or is private. */
    boolean isInGetter() {
      boolean returnsThis =
          IntStream.range(1, code().size())
              .anyMatch(
                  i ->
                      code().get(i).opcode() == Bytecode.ARETURN
                          && code().get(i - 1).opcode() == Bytecode.ALOAD_0);
      return method.descriptor().startsWith("()")
          && !method.name().equals("<init>")
          && !Modifier.isStatic(method.modifiers())
          && (Modifier.isPrivate(method.modifiers())
              || !(method.descriptor().endsWith(")V") || returnsThis));
    }

    boolean leavesCollectionEmpty() {
      return isOfEmptyCollection() && code().stream().filter(Instruction::isCall).count() == 1;
    }
  }

  private static final ClassValue<List<Method>> METHODS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return ClassDefinition.of(type).map(ClassDefinition::methods).orElse(List.of()).stream()
              .filter(
                  it ->
                      it.code().instructions().stream()
                          .anyMatch(each -> each.opcode() == Bytecode.PUTFIELD))
              .toList();
        }
      };

  private LazyFields() {}

  /** A field is computed if a getter sets it, and all other code only resets it. */
  static Kind kindOf(Field field) {
    int modifiers = field.getModifiers();
    if (Modifier.isVolatile(modifiers) || OF_COMPILER.matcher(field.getName()).matches()) {
      return Kind.COMPUTED;
    } else if (Modifier.isFinal(modifiers)) {
      return Kind.GIVEN;
    } else if (field.getName().toLowerCase(Locale.ROOT).contains("memoized")) {
      return Kind.COMPUTED; // protobuf's messages set these fields of their superclass
    }
    Class<?> owner = field.getDeclaringClass();
    List<Store> inGetters = storesIn(owner, field).filter(Store::isInGetter).toList();
    if (inGetters.isEmpty()) {
      return Kind.GIVEN;
    } else if (inGetters.stream().allMatch(Store::leavesCollectionEmpty)) {
      return Kind.GIVEN_OR_EMPTY;
    }
    boolean isGiven =
        Modifier.isPublic(modifiers)
            || Stream.of(owner.getNestMembers())
                .flatMap(
                    type -> storesIn(type, field).filter(it -> type != owner || !it.isInGetter()))
                .anyMatch(it -> !it.isOfConstant() && !it.isOfEmptyCollection());
    return isGiven ? Kind.GIVEN : Kind.COMPUTED;
  }

  private static Stream<Store> storesIn(Class<?> type, Field field) {
    Instruction store =
        new Instruction(
            Bytecode.PUTFIELD,
            String.join(
                " ",
                field.getDeclaringClass().getName().replace('.', '/'),
                field.getName(),
                field.getType().descriptorString()),
            List.of());
    return METHODS.get(type).stream()
        .flatMap(
            method ->
                IntStream.range(0, method.code().instructions().size())
                    .filter(i -> method.code().instructions().get(i).equals(store))
                    .mapToObj(i -> new Store(method, i)));
  }
}
