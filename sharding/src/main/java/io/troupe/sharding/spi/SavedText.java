package io.troupe.sharding.spi;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * Decodes a text file that an operator has saved. Windows writes UTF-16, as PowerShell does for
 * {@code >}, and puts a byte order mark before UTF-8.
 */
public final class SavedText {
  private static final String MARK = Character.toString(0xFEFF);

  private SavedText() {}

  /**
   * Returns the text of a file in which only ASCII counts, such as a token or a key. It has no byte
   * order marks, and U+FFFD for bytes that are no text. UTF-16 needs no mark.
   */
  public static String ofAscii(byte[] bytes) {
    Charset unmarked = UTF_8;
    if (bytes.length >= 2 && (bytes[0] == 0) != (bytes[1] == 0)) {
      unmarked = bytes[0] == 0 ? UTF_16BE : UTF_16LE;
    }
    return new String(bytes, markedIn(bytes).orElse(unmarked)).replace(MARK, "");
  }

  /**
   * Returns the text of a file in which each character counts, without the first byte order mark.
   * Empty unless the file is UTF-8, or UTF-16 with a mark.
   */
  public static Optional<String> exactly(byte[] bytes) {
    try {
      String text =
          markedIn(bytes).orElse(UTF_8).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return Optional.of(withoutMark(text)).filter(it -> it.indexOf('\0') < 0);
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** Takes a byte order mark off the beginning of a text. */
  public static String withoutMark(String text) {
    return text.startsWith(MARK) ? text.substring(1) : text;
  }

  private static Optional<Charset> markedIn(byte[] bytes) {
    return switch (bytes.length < 2 ? 0 : (int) ByteBuffer.wrap(bytes).getChar()) {
      case 0xFEFF -> Optional.of(UTF_16BE);
      case 0xFFFE -> Optional.of(UTF_16LE);
      default -> Optional.empty();
    };
  }
}
