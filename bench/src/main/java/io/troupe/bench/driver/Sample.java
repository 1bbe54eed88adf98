package io.troupe.bench.driver;

import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The values of one figure in several turns, of which there is at least one. */
public final class Sample {
  private final double[] sorted;

  public Sample(DoubleStream values) {
    this.sorted = values.sorted().toArray();
  }

  public static Sample of(List<MeasuredRun> runs, Figure figure) {
    return new Sample(runs.stream().mapToDouble(run -> run.get(figure)));
  }

  /** Returns the ratios of the turns that have the same place in both lists. */
  public static Sample ofRatios(List<MeasuredRun> ours, List<MeasuredRun> theirs, Figure figure) {
    return new Sample(
        IntStream.range(0, ours.size())
            .mapToDouble(i -> ours.get(i).get(figure) / theirs.get(i).get(figure)));
  }

  public double sum() {
    return DoubleStream.of(sorted).sum();
  }

  /** Returns the value in the middle, or the mean of the two in the middle. */
  public double median() {
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  /** Returns a value by its rank: 0 gives the least value, and 100 the largest. */
  public double percentile(int percent) {
    return sorted[Math.min(sorted.length * percent / 100, sorted.length - 1)];
  }
}
