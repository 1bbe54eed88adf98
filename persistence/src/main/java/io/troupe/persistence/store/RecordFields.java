package io.troupe.persistence.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Varints;
import io.troupe.persistence.plugin.Serialized;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes and reads the fields of records ({@code docs/internals/formats.md}): texts and serialized
 * objects.
 */
final class RecordFields {
  private RecordFields() {}

  static void putText(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    Varints.put(out, bytes.length);
    out.put(bytes);
  }

  /** Returns the most bytes that {@link #putText} takes. */
  static int textBytes(String text) {
    return Varints.BYTES_MOST + 3 * text.length();
  }

  static String text(ByteBuffer in) {
    byte[] bytes = Varints.getSized(in);
    return bytes.length == 0 ? "" : new String(bytes, UTF_8);
  }

  static List<String> texts(ByteBuffer in) {
    List<String> texts = new ArrayList<>();
    for (long left = Varints.get(in); left > 0; left--) {
      texts.add(text(in));
    }
    return texts;
  }

  /** Writes all of an object but its bytes. */
  static void putSerializer(ByteBuffer out, Serialized object) {
    out.putInt(object.serializerId());
    putText(out, object.manifest());
  }

  /** Returns the most bytes that {@link #putSerializer} takes. */
  static int serializerBytes(Serialized object) {
    return Integer.BYTES + textBytes(object.manifest());
  }

  /** Reads an object whose length stands before its bytes. */
  static Serialized sized(ByteBuffer in) {
    return new Serialized(in.getInt(), text(in), Varints.getSized(in));
  }

  /** Reads an object whose bytes are all that is left. */
  static Serialized rest(ByteBuffer in) {
    int serializerId = in.getInt();
    String manifest = text(in);
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return new Serialized(serializerId, manifest, bytes);
  }
}
