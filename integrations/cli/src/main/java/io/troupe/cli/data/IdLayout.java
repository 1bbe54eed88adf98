package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.data.TextRow.Cell;
import io.troupe.sharding.spi.SavedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the column with the ids in a text, as editors, spreadsheets, {@code psql} and {@code cqlsh}
 * save it. Where two readings name different entities, it fails and names the option that decides.
 */
final class IdLayout {
  private static final int MAX_TITLE_LINES = 10;
  private static final int MAX_LINES_OF_ROW = 100;

  /** The names of the column with the ids, best first, as {@link #nameOf} spells them. */
  private static final List<String> HEADERS =
      List.of("persistenceid", "persistenceids", "entityid", "entityids", "id", "ids");

  /** Ids have a bar of their own, so a bar divides columns only with a space before it. */
  private static final List<String> SEPARATORS = List.of("\t", " |", ";", ",");

  private static final Pattern AFTER_LINE_END = Pattern.compile("(?<=\n)|(?<=\r)(?!\n)");

  /** A hint for a spreadsheet, or an empty row of a spreadsheet. */
  private static final Pattern SIGN_OF_TABLE = Pattern.compile("sep=.|[,;]+");

  private final List<String> linesWithEnds;
  private final List<TextRow> lines = new ArrayList<>();
  private final List<TextRow> filled;
  private final Predicate<String> isPersistenceId;
  private final Consumer<String> notices;

  /**
   * @param notices is told of each line that is passed over although it could be an id
   */
  IdLayout(String text, Predicate<String> isPersistenceId, Consumer<String> notices) {
    // Files that were joined have a byte order mark in the middle.
    this.linesWithEnds = AFTER_LINE_END.splitAsStream(text).map(SavedText::withoutMark).toList();
    for (String line : linesWithEnds) {
      lines.add(TextRow.of(lines.size() + 1, withoutEnd(line), TextRow.UNDIVIDED));
    }
    this.filled = lines.stream().filter(TextRow::hasData).toList();
    this.isPersistenceId = isPersistenceId;
    this.notices = notices;
  }

  private static String withoutEnd(String line) {
    return line.lines().findFirst().orElse("");
  }

  static String nameOf(String header) {
    return header.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "");
  }

  /** Returns all cells of all lines. */
  List<Cell> list() {
    return filled.stream()
        .flatMap(line -> line.dividedBy(separatorOf(line)).filled().stream())
        .toList();
  }

  /** Returns the column with the ids. */
  IdColumn find() throws CommandFailure {
    Optional<TextRow> header = header(HEADERS);
    if (header.isEmpty()) {
      return withoutHeader();
    }
    List<TextRow> rows = below(header.get());
    Optional<Integer> named = columnOf(header.get(), HEADERS);
    IdColumn column =
        new IdColumn(header, rows, named.isPresent() ? named.get() : unnamed(header.get(), rows));

    requireSureOf(header.get(), column.name());
    return column;
  }

  /** Returns the column that has a name in the header, or a number from 1. */
  IdColumn find(String nameOrNumber) throws CommandFailure {
    if (!nameOrNumber.matches("[1-9]\\d{0,5}")) {
      List<String> name = List.of(nameOf(nameOrNumber));
      Optional<TextRow> header = header(name);
      Optional<Integer> column = header.isEmpty() ? Optional.empty() : columnOf(header.get(), name);
      if (column.isEmpty()) {
        throw CommandFailure.usage(
            "no header has the column '%s': give --ids-column another name, or a number"
                .formatted(nameOrNumber));
      }
      return new IdColumn(header, below(header.get()), column.get());
    }
    Optional<TextRow> header = header(HEADERS);
    String separator =
        filled.isEmpty() ? TextRow.UNDIVIDED : separatorOf(filled, separatorOf(filled.get(0)));
    return new IdColumn(
        header,
        header.isPresent() ? below(header.get()) : rowsFrom(0, separator),
        Integer.parseInt(nameOrNumber) - 1);
  }

  /** Returns the first line that has one of these names, or a rule below it. */
  private Optional<TextRow> header(List<String> names) throws CommandFailure {
    for (int at = 0; at < Math.min(filled.size(), MAX_TITLE_LINES); at++) {
      TextRow row = filled.get(at).dividedBy(separatorOf(filled.get(at)));
      boolean hasRule = at + 1 < filled.size() && filled.get(at + 1).isRule();
      boolean isLast = at > 0 && at + 1 == filled.size();
      if (hasRule || (!isLast && columnOf(row, names).isPresent())) {
        return Optional.of(row);
      } else if (row.cells().stream().anyMatch(this::hasPersistenceId)) {
        break; // an id, which must not be taken for a title
      }
    }
    return Optional.empty();
  }

  private static Optional<Integer> columnOf(TextRow header, List<String> wanted)
      throws CommandFailure {
    List<String> names = header.cells().stream().map(it -> nameOf(it.value())).toList();
    Optional<String> best = wanted.stream().filter(names::contains).findFirst();
    if (best.isPresent() && names.indexOf(best.get()) != names.lastIndexOf(best.get())) {
      throw CommandFailure.usage(header.shown() + " names the column of the ids twice: rename one");
    }
    return best.map(names::indexOf);
  }

  private int unnamed(TextRow header, List<TextRow> rows) throws CommandFailure {
    List<Integer> columns = header.cells().size() == 1 ? List.of(0) : withPersistenceIds(rows);
    if (columns.size() != 1) {
      throw CommandFailure.usage(
          header.shown() + " has no column persistence_id or id: name one with --ids-column");
    }
    return columns.get(0);
  }

  /** A header of one word may as well be an id in a list. */
  private void requireSureOf(TextRow header, String name) throws CommandFailure {
    if (header.cells().size() > 1 || !HEADERS.contains(name)) {
      return;
    }
    boolean isShort = name.startsWith("id");
    List<TextRow> above = lines.subList(0, header.line() - 1);
    boolean hasTitle =
        above.isEmpty()
            || !above.get(above.size() - 1).hasData()
            || (!isShort && above.stream().allMatch(it -> it.text().strip().contains(" ")));
    if (!hasTitle
        || (isShort && filled.stream().filter(it -> it.text().equals(header.text())).count() > 1)) {
      throw CommandFailure.usage(
          "%s may be a header or an id. If each line is an id, add --ids-as lines; if it is a header, add --ids-column %s"
              .formatted(header.shown(), name));
    } else if (isShort) {
      notices.accept(header.shown() + " is taken as a header. If it is an id, add --ids-as lines");
    }
  }

  private List<TextRow> below(TextRow header) throws CommandFailure {
    filled.stream()
        .filter(it -> it.line() < header.line())
        .forEach(it -> notices.accept(it.shown() + " is taken as a title"));
    return rowsFrom(header.line(), separatorOf(header)).stream()
        .filter(row -> !row.text().equals(header.text()) && !row.isRule())
        .toList();
  }

  /** A cell in double quotes may go on in the next lines. */
  private List<TextRow> rowsFrom(int first, String separator) throws CommandFailure {
    List<TextRow> rows = new ArrayList<>();
    for (int at = first, end; at < lines.size(); at = end + 1) {
      TextRow row = lines.get(at).dividedBy(separator);
      for (end = at; row.hasOpenQuote(); end++) {
        if (end + 1 == lines.size() || end - at == MAX_LINES_OF_ROW) {
          throw openQuote(lines.get(at));
        }
        String joined = String.join("", linesWithEnds.subList(at, end + 1));
        row = TextRow.of(at + 1, joined + lines.get(end + 1).text(), separator);
      }
      if (row.hasData()) {
        rows.add(row);
      }
    }
    return rows;
  }

  private static CommandFailure openQuote(TextRow line) {
    return CommandFailure.usage(
        line.shown()
            + " opens a quote and does not close it. If the quote belongs to the id, add --ids-as"
            + " lines");
  }

  private IdColumn withoutHeader() throws CommandFailure {
    for (String separator : SEPARATORS) {
      List<TextRow> rows = divided(separator);
      if (hasOnlyEmptyNeighbours(rows)) {
        TextRow first = rows.get(0);
        return new IdColumn(Optional.empty(), rows, first.cells().indexOf(first.filled().get(0)));
      }
    }
    Optional<TextRow> open = filled.stream().filter(TextRow::hasOpenQuote).findFirst();
    if (open.isPresent()) {
      throw openQuote(open.get());
    }
    String separator = separatorOf(filled, TextRow.UNDIVIDED);
    return filled.isEmpty() || separator.equals(TextRow.UNDIVIDED)
        ? new IdColumn(Optional.empty(), filled, 0)
        : inTable(rowsFrom(0, separator), separator);
  }

  /** Recognises a table with one filled column, and a list with a comma after each id. */
  private static boolean hasOnlyEmptyNeighbours(List<TextRow> rows) {
    if (rows.isEmpty() || !rows.stream().allMatch(row -> row.filled().size() == 1)) {
      return false;
    }
    long divided = rows.stream().filter(row -> row.cells().size() > 1).count();
    Cell first = rows.get(0).filled().get(0);
    int column = rows.get(0).cells().indexOf(first);
    return divided >= Math.max(first.isQuoted() ? 1 : 2, rows.size() - 1)
        && rows.stream().noneMatch(row -> row.cell(column).value().isEmpty());
  }

  /**
   * Only persistence ids show which column is meant. In the first column they may still be cut
   * short, as "Geo|1,2" would be, unless something else shows that the lines are rows.
   */
  private IdColumn inTable(List<TextRow> rows, String separator) throws CommandFailure {
    TextRow first = rows.get(0);
    boolean hasHeader = rows.size() > 1 && first.cells().stream().noneMatch(this::hasPersistenceId);
    List<TextRow> body = rows.subList(hasHeader ? 1 : 0, rows.size());
    List<Integer> columns = withPersistenceIds(body);
    boolean isTable =
        hasHeader
            || !",;".contains(separator)
            || !columns.contains(0)
            || first.cell(0).isQuoted()
            || lines.stream().anyMatch(it -> SIGN_OF_TABLE.matcher(it.text()).matches());
    if (columns.size() != 1 || !isTable) {
      throw CommandFailure.usage(
          first.shown()
              + " may be one id, several ids, or a row of a table. Add --ids-as lines if the file"
              + " has one id on each line, --ids-as list if all its parts are ids, or --ids-column"
              + " with the column's name in the header, or without a header its number");
    } else if (hasHeader) {
      notices.accept(first.shown() + " is taken as a header");
    }
    return new IdColumn(Optional.of(first).filter(it -> hasHeader), body, columns.get(0));
  }

  /** Returns the columns with a persistence id in each row, but for a last row of totals. */
  private List<Integer> withPersistenceIds(List<TextRow> all) {
    boolean hasTotals =
        all.size() > 1 && all.get(all.size() - 1).cells().stream().anyMatch(TotalsRow::isLabel);
    List<TextRow> rows = all.subList(0, all.size() - (hasTotals ? 1 : 0));
    return IntStream.range(0, rows.isEmpty() ? 0 : rows.get(0).cells().size())
        .filter(column -> rows.stream().allMatch(row -> hasPersistenceId(row.cell(column))))
        .boxed()
        .toList();
  }

  private boolean hasPersistenceId(Cell cell) {
    return isPersistenceId.test(cell.value());
  }

  private List<TextRow> divided(String separator) {
    return filled.stream().map(line -> line.dividedBy(separator)).toList();
  }

  private static String separatorOf(TextRow line) {
    return separatorOf(List.of(line), TextRow.UNDIVIDED);
  }

  /** Returns the first separator that divides each line. */
  private static String separatorOf(List<TextRow> lines, String otherwise) {
    return SEPARATORS.stream()
        .filter(it -> lines.stream().allMatch(line -> line.dividedBy(it).cells().size() > 1))
        .findFirst()
        .orElse(otherwise);
  }
}
