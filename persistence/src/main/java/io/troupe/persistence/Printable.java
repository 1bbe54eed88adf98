package io.troupe.persistence;

import org.apache.pekko.annotation.InternalApi;

/**
 * Makes text from users and from other machines safe for a log, an error or a terminal: a line
 * break in an id must not begin a line that looks like one of the node's.
 */
@InternalApi
public final class Printable {
  private Printable() {}

  /**
   * Returns {@code text} as one line in which no character moves the cursor, changes the direction
   * of writing or hides. Such characters are written as JSON escapes, so JSON keeps its meaning.
   */
  public static String of(String text) {
    StringBuilder shown = new StringBuilder(text.length());
    text.codePoints()
        .forEach(point -> {
          if (isVisible(point)) {
            shown.appendCodePoint(point);
          } else {
            for (char unit : Character.toChars(point)) {
              shown.append(unit == '\n' ? "\\n" : "\\u%04x".formatted((int) unit));
            }
          }
        });
    return shown.toString();
  }

  private static boolean isVisible(int point) {
    int type = Character.getType(point);
    return type != Character.CONTROL
        && type != Character.FORMAT
        && type != Character.SURROGATE
        && type != Character.LINE_SEPARATOR
        && type != Character.PARAGRAPH_SEPARATOR;
  }
}
