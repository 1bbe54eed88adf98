package io.troupe.bench.driver;

import java.util.Arrays;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A figure in pairs of turns, one without and one with something. */
public final class Pairs {
  private final double[] without;
  private final double[] with;

  /** Measures the turns. Every other pair has them the other way round, so that no drift counts. */
  public Pairs(int count, DoubleSupplier turnWithout, DoubleSupplier turnWith) {
    this.without = new double[count];
    this.with = new double[count];
    for (int pair = 0; pair < count; pair++) {
      if (pair % 2 == 0) {
        without[pair] = turnWithout.getAsDouble();
      }
      with[pair] = turnWith.getAsDouble();
      if (pair % 2 == 1) {
        without[pair] = turnWithout.getAsDouble();
      }
    }
  }

  public double meanWithout() {
    return Arrays.stream(without).average().orElseThrow();
  }

  public double meanWith() {
    return Arrays.stream(with).average().orElseThrow();
  }

  /** Returns a value for each pair, computed from its figures without and with. */
  public DoubleStream map(DoubleBinaryOperator ofPair) {
    return IntStream.range(0, with.length)
        .mapToDouble(i -> ofPair.applyAsDouble(without[i], with[i]));
  }
}
