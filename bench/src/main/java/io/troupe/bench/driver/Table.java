package io.troupe.bench.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A table in Markdown. Add all columns, and then the rows. */
public final class Table {
  private final List<String> heads = new ArrayList<>();
  private final List<String> formats = new ArrayList<>();
  private final StringBuilder rule = new StringBuilder("|");
  private final List<String> rows = new ArrayList<>();

  /** Adds a column of text, which is aligned to the left. */
  public Table text(String head) {
    return add(head, "%s", "---|");
  }

  /** Adds a column of numbers that are text already. */
  public Table column(String head) {
    return column(head, "%s");
  }

  /** Adds a column of numbers, with their format for {@link String#format}. */
  public Table column(String head, String format) {
    return add(head, format, "--:|");
  }

  private Table add(String head, String format, String alignment) {
    heads.add(head);
    formats.add(format);
    rule.append(alignment);
    return this;
  }

  /** Adds a row with a value for each column. */
  public void row(Object... values) {
    rows.add(String.format(Locale.ROOT, line(formats), values));
  }

  /** Adds a row, and also shows it at once as progress. */
  public void print(Object... values) {
    row(values);
    System.err.print(rows.getLast());
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  /** Returns the whole table; nothing if it has no row. */
  @Override
  public String toString() {
    return rows.isEmpty() ? "" : line(heads) + rule + "\n" + String.join("", rows);
  }
}
