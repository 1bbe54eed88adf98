package io.troupe.sharding.internal.base.json;

import java.io.IOException;
import java.io.Writer;
import java.util.HexFormat;

/** Collects JSON up to a length. The bound also ends the walk through a vast or endless object. */
public final class JsonText extends Writer {
  private final StringBuilder text = new StringBuilder();
  private final int maxCharacters;

  public JsonText(int maxCharacters) {
    this.maxCharacters = maxCharacters;
  }

  /** Returns whether some reader of lines may end one at this character, or it cannot be seen. */
  public static boolean isControl(int character) {
    return Character.isISOControl(character) || character == 0x2028 || character == 0x2029;
  }

  public static String quoted(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    for (int at = 0; at < text.length(); at++) {
      char character = text.charAt(at);
      int simple = "\"\\\n\r\t".indexOf(character);
      if (simple >= 0) {
        quoted.append('\\').append("\"\\nrt".charAt(simple));
      } else if (isControl(character)) {
        quoted.append("\\u").append(HexFormat.of().toHexDigits(character));
      } else {
        quoted.append(character);
      }
    }
    return quoted.append('"').toString();
  }

  @Override
  public void write(char[] characters, int from, int count) throws IOException {
    requireRoom(count);
    text.append(characters, from, count);
  }

  @Override
  public void write(String part) throws IOException {
    requireRoom(part.length());
    text.append(part);
  }

  private void requireRoom(int count) throws IOException {
    if (count > maxCharacters - text.length()) {
      throw new IOException("its JSON has more than " + maxCharacters + " characters");
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}

  /**
   * Returns one line. JSON has line breaks only between its tokens. Half a surrogate pair has no
   * UTF-8, and DuckDB refuses a file with its escape, so it is spelled out.
   */
  @Override
  public String toString() {
    StringBuilder line = new StringBuilder(text.length());
    for (int at = 0; at < text.length(); ) {
      int point = text.codePointAt(at);
      at += Character.charCount(point);
      if (Character.getType(point) == Character.SURROGATE) {
        line.append("\\\\u").append(Integer.toHexString(point));
      } else {
        line.appendCodePoint(point == '\n' || point == '\r' ? ' ' : point);
      }
    }
    return line.toString();
  }
}
