package io.troupe.sharding.internal.base.json;

import io.troupe.sharding.internal.base.Serializers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;
import scala.jdk.javaapi.OptionConverters;

/**
 * Shows users' objects as JSON: for the dashboard, {@code troupe entity} and exported tables. The
 * methods run users' code. Thread-safe.
 */
public final class JsonForms {
  /**
   * The way in which a class is written.
   *
   * @param isBound false if the class has no serializer, and so need not be fit for Jackson
   */
  private record Form(Optional<JacksonJson> jackson, boolean isBound) {}

  private final ActorSystem<?> system;
  private final Map<Class<?>, Form> forms = new ConcurrentHashMap<>();
  private final Map<String, Optional<JacksonJson>> writers = new ConcurrentHashMap<>();

  public JsonForms(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Returns one line of JSON: protobuf's form of a message; the form that the application's Jackson
   * gives a class that is bound to it, or to no serializer; or the JSON that another serializer
   * stores. An object names its class. Empty for anything else, which has only its text.
   *
   * @throws IOException if the JSON is longer, or cannot be written, as that of a cyclic object
   */
  public Optional<String> of(Object value, int maxCharacters) throws IOException {
    return switch (value) {
      case Long _, Integer _, Boolean _ -> Optional.of(value.toString());
      case Optional<?> optional ->
          optional.isPresent() ? of(optional.get(), maxCharacters) : Optional.of("null");
      case scala.Option<?> option -> of(OptionConverters.toJava(option), maxCharacters);
      default -> ofObject(value, maxCharacters);
    };
  }

  private Optional<String> ofObject(Object value, int maxCharacters) throws IOException {
    JsonText out = new JsonText(maxCharacters);
    Form form = forms.computeIfAbsent(value.getClass(), type -> formOf(value));
    try {
      if (ProtobufJson.isMessage(value.getClass())) {
        new ProtobufJson(out).write(value);
        String json = out.toString();
        return Optional.of(
            ProtobufJson.isStruct(value.getClass()) ? json : ClassNames.addTo(json, value));
      } else if (form.jackson().isPresent()) {
        form.jackson().get().write(value, out);
        return Optional.of(out.toString());
      }
      Optional<String> stored = form.isBound() ? storedJson(value) : Optional.empty();
      if (stored.isPresent()) {
        out.write(ClassNames.addTo(stored.get(), value));
      }
      return stored.map(written -> out.toString());
    } catch (IOException e) {
      // A query would silently pass over a text among the objects of its class.
      if (!form.isBound() && JacksonJson.isUnfitClass(e)) {
        return Optional.empty();
      }
      throw e;
    } catch (ReflectiveOperationException | StackOverflowError e) {
      throw new IOException(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** Returns the object or array that a value's serializer writes. A text is not taken apart. */
  private Optional<String> storedJson(Object value) {
    if (value instanceof String || value instanceof byte[]) {
      return Optional.empty();
    }
    // The serializer of an old event may only read.
    return OptionConverters.toJava(SerializationExtension.get(system).serialize(value).toOption())
        .flatMap(JsonForms::textOf)
        .map(String::strip)
        .filter(JsonScanner::isStructure);
  }

  private static Optional<String> textOf(byte[] bytes) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException binary) {
      return Optional.empty();
    }
  }

  private Form formOf(Object value) {
    boolean isBound = new Serializers(system).hasOneFor(value.getClass());
    Optional<String> binding =
        isBound
            ? JacksonJson.bindingOf(
                system.classicSystem(), SerializationExtension.get(system).findSerializerFor(value))
            : Optional.of("jackson-json");
    return new Form(binding.flatMap(this::writerOf), isBound);
  }

  private Optional<JacksonJson> writerOf(String binding) {
    return writers.computeIfAbsent(binding, it -> JacksonJson.named(system.classicSystem(), it));
  }
}
