package io.troupe.sharding.internal.base.json;

import java.util.HexFormat;
import java.util.function.Consumer;

/**
 * Steps through JSON text, as strictly as RFC 8259 says. It builds no tree, so that a payload can
 * be taken as the very characters that stand in the text. A method that meets anything unexpected
 * throws {@link IllegalArgumentException}.
 *
 * <p>A shaded jackson-core would not do. A payload must keep each byte, and one strict check must
 * decide whether a payload may stand in a line as it is. Version 2.22.4 copies {@code [1e400,-0.0]}
 * as {@code [1E+400,0.0]}, and resolves escapes. It reads only the low byte of each digit of a
 * Unicode escape, so it accepts text that is no JSON, and an import would change such an id in
 * silence. By default it refuses a number of 1,001 digits, a name of 50,001 characters, and many
 * names with one hash, which existing exports may hold. It writes escapes in capitals, and does not
 * escape U+2028, at which some readers end a line. So {@code JsonLine}, {@code JsonFields} and a
 * check of escapes would all stay, and a library of 600 KB would replace only a part of this class.
 */
public final class JsonScanner {
  private static final int MAX_DEPTH = 200;
  private static final char END = 0;

  private final String text;
  private int at;

  public JsonScanner(String text, int from) {
    this.text = text;
    this.at = from;
  }

  /** Returns whether a text is one object or array, without white space around it. */
  public static boolean isStructure(String text) {
    if (!text.startsWith("{") && !text.startsWith("[")) {
      return false;
    }
    try {
      return new JsonScanner(text, 0).skipValue() == text.length();
    } catch (IllegalArgumentException other) {
      return false;
    }
  }

  /** Passes white space, and returns the index of what follows. */
  public int position() {
    while (peek() == ' ' || peek() == '\t' || peek() == '\r' || peek() == '\n') {
      at++;
    }
    return at;
  }

  public void requireEnd() {
    if (position() < text.length()) {
      throw expected("the end of the line");
    }
  }

  /** Reads an object. {@code member} gets each name, and must pass its value. */
  public void object(Consumer<String> member) {
    sequence(
        '{',
        '}',
        () -> {
          String name = string();
          require(':');
          member.accept(name);
        });
  }

  /** Reads an array. {@code element} must pass one value. */
  public void array(Runnable element) {
    sequence('[', ']', element);
  }

  private void sequence(char open, char close, Runnable element) {
    require(open);
    if (!accept(close)) {
      do {
        element.run();
      } while (accept(','));
      require(close);
    }
  }

  /** Passes a value, and returns the index after it. */
  public int skipValue() {
    skipValue(0);
    return at;
  }

  private void skipValue(int depth) {
    if (depth > MAX_DEPTH) {
      throw expected("no more than " + MAX_DEPTH + " levels");
    }
    position();
    switch (peek()) {
      case '{' -> object(name -> skipValue(depth + 1));
      case '[' -> array(() -> skipValue(depth + 1));
      case '"' -> string();
      case 't' -> word("true");
      case 'f' -> word("false");
      case 'n' -> word("null");
      default -> number();
    }
  }

  /** Passes an object whose members may be as deep as a value by itself. */
  public int skipMembers() {
    object(name -> skipValue());
    return at;
  }

  private void word(String word) {
    if (!text.startsWith(word, at)) {
      throw expected("a value");
    }
    at += word.length();
  }

  private void number() {
    take("-");
    if (!take("0")) {
      digits();
    }
    if (take(".")) {
      digits();
    }
    if (take("eE")) {
      take("+-");
      digits();
    }
  }

  private void digits() {
    int from = at;
    while (peek() >= '0' && peek() <= '9') {
      at++;
    }
    if (at == from) {
      throw expected("a value");
    }
  }

  public String string() {
    require('"');
    StringBuilder value = new StringBuilder();
    while (!take("\"")) {
      if (peek() < ' ') {
        throw expected("the closing \"");
      }
      value.append(take("\\") ? escaped() : text.charAt(at++));
    }
    return value.toString();
  }

  private char escaped() {
    int simple = "\"\\/bfnrt".indexOf(peek());
    if (simple >= 0) {
      at++;
      return "\"\\/\b\f\n\r\t".charAt(simple);
    } else if (!take("u")) {
      throw expected("an escape such as \\n");
    }
    int value = 0;
    for (int digit = 0; digit < 4; digit++) {
      if (!HexFormat.isHexDigit(peek())) {
        throw expected("a hexadecimal digit");
      }
      value = 16 * value + HexFormat.fromHexDigit(text.charAt(at++));
    }
    return (char) value;
  }

  private char peek() {
    return at < text.length() ? text.charAt(at) : END;
  }

  /** Passes the next character if it is one of these. */
  private boolean take(String any) {
    boolean isThere = any.indexOf(peek()) >= 0;
    at += isThere ? 1 : 0;
    return isThere;
  }

  private boolean accept(char wanted) {
    position();
    return take(String.valueOf(wanted));
  }

  private void require(char wanted) {
    if (!accept(wanted)) {
      throw expected(String.valueOf(wanted));
    }
  }

  private IllegalArgumentException expected(String what) {
    return new IllegalArgumentException(
        "expected "
            + what
            + (at < text.length() ? " at column " + (at + 1) : ", but the line ends")
            + "; a line must be one whole JSON object");
  }
}
