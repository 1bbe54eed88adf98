package io.troupe.bench.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The report of a command, in Markdown and in the shape of the manual's page on performance. */
public final class Page {

  private final List<Supplier<String>> blocks = new ArrayList<>();

  /** Adds a paragraph. */
  public void note(String text) {
    blocks.add(() -> text);
  }

  /** Adds a table, which may get its rows later. Without a row, the heading is left out too. */
  public Table section(String heading, Table table) {
    blocks.add(() -> table.toString().isEmpty() ? "" : "## " + heading + "\n\n" + table);
    return table;
  }

  /** Returns a count as it is, and any other figure with two or more digits. */
  public static String number(double value) {
    String format = "%.2f";
    if (value >= 10 || value == Math.rint(value)) {
      format = "%,.0f";
    } else if (value >= 2) {
      format = "%.1f";
    }
    return String.format(Locale.ROOT, format, value);
  }

  /** Returns the median of some ratios, and their range if they differ; nothing if undefined. */
  public static String ratio(Sample ratios) {
    if (!Double.isFinite(ratios.median())) {
      return "";
    }
    String least = number(ratios.percentile(0));
    String most = number(ratios.percentile(100));
    return least.equals(most)
        ? least
        : number(ratios.median()) + " (" + least + " to " + most + ")";
  }

  @Override
  public String toString() {
    return blocks.stream()
        .map(block -> block.get().strip())
        .filter(block -> !block.isEmpty())
        .map(block -> block + "\n\n")
        .collect(Collectors.joining());
  }
}
