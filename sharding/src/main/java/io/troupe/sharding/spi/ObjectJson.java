package io.troupe.sharding.spi;

import io.troupe.sharding.internal.common.json.HiddenFields;
import io.troupe.sharding.internal.common.json.JsonForms;
import java.io.IOException;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Gives other modules the JSON that exported tables have of users' objects. The methods run users'
 * code. Thread-safe.
 */
public final class ObjectJson {
  private final JsonForms forms;

  public ObjectJson(ActorSystem<?> system) {
    this.forms = new JsonForms(system);
  }

  /** Returns whether an object's {@code toString} may hide something that its JSON would show. */
  public static boolean hidesFields(Object value) {
    return HiddenFields.areIn(value);
  }

  /**
   * Returns the fields of an object as JSON, for a class without a {@code toString}. Needs Jackson.
   *
   * @throws IOException if the fields cannot be written
   */
  public static String ofFields(Object value) throws IOException {
    return JsonForms.ofFields(value);
  }

  /**
   * Returns one line of JSON; empty for an object that has only its text.
   *
   * @throws IOException if the JSON is longer, or cannot be written, as that of a cyclic object
   */
  public Optional<String> of(Object value, int maxCharacters) throws IOException {
    return forms.of(value, maxCharacters);
  }
}
