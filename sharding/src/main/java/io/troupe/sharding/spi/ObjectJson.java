package io.troupe.sharding.spi;

import io.troupe.sharding.internal.base.json.HiddenFields;
import io.troupe.sharding.internal.base.json.JsonForms;
import io.troupe.sharding.internal.base.json.JsonText;
import io.troupe.sharding.internal.base.json.LinkedJackson;
import io.troupe.sharding.internal.base.json.TextFields;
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
   * Takes an object's {@code toString} apart into JSON, which has no value that the text lacks.
   * Empty if the text has no parts, or the JSON would be longer.
   */
  public static Optional<String> ofText(Object value, int maxCharacters) {
    return TextFields.of(value, String.valueOf(value), maxCharacters);
  }

  /** Shows objects whose classes have no {@code toString}. Thread-safe. */
  public static final class Fields {
    private final LinkedJackson writer;

    /**
     * @param jackson a class loader that has jackson-databind
     */
    public Fields(ClassLoader jackson) {
      this.writer = LinkedJackson.ofFields(jackson);
    }

    /**
     * Returns the fields of an object as JSON, without calling its getters.
     *
     * @throws IOException if the fields cannot be written
     */
    public String of(Object value) throws IOException {
      JsonText out = new JsonText(Integer.MAX_VALUE);
      writer.write(value, out);
      return out.toString();
    }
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
