package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.data.TextRow.Cell;
import java.util.List;
import java.util.Optional;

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
