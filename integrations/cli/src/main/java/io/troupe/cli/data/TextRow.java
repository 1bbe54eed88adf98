package io.troupe.cli.data;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One row of a table in a text file.
 *
 * @param line the number of its first line, from 1
 * @param text without the line end
 */
record TextRow(int line, String text, List<Cell> cells) {
  /** The separator that divides no row. */
  static final String UNDIVIDED = "\0";

  private static final int MAX_SHOWN_CHARS = 60;

  /**
   * An empty row, the count below a query's result, a hint for a spreadsheet, or Markdown's fence.
   */
  private static final Pattern NO_DATA =
      Pattern.compile("[\\s,;\"]*|\\(\\d+ rows?\\)|sep=.|```\\w*");

  private static final Pattern RULE = Pattern.compile("-[-+]{2,}");

  /**
   * One cell.
   *
   * @param written without white space at its ends
   */
  record Cell(String written) {
    static final Cell EMPTY = new Cell("");

    /** Returns whether the cell stands in these quotes, and has each further one twice. */
    boolean isIn(String quote) {
      return written.length() > 1
          && written.startsWith(quote)
          && written.endsWith(quote)
          && !inner().replace(quote + quote, "").contains(quote);
    }

    boolean isQuoted() {
      return isIn("\"") || isIn("'");
    }

    /** Returns the text without its quotes. */
    String value() {
      return isQuoted() ? inner().replace(quote() + quote(), quote()) : written;
    }

    private String quote() {
      return written.substring(0, 1);
    }

    private String inner() {
      return written.substring(1, written.length() - 1);
    }

    private boolean hasOpenQuote() {
      return written.startsWith("\"") && written.chars().filter(it -> it == '"').count() % 2 == 1;
    }
  }

  /** Divides a text. Within double quotes, a separator is text. */
  static TextRow of(int line, String text, String separator) {
    List<Cell> cells = new ArrayList<>();
    for (int from = 0, to; from <= text.length(); from = to + separator.length()) {
      to = text.indexOf(separator, from);
      while (to >= 0 && new Cell(text.substring(from, to).strip()).hasOpenQuote()) {
        to = text.indexOf(separator, to + 1);
      }
      to = to < 0 ? text.length() : to;
      cells.add(new Cell(text.substring(from, to).strip()));
    }
    return new TextRow(line, text, cells);
  }

  TextRow dividedBy(String separator) {
    return of(line, text, separator);
  }

  /** Returns an empty cell beyond the end of the row. */
  Cell cell(int column) {
    return column < cells.size() ? cells.get(column) : Cell.EMPTY;
  }

  List<Cell> filled() {
    return cells.stream().filter(it -> !it.value().isEmpty()).toList();
  }

  boolean hasOpenQuote() {
    return cells.get(cells.size() - 1).hasOpenQuote();
  }

  boolean hasData() {
    return !NO_DATA.matcher(text).matches();
  }

  /** Returns whether this is the line that {@code psql} and {@code cqlsh} draw below a header. */
  boolean isRule() {
    return RULE.matcher(text).matches();
  }

  /** Names the row in a message. */
  String shown() {
    return "line %d (%s)"
        .formatted(
            line,
            text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "..." : text);
  }
}
