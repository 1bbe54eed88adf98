package io.troupe.sharding.internal.common.json;

import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Method;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.Serialization$;
import org.apache.pekko.serialization.Serializer;

/**
 * Writes JSON with the mapper of one of Pekko's Jackson serializers, also if that stores CBOR. So
 * the application's modules and annotations apply. Troupe does not depend on Jackson, and calls its
 * public API by reflection. Thread-safe.
 */
final class JacksonJson {
  private static final String PEKKO = "org.apache.pekko.serialization.jackson.";
  private static final String CORE = "com.fasterxml.jackson.core.";

  private final ExtendedActorSystem system;
  private final Object mapper;
  private final Object factory;
  private final Method createGenerator;
  private final Method writeValue;

  private JacksonJson(ExtendedActorSystem system, String binding)
      throws ReflectiveOperationException {
    this.system = system;
    ClassLoader loader = system.dynamicAccess().classLoader();
    Class<?> provider = loader.loadClass(PEKKO + "JacksonObjectMapperProvider");
    Class<?> factories = loader.loadClass(CORE + "JsonFactory");
    // The serializer has made its mapper already.
    this.mapper =
        provider
            .getMethod("getOrCreate", String.class, Optional.class)
            .invoke(
                provider.getMethod("get", ActorSystem.class).invoke(null, system),
                binding,
                Optional.empty());
    this.factory =
        factories.getConstructor(loader.loadClass(CORE + "ObjectCodec")).newInstance(mapper);
    this.createGenerator = factories.getMethod("createGenerator", Writer.class);
    this.writeValue =
        loader
            .loadClass(CORE + "ObjectCodec")
            .getMethod("writeValue", createGenerator.getReturnType(), Object.class);
  }

  /** Returns the writer of a serializer; empty unless that is one of Pekko's for Jackson. */
  static Optional<JacksonJson> of(ActorSystem system, Serializer serializer) {
    return system
        .settings()
        .config()
        .getObject("pekko.actor.serialization-identifiers")
        .unwrapped()
        .entrySet()
        .stream()
        .filter(
            it -> String.valueOf(it.getValue()).equals(Integer.toString(serializer.identifier())))
        .flatMap(it -> named(system, it.getKey()).stream())
        .findFirst();
  }

  /** Does the same for a name in {@code pekko.actor.serializers}. */
  static Optional<JacksonJson> named(ActorSystem system, String binding) {
    Object className =
        system.settings().config().getObject("pekko.actor.serializers").unwrapped().get(binding);
    try {
      return String.valueOf(className).startsWith(PEKKO)
          ? Optional.of(new JacksonJson((ExtendedActorSystem) system, binding))
          : Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "the mapper of " + binding + " cannot be used: take a supported version of Pekko", e);
    }
  }

  /** Returns whether a failure says that Jackson can write no object of some class. */
  static boolean isUnfitClass(Throwable failure) {
    return failure.getClass().getSimpleName().equals("InvalidDefinitionException")
        && !String.valueOf(failure.getMessage()).startsWith("Direct self-reference");
  }

  void write(Object value, JsonText out) throws IOException, ReflectiveOperationException {
    try (Closeable generator = (Closeable) createGenerator.invoke(factory, out)) {
      // Pekko's modules find the system there, as for an ActorRef.
      Optional<ReflectiveOperationException> failure =
          Serialization$.MODULE$.withTransportInformation(system, () -> tryWrite(value, generator));
      if (failure.isPresent()) {
        throw failure.get();
      }
    }
  }

  private Optional<ReflectiveOperationException> tryWrite(Object value, Object generator) {
    try {
      writeValue.invoke(mapper, generator, value);
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      return Optional.of(e);
    }
  }
}
