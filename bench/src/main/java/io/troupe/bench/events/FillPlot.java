package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import java.util.List;
import java.util.Locale;

/** Draws the samples of a fill over the size of the store, as SVG: one panel for each figure. */
final class FillPlot {
  private static final int LEFT = 70;
  private static final int WIDTH = 760;
  private static final int HEIGHT = 110;
  private static final int GAP = 44;
  private static final int MAX_TICKS = 10;

  private final StringBuilder svg = new StringBuilder();
  private final List<MeasuredRun> samples;
  private final int gigabytes;
  private int bottom;

  private FillPlot(List<MeasuredRun> samples, int gigabytes) {
    this.samples = samples;
    this.gigabytes = gigabytes;
  }

  static String of(List<MeasuredRun> samples, int gigabytes) {
    FillPlot plot = new FillPlot(samples, gigabytes);
    plot.panel("events a second", Figure.RATE, "#1f6fb2");
    plot.panel("slowest write, ms", Figure.MAX_MILLIS, "#c2571a");
    plot.panel("slowest read, ms", Figure.READ_MILLIS, "#2b8a3e");
    plot.panel("longest silence of the node, ms", Figure.SILENCE_MILLIS, "#7048a8");
    for (int size = 0; size <= gigabytes; size += Math.max(1, gigabytes / MAX_TICKS)) {
      plot.add(
          "<text x='%.0f' y='%d' text-anchor='middle'>%d GB</text>%n",
          plot.x(size), plot.bottom + GAP / 2, size);
    }
    return """
    <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %s %s' font-family='sans-serif' font-size='13'>
    <rect width='100%%' height='100%%' fill='white'/>
    %s</svg>
    """
        .formatted(LEFT + WIDTH + GAP, plot.bottom + GAP, plot.svg);
  }

  private void panel(String title, Figure figure, String colour) {
    bottom += GAP + HEIGHT;
    double max = samples.stream().mapToDouble(run -> run.get(figure)).reduce(1, Math::max);
    double unit = Math.pow(10, Math.floor(Math.log10(max)));
    double top = Math.ceil(max / unit) * unit;
    add("<text x='%d' y='%d' font-weight='bold'>%s</text>%n", LEFT, bottom - HEIGHT - 10, title);
    for (int half = 0; half <= 2; half++) {
      int y = bottom - half * HEIGHT / 2;
      add("<path d='M%d %dh%d' stroke='#ddd'/>%n", LEFT, y, WIDTH);
      add("<text x='%d' y='%d' text-anchor='end'>%,.0f</text>%n", LEFT - 8, y + 4, top * half / 2);
    }
    add("<polyline fill='none' stroke='%s' points='", colour);
    for (MeasuredRun run : samples) {
      add("%.1f,%.0f ", x(run.get(Figure.GIGABYTES)), bottom - HEIGHT * run.get(figure) / top);
    }
    add("'/>%n");
  }

  private double x(double size) {
    return LEFT + WIDTH * size / gigabytes;
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values));
  }
}
