package io.troupe.bench.driver;

import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** Draws panels of lines above each other, over one horizontal axis, as SVG. */
public final class Plot {
  private static final int LEFT = 70;
  private static final int WIDTH = 760;
  private static final int HEIGHT = 150;
  private static final int GAP = 44;
  private static final int NAME_WIDTH = 100;
  private static final int MAX_MARKED_POINTS = 30;
  private static final List<String> COLOURS =
      List.of("#1f6fb2", "#c2571a", "#2b8a3e", "#7048a8", "#555555");

  /** An axis that reaches from its first mark to its last. */
  public record Axis(List<Double> marks, boolean isLogarithmic) {
    /** Returns an axis from 0, with round marks. */
    public static Axis upTo(double most) {
      double unit = Math.pow(10, Math.floor(Math.log10(most)));
      double step = most / unit > 5 ? 2 * unit : most / unit > 2 ? unit : unit / 2;
      int steps = (int) Math.ceil(most / step);
      return new Axis(IntStream.rangeClosed(0, steps).mapToObj(i -> i * step).toList(), false);
    }

    /** Returns a place from 0 to 1. A value beyond the axis is at its end. */
    private double place(double value) {
      double first = scaled(marks.get(0));
      double length = scaled(marks.get(marks.size() - 1)) - first;
      return length == 0 ? 0.5 : Math.max(0, Math.min(1, (scaled(value) - first) / length));
    }

    private double scaled(double value) {
      return isLogarithmic ? Math.log(value) : value;
    }
  }

  /** A line through the values at some places of the horizontal axis. */
  public record Line(String name, SortedMap<Double, Double> points) {}

  private final StringBuilder svg = new StringBuilder();
  private final Axis across;
  private int bottom;

  public Plot(Axis across) {
    this.across = across;
  }

  /** Adds a panel below the others. A line has the colour of its place in the list. */
  public Plot panel(String title, Axis up, List<Line> lines) {
    bottom += GAP + HEIGHT;
    int top = bottom - HEIGHT;
    add("<text x='%d' y='%d' font-weight='bold'>%s</text>%n", LEFT, top - 12, title);
    across
        .marks()
        .forEach(mark -> add("<path d='M%.0f %dv%d' stroke='#eee'/>%n", x(mark), top, HEIGHT));
    for (double mark : up.marks()) {
      add("<path d='M%d %.0fh%d' stroke='#ddd'/>%n", LEFT, y(up, mark), WIDTH);
      add(
          "<text x='%d' y='%.0f' text-anchor='end'>%s</text>%n",
          LEFT - 8, y(up, mark) + 4, label(mark));
    }
    for (int place = 0; place < lines.size(); place++) {
      String colour = COLOURS.get(place % COLOURS.size());
      int end = LEFT + WIDTH - (lines.size() - 1 - place) * NAME_WIDTH;
      add(
          "<text x='%d' y='%d' text-anchor='end' fill='%s'>%s</text>%n",
          end, top - 12, colour, lines.get(place).name());
      draw(lines.get(place).points(), up, colour);
    }
    return this;
  }

  private void draw(SortedMap<Double, Double> points, Axis up, String colour) {
    add("<polyline fill='none' stroke='%s' points='", colour);
    points.forEach((at, value) -> add("%.1f,%.1f ", x(at), y(up, value)));
    add("'/>%n");
    if (points.size() <= MAX_MARKED_POINTS) {
      points.forEach((at, value) ->
          add("<circle cx='%.1f' cy='%.1f' r='3' fill='%s'/>%n", x(at), y(up, value), colour));
    }
  }

  /** Labels the horizontal axis, and returns the whole picture. */
  public String finish(String title) {
    String centred = "<text x='%.0f' y='%d' text-anchor='middle'>%s</text>%n";
    across.marks().forEach(mark -> add(centred, x(mark), bottom + GAP / 2, label(mark)));
    add(centred, LEFT + WIDTH / 2.0, bottom + GAP, title);
    return """
    <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %s %s' font-family='sans-serif' font-size='13'>
    <rect width='100%%' height='100%%' fill='white'/>
    %s</svg>
    """
        .formatted(LEFT + WIDTH + GAP, bottom + GAP * 3 / 2, svg);
  }

  private static String label(double mark) {
    return NumberFormat.getInstance(Locale.ROOT).format(mark);
  }

  private double x(double value) {
    return LEFT + WIDTH * across.place(value);
  }

  private double y(Axis up, double value) {
    return bottom - HEIGHT * up.place(value);
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values));
  }
}
