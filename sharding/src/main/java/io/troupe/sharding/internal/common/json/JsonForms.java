package io.troupe.sharding.internal.common.json;

import io.troupe.sharding.internal.common.Serializers;
import java.io.IOException;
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

  public JsonForms(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Returns one line of JSON: protobuf's form of a message, or the form that the application's
   * Jackson gives a class that is bound to it, or to no serializer. Empty for anything else, which
   * has only its text.
   *
   * @throws IOException if the JSON is longer, or cannot be written, as that of a cyclic object
   */
  public Optional<String> of(Object value, int maxCharacters) throws IOException {
    if (value instanceof Long || value instanceof Integer || value instanceof Boolean) {
      return Optional.of(value.toString());
    } else if (value instanceof Optional<?> optional) {
      return optional.isPresent() ? of(optional.get(), maxCharacters) : Optional.of("null");
    } else if (value instanceof scala.Option<?> option) {
      return of(OptionConverters.toJava(option), maxCharacters);
    }
    JsonText out = new JsonText(maxCharacters);
    Form form = forms.computeIfAbsent(value.getClass(), type -> formOf(value));
    try {
      if (ProtobufJson.isMessage(value.getClass())) {
        new ProtobufJson(out).write(value);
      } else if (form.jackson().isPresent()) {
        form.jackson().get().write(value, out);
      } else {
        return Optional.empty();
      }
      return Optional.of(out.toString());
    } catch (ReflectiveOperationException | StackOverflowError e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      // A query would silently pass over a text among the objects of its class.
      if (!form.isBound() && JacksonJson.isUnfitClass(cause)) {
        return Optional.empty();
      }
      throw cause instanceof IOException own ? own : new IOException(cause);
    }
  }

  private Form formOf(Object value) {
    return new Serializers(system).hasOneFor(value.getClass())
        ? new Form(
            JacksonJson.of(
                system.classicSystem(),
                SerializationExtension.get(system).findSerializerFor(value)),
            true)
        : new Form(JacksonJson.named(system.classicSystem(), "jackson-json"), false);
  }
}
