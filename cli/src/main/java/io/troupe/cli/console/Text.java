package io.troupe.cli.console;

/** Makes text from users and from other machines safe for a terminal. */
public final class Text {
  private Text() {}

  /**
   * Returns {@code text} as one line in which no character moves the cursor, changes the direction
   * of writing or hides. Such characters are written as JSON escapes, so JSON keeps its meaning.
   */
  public static String printable(String text) {
    StringBuilder shown = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            point -> {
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
