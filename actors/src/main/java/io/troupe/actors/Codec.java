package io.troupe.actors;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Converts values to bytes and back, for the log and the network. A later version of a codec must
 * decode what an earlier one encoded. Must be thread-safe.
 */
public interface Codec<T> {
  byte[] encode(T value);

  /**
   * Decodes what {@link #encode} made.
   *
   * @param bytes exactly the encoded bytes, between position and limit; read-only
   * @throws IllegalArgumentException if they are not the encoding of a value
   */
  T decode(ByteBuffer bytes);

  /** Returns a codec that leaves bytes as they are. */
  static Codec<byte[]> bytes() {
    return new Codec<>() {
      @Override
      public byte[] encode(byte[] value) {
        return value.clone();
      }

      @Override
      public byte[] decode(ByteBuffer bytes) {
        byte[] value = new byte[bytes.remaining()];
        bytes.get(value);
        return value;
      }
    };
  }

  /**
   * Returns a codec for strings, in UTF-8. It refuses a string with half a surrogate pair, which
   * has no UTF-8, with an {@link IllegalArgumentException}.
   */
  static Codec<String> utf8() {
    return new Codec<>() {
      @Override
      public byte[] encode(String value) {
        for (int at = 0; at < value.length(); at += Character.charCount(value.codePointAt(at))) {
          int point = value.codePointAt(at);
          if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
            throw new IllegalArgumentException(
                "a string with half a surrogate pair, at character "
                    + at
                    + ", has no UTF-8; cut strings between code points");
          }
        }
        return value.getBytes(StandardCharsets.UTF_8);
      }

      @Override
      public String decode(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
      }
    };
  }
}
