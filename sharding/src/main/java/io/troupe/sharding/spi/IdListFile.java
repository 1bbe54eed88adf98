package io.troupe.sharding.spi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.troupe.persistence.FileAccess;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import troupe.shaded.commons.csv.CSVFormat;
import troupe.shaded.commons.csv.QuoteMode;

/**
 * Writes persistence ids to a file that the option {@code --ids} reads back exactly.
 *
 * <p>The file is a table in CSV with the one column {@value #HEADER}, and has each id in quotes on
 * a line of its own. An id that an editor or a spreadsheet would change, such as one with a line
 * break or one that looks like a formula, begins with {@value #ESCAPED} and has {@code %} and four
 * hexadecimal digits in place of each unsafe character.
 */
public final class IdListFile {
  /** The first line. */
  public static final String HEADER = "persistence_id";

  private static final CSVFormat ROWS =
      CSVFormat.DEFAULT.builder().setQuoteMode(QuoteMode.ALL).setRecordSeparator('\n').get();

  private static final String ESCAPED = "troupe-escaped:";
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{4})");

  /** Characters that are invisible, end a line, or have no form in UTF-8; a space at an end. */
  private static final String HIDDEN = "[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Z}\\x{FFFD}&&[^ ]]|\\A | \\z";

  private static final Pattern NEEDS_ESCAPES =
      Pattern.compile(HIDDEN + "|\\A(?![\\p{L}\\p{N}])|\\A" + ESCAPED);
  private static final Pattern UNSAFE = Pattern.compile(HIDDEN + "|%");

  private IdListFile() {}

  /** Writes the file in UTF-8. Replaces a file that exists; only its owner can read a new one. */
  public static void write(Path file, Iterable<String> persistenceIds) throws IOException {
    try (Writer out =
        new BufferedWriter(
            Channels.newWriter(
                FileAccess.OWNER.open(file, CREATE, TRUNCATE_EXISTING, WRITE), UTF_8))) {
      write(out, persistenceIds);
    }
  }

  /** Writes the text of the file, and leaves {@code out} open. */
  public static void write(Writer out, Iterable<String> persistenceIds) throws IOException {
    out.write(HEADER + "\n");
    for (String id : persistenceIds) {
      ROWS.printRecord(out, escaped(id));
    }
    out.flush();
  }

  /** Returns the id that a cell stands for, whose quotes have been taken off. */
  public static String idIn(String cell) {
    if (!cell.startsWith(ESCAPED)) {
      return cell;
    }
    return ESCAPE
        .matcher(cell.substring(ESCAPED.length()))
        .replaceAll(it ->
            Matcher.quoteReplacement(String.valueOf((char) HexFormat.fromHexDigits(it.group(1)))));
  }

  private static String escaped(String id) {
    return NEEDS_ESCAPES.matcher(id).find()
        ? ESCAPED + UNSAFE.matcher(id).replaceAll(it -> escapesOf(it.group()))
        : id;
  }

  private static String escapesOf(String characters) {
    StringBuilder escapes = new StringBuilder();
    for (int i = 0; i < characters.length(); i++) {
      escapes.append('%').append(HexFormat.of().withUpperCase().toHexDigits(characters.charAt(i)));
    }
    return escapes.toString();
  }
}
