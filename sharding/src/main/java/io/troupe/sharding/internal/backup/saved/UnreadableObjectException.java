package io.troupe.sharding.internal.backup.saved;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.util.function.Supplier;

/** The application's serializers cannot read an event, a state, a command or a reply. */
public final class UnreadableObjectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String format;

  private UnreadableObjectException(String what, String format, Throwable cause) {
    super("%s (%s) cannot be read: %s".formatted(what, format, cause), cause, false, false);
    this.format = format;
  }

  /**
   * Runs code that reads an object, and throws this exception for any failure of that code.
   *
   * @param what such as "event 7"
   */
  public static <T> T reading(String what, Serialized object, Supplier<T> read) {
    try {
      return read.get();
    } catch (Throwable e) { // also a checked exception, and a class that cannot be loaded
      String format =
          "manifest \"%s\", serializer %s"
              .formatted(object.getManifest(), object.getSerializerId());
      throw new UnreadableObjectException(what, format, e);
    }
  }

  /** Returns the object's manifest and serializer. */
  public String format() {
    return format;
  }
}
