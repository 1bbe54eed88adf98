package io.troupe.cli.console;

import io.troupe.persistence.Printable;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A table of results. Its title and cells are made {@link Printable}.
 *
 * @param rows each with as many cells as there are heads
 */
public record Table(String title, List<String> heads, List<List<Cell>> rows) {
  public Table {
    title = Printable.of(title);
    heads = List.copyOf(heads);
    rows = rows.stream().map(List::copyOf).toList();
  }

  /** Makes a table of plain text. */
  public static Table of(String title, List<String> heads, List<List<String>> rows) {
    return new Table(
        title, heads, rows.stream().map(row -> row.stream().map(Cell::text).toList()).toList());
  }

  /**
   * A cell.
   *
   * @param isNumber whether it stands at the right end of its column
   * @param cssClass good, warm or nothing: its colour
   */
  public record Cell(List<Word> words, boolean isNumber, String cssClass) {
    public static Cell text(String text) {
      return new Cell(List.of(new Word(text, Word.NO_NODE)), false, "");
    }

    public static Cell number(String number) {
      return new Cell(List.of(new Word(number, Word.NO_NODE)), true, "");
    }

    /** Returns a number that is good news, or a warning. */
    public static Cell number(String number, boolean isGood) {
      return new Cell(List.of(new Word(number, Word.NO_NODE)), true, isGood ? "good" : "warm");
    }

    /** Returns the text without colours. */
    @Override
    public String toString() {
      return words.stream().map(Word::text).collect(Collectors.joining(" "));
    }

    private String toText(Ink ink) {
      String text = words.stream().map(word -> word.toText(ink)).collect(Collectors.joining(" "));
      return cssClass.isEmpty() ? text : isGood() ? ink.good(text) : ink.warm(text);
    }

    private boolean isGood() {
      return cssClass.equals("good");
    }
  }

  /**
   * A part of a cell.
   *
   * @param node the number of the node whose colour it has, or {@link #NO_NODE}
   */
  public record Word(String text, int node) {
    public static final int NO_NODE = -1;

    public Word {
      text = Printable.of(text);
    }

    private String toText(Ink ink) {
      return node == NO_NODE ? text : ink.node(node, text);
    }
  }

  /** Returns the title and the table. Columns are as wide as they must be. */
  public String toText(Ink ink) {
    StringBuilder out = new StringBuilder("\n").append(ink.bold(title)).append("\n ");
    for (int column = 0; column < heads.size(); column++) {
      String head = heads.get(column).toUpperCase(Locale.ROOT);
      append(out, column, head.length(), ink.faint(head));
    }
    for (List<Cell> row : rows) {
      out.append("\n ");
      for (int column = 0; column < row.size(); column++) {
        Cell cell = row.get(column);
        append(out, column, cell.toString().length(), cell.toText(ink));
      }
    }
    return out.append('\n').toString().replaceAll(" +\n", "\n");
  }

  private void append(StringBuilder out, int column, int length, String shown) {
    int width =
        rows.stream()
            .mapToInt(row -> row.get(column).toString().length())
            .reduce(heads.get(column).length(), Math::max);
    String padding = " ".repeat(width - length);
    boolean isNumber = !rows.isEmpty() && rows.get(0).get(column).isNumber();
    out.append(column == 0 ? " " : "   ");
    out.append(isNumber ? padding + shown : shown + padding);
  }
}
