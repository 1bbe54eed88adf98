package io.troupe.sharding.internal.base.json;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.Serialization$;
import org.apache.pekko.serialization.Serializer;

/**
 * Writes JSON with the mapper of one of Pekko's Jackson serializers, also if that stores CBOR. So
 * the application's modules and annotations apply. Loads no class of Jackson until it has found
 * such a serializer. Thread-safe.
 */
final class JacksonJson {
  private static final String PEKKO = "org.apache.pekko.serialization.jackson.";

  private final ExtendedActorSystem system;
  private final LinkedJackson writer;

  private JacksonJson(ExtendedActorSystem system, String binding)
      throws ReflectiveOperationException {
    this.system = system;
    Class<?> provider =
        system.dynamicAccess().classLoader().loadClass(PEKKO + "JacksonObjectMapperProvider");
    // The serializer has made its mapper already.
    this.writer =
        LinkedJackson.of(
            provider
                .getMethod("getOrCreate", String.class, Optional.class)
                .invoke(
                    provider.getMethod("get", ActorSystem.class).invoke(null, system),
                    binding,
                    Optional.empty()));
  }

  /** Returns the name of a serializer in {@code pekko.actor.serializers}. */
  static Optional<String> bindingOf(ActorSystem system, Serializer serializer) {
    return system
        .settings()
        .config()
        .getObject("pekko.actor.serialization-identifiers")
        .unwrapped()
        .entrySet()
        .stream()
        .filter(
            it -> String.valueOf(it.getValue()).equals(Integer.toString(serializer.identifier())))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the writer for such a name; empty unless the serializer is Pekko's for Jackson. */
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

  void write(Object value, JsonText out) throws IOException {
    // Pekko's modules find the system there, as for an ActorRef.
    Optional<IOException> failure =
        Serialization$.MODULE$.withTransportInformation(system, () -> tryWrite(value, out));
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private Optional<IOException> tryWrite(Object value, JsonText out) {
    try {
      writer.write(value, out);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }
}
