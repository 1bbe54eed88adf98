package io.troupe.cli.data;

import io.troupe.cli.data.TextRow.Cell;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises the row of totals that people put below a table. */
final class TotalsRow {
  private static final Pattern LABEL =
      Pattern.compile(
          "(?i)(?:(?:grand |sub)?totals?|totale|sum|summe|gesamt|count)(?::|:? +(\\d{1,9}))?");
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,30}(?:[.,]\\d{1,30})?");

  private TotalsRow() {}

  static boolean isLabel(Cell cell) {
    return LABEL.matcher(cell.value()).matches();
  }

  /**
   * Returns whether a row has the sum of a column of the rows above, or its label has their number.
   * One row above proves nothing, as two entities may well have the same figure.
   */
  static boolean addsUp(TextRow last, Cell label, List<TextRow> above) {
    Matcher counted = LABEL.matcher(label.value());
    return (counted.matches() && String.valueOf(above.size()).equals(counted.group(1)))
        || (above.size() > 1
            && IntStream.range(0, last.cells().size())
                .anyMatch(column -> isSum(last.cell(column), above, column)));
  }

  private static boolean isSum(Cell cell, List<TextRow> above, int column) {
    BigDecimal sum =
        above.stream()
            .flatMap(row -> numberIn(row.cell(column)).stream())
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    return sum.signum() != 0 && numberIn(cell).filter(it -> it.compareTo(sum) == 0).isPresent();
  }

  private static Optional<BigDecimal> numberIn(Cell cell) {
    return Optional.of(cell.value())
        .filter(NUMBER.asMatchPredicate())
        .map(it -> new BigDecimal(it.replace(',', '.')));
  }
}
