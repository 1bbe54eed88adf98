package io.troupe.sharding.internal.entity.views.code;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

  /** Returns the call that a serializable lambda or method reference makes. */
  static Optional<Call> ofLambda(Object lambda) {
    return serializedForm(lambda)
        .map(form ->
            new Call(
                form.getImplClass(),
                form.getImplMethodName() + form.getImplMethodSignature(),
                isVirtual(form.getImplMethodKind())));
  }

  private static boolean isVirtual(int kindOfHandle) {
    return kindOfHandle == MethodHandleInfo.REF_invokeVirtual
        || kindOfHandle == MethodHandleInfo.REF_invokeInterface;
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
    try (Interceptor out = new Interceptor()) {
      out.writeObject(lambda);
      return Optional.ofNullable(out.form);
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
