package io.troupe.bench.driver;

import java.util.List;
import java.util.Locale;

/** The tables of the manual's page on performance, below a summary of who is ahead. */
public final class Page {
  private final Table summary = new Table().text("measure").text("ahead").column("by a factor of");
  private final StringBuilder sections = new StringBuilder();

  /** Adds a row to the summary, for a figure of which more is better. */
  public void compareRates(String measure, List<MeasuredRun> troupe, List<MeasuredRun> rival) {
    compare(measure, Sample.ofRatios(troupe, rival, Figure.RATE));
  }

  /** Adds a row to the summary, for a figure of which less is better. */
  public void compareCosts(
      String measure, Figure figure, List<MeasuredRun> troupe, List<MeasuredRun> rival) {
    compare(measure, Sample.ofRatios(rival, troupe, figure));
  }

  /**
   * Adds a row to the summary. Nobody is ahead if the rounds disagree.
   *
   * @param factors by which Troupe is better, one for each round
   */
  public void compare(String measure, Sample factors) {
    if (factors.percentile(0) > 1) {
      summary.row(measure, "Troupe", show(factors));
    } else if (factors.percentile(100) < 1) {
      summary.row(measure, "**the rival**", show(factors.inverse()));
    } else {
      summary.row(measure, "neither", show(factors));
    }
  }

  private static String show(Sample factors) {
    String median = String.format(Locale.ROOT, "%.1f", factors.median());
    boolean hasRange = factors.percentile(0) < factors.percentile(100);
    return hasRange ? median + factors.range(" (%.1f to %.1f)", 0, 100) : median;
  }

  /** Returns the median of a figure: with a decimal below 10, and otherwise without. */
  public static String median(List<MeasuredRun> turns, Figure figure) {
    double median = Sample.of(turns, figure).median();
    return String.format(Locale.ROOT, median < 10 ? "%.1f" : "%,.0f", median);
  }

  /** Adds a section. It is also printed at once, so that a later failure does not lose it. */
  public void section(String title, Object content) {
    String section = "## %s%n%n%s%n".formatted(title, content);
    System.err.print(section);
    sections.append(section);
  }

  @Override
  public String toString() {
    return summary + "\n" + sections;
  }
}
