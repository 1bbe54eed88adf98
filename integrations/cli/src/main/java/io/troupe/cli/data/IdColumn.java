package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.data.TextRow.Cell;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The column of a file that has the ids.
 *
 * @param header empty if the file has none
 * @param rows those below the header that have data
 * @param index from 0
 */
record IdColumn(Optional<TextRow> header, List<TextRow> rows, int index) {
  /** Returns the name in lower case and without spaces, dashes and underscores; or else "". */
  String name() {
    return header.map(it -> IdLayout.nameOf(it.cell(index).value())).orElse("");
  }

  List<Cell> cells() {
    return rows.stream().map(row -> row.cell(index)).toList();
  }

  IdColumn withoutLastRow() {
    return new IdColumn(header, rows.subList(0, rows.size() - 1), index);
  }

  /** Refuses a table in which another column could name the entities, too. */
  void requireNoOtherWith(Predicate<String> couldBeId) throws CommandFailure {
    for (TextRow row : rows) {
      for (int other = 0; other < row.cells().size(); other++) {
        String value = row.cell(other).value();
        if (other != index && value.lines().count() == 1 && couldBeId.test(value)) {
          throw CommandFailure.usage(
              "the columns %d and %d may both have the ids: name one with --ids-column"
                  .formatted(Math.min(index, other) + 1, Math.max(index, other) + 1));
        }
      }
    }
  }

  /** Leaves out the rows to which a column of types or persistence ids gives another type. */
  IdColumn ofType(String type, Consumer<String> notices) throws CommandFailure {
    int width = rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
    List<Integer> columns =
        IntStream.range(0, width).filter(it -> it != index && hasTypes(it, type)).boxed().toList();
    Predicate<TextRow> fits =
        row ->
            row.cell(index).value().startsWith(type + "|")
                || columns.stream()
                    .allMatch(it -> (row.cell(it).value() + "|").startsWith(type + "|"));
    List<TextRow> others = rows.stream().filter(fits.negate()).toList();
    if (others.isEmpty()) {
      return this;
    } else if (others.size() == rows.size()) {
      throw CommandFailure.usage(
          "no row has the type %s in the columns %s: check the type, or delete a column that means something else"
              .formatted(type, columns.stream().map(it -> it + 1).toList()));
    }
    notices.accept(
        "rows of other types are left out: %d, such as %s"
            .formatted(others.size(), others.get(0).shown()));
    return new IdColumn(header, rows.stream().filter(fits).toList(), index);
  }

  private boolean hasTypes(int column, String type) {
    return new IdColumn(header, rows, column)
            .name()
            .matches("(entity)?type(name|key)?s?|persistenceids?")
        || rows.stream().anyMatch(row -> row.cell(column).value().equalsIgnoreCase(type))
        || rows.stream()
            .allMatch(row -> row.cell(column).value().endsWith("|" + row.cell(index).value()));
  }

  /** An id with a separator and without quotes would be cut, and might name another entity. */
  void requireWholeRows() throws CommandFailure {
    int width = header.map(it -> it.cells().size()).orElse(Integer.MAX_VALUE);
    for (TextRow row : rows) {
      if (row.cells().stream().skip(width).anyMatch(it -> !it.value().isEmpty())) {
        throw CommandFailure.usage(
            row.shown()
                + " has more cells than the header: put a cell that has the separator in double"
                + " quotes");
      } else if (row.cell(index).value().isEmpty()) {
        throw CommandFailure.usage(
            "%s has no id in column %d: delete the line, or name another column with --ids-column"
                .formatted(row.shown(), index + 1));
      }
    }
  }

  /** Quotes that only some ids have, and that no spreadsheet would add, may belong to those ids. */
  void requireSameQuotes() throws CommandFailure {
    if (cells().stream().allMatch(Cell::isQuoted)) {
      return;
    }
    for (TextRow row : rows) {
      Cell cell = row.cell(index);
      boolean needsQuotes = cell.value().matches("(?s).*[,;\"\\s].*");
      if (cell.isIn("'") || (cell.isIn("\"") && header.isEmpty() && !needsQuotes)) {
        throw CommandFailure.usage(
            row.shown()
                + " has quotes that other lines lack. If they belong to the id, add --ids-as lines;"
                + " if not, add --ids-column "
                + (index + 1));
      }
    }
  }
}
