package io.troupe.sharding.internal.entity.views.code;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The code and the captured values of a lambda or a method reference, whose class has no file. A
 * serializable lambda names its method. Any other has all the methods that its enclosing class
 * makes into lambdas with the same interface and the same types of captured values.
 */
record Lambda(List<Call> targets, List<@Nullable Object> captured) {
  private static final String INFIX = "$$Lambda";

  /**
   * A call of a method.
   *
   * @param signature its name and its descriptor
   * @param isVirtual whether a subtype of the owner may have the method that runs
   */
  record Call(String owner, String signature, boolean isVirtual) {
    static Call of(MemberRefEntry method, boolean isVirtual) {
      return new Call(
          method.owner().asInternalName(),
          method.name().stringValue() + method.type().stringValue(),
          isVirtual);
    }

    static Call of(MethodHandleEntry handle) {
      return of(handle.reference(), isVirtual(handle.kind()));
    }

    private static boolean isVirtual(int kindOfHandle) {
      return kindOfHandle == MethodHandleInfo.REF_invokeVirtual
          || kindOfHandle == MethodHandleInfo.REF_invokeInterface;
    }
  }

  static boolean isClassOfLambda(Class<?> type) {
    return type.isHidden() && type.getName().contains(INFIX);
  }

  /** Returns the name of a class; for a lambda, that of the class in which it stands. */
  static String homeOf(Class<?> type) {
    String name = ClassFiles.nameOf(type);
    return isClassOfLambda(type) ? name.substring(0, name.lastIndexOf(INFIX)) : name;
  }

  static Lambda of(Object lambda, ClassFiles files) {
    return serializedForm(lambda).map(Lambda::of).orElseGet(() -> ofAllAlike(lambda, files));
  }

  private static Lambda of(SerializedLambda form) {
    return new Lambda(
        List.of(
            new Call(
                form.getImplClass(),
                form.getImplMethodName() + form.getImplMethodSignature(),
                Call.isVirtual(form.getImplMethodKind()))),
        IntStream.range(0, form.getCapturedArgCount())
            .<@Nullable Object>mapToObj(form::getCapturedArg)
            .toList());
  }

  /** A stream gets the form also from a module that is not open. It writes nothing. */
  private static Optional<SerializedLambda> serializedForm(Object lambda) {
    class Interceptor extends ObjectOutputStream {
      private @Nullable SerializedLambda form;

      Interceptor() throws IOException {
        super(OutputStream.nullOutputStream());
        enableReplaceObject(true);
      }

      @Override
      protected @Nullable Object replaceObject(Object object) {
        form = object instanceof SerializedLambda it ? it : null;
        return null;
      }
    }
    if (!(lambda instanceof Serializable)) {
      return Optional.empty();
    }
    try (Interceptor out = new Interceptor()) {
      out.writeObject(lambda);
      return Optional.ofNullable(out.form);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Lambda ofAllAlike(Object lambda, ClassFiles files) {
    Class<?> type = lambda.getClass();
    List<Field> fields =
        Arrays.stream(type.getDeclaredFields())
            .sorted(Comparator.comparing(Field::getName))
            .toList();
    List<String> captured =
        fields.stream().map(it -> it.getType().descriptorString()).sorted().toList();
    List<Call> targets =
        files.find(homeOf(type)).stream()
            .flatMap(Lambda::sitesIn)
            .filter(site -> fits(site, type.getInterfaces()[0], captured))
            .flatMap(site -> site.invokedynamic().bootstrap().arguments().stream())
            .flatMap(it -> it instanceof MethodHandleEntry handle ? Stream.of(handle) : Stream.of())
            .map(Call::of)
            .toList();
    if (targets.isEmpty()) {
      throw new UnreadableCodeException(
          "the code of a lambda is not in the class file of " + homeOf(type).replace('/', '.'));
    }
    return new Lambda(
        targets, fields.stream().<@Nullable Object>map(it -> read(it, lambda)).toList());
  }

  private static Stream<InvokeDynamicInstruction> sitesIn(ClassModel type) {
    return type.methods().stream()
        .filter(method -> !method.methodName().equalsString("$deserializeLambda$"))
        .flatMap(method -> method.code().stream())
        .flatMap(code -> code.elementStream())
        .flatMap(it -> it instanceof InvokeDynamicInstruction site ? Stream.of(site) : Stream.of());
  }

  private static boolean fits(InvokeDynamicInstruction site, Class<?> made, List<String> captured) {
    return site.typeSymbol().returnType().descriptorString().equals(made.descriptorString())
        && site.typeSymbol().parameterList().stream()
            .map(it -> it.descriptorString())
            .sorted()
            .toList()
            .equals(captured);
  }

  /** Returns the value of a field of an object that a function holds. */
  static @Nullable Object read(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException | RuntimeException e) {
      throw new UnreadableCodeException("the function holds a value that cannot be read", e);
    }
  }
}
