package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Sample;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The turns of one contestant at fixed rates, and the search for its highest rate. */
final class LatencyCurve {
  /** A contestant keeps a rate if the median of its turns' p99 is below this. */
  static final int LIMIT_MILLIS = 100;

  /** One missed rate may be due to a single pause. */
  private static final int MAX_MISSED_IN_A_ROW = 2;

  private final NavigableMap<Integer, List<MeasuredRun>> turnsByRate = new TreeMap<>();

  void add(int rate, List<MeasuredRun> turns) {
    turnsByRate.put(rate, turns);
  }

  /** Returns the highest rate that was kept, or 0. */
  int highestKept() {
    return turnsByRate.entrySet().stream()
        .filter(turns -> Sample.of(turns.getValue(), Figure.P99_MILLIS).median() < LIMIT_MILLIS)
        .mapToInt(Map.Entry::getKey)
        .max()
        .orElse(0);
  }

  /** Returns the next rate above the highest kept one, if any was tried. */
  private Optional<Integer> nextMissed() {
    return Optional.ofNullable(turnsByRate.higherKey(highestKept()));
  }

  /** Returns whether a higher rate is worth trying. A single pause does not raise the median. */
  boolean mayKeepMore() {
    Collection<List<MeasuredRun>> missed = turnsByRate.tailMap(highestKept(), false).values();
    return missed.size() < MAX_MISSED_IN_A_ROW
        && missed.stream()
            .allMatch(turns -> Sample.of(turns, Figure.P50_MILLIS).median() < LIMIT_MILLIS);
  }

  /** Returns a rate between the highest kept one and the next, if there are both. */
  Optional<Integer> rateBetween() {
    int kept = highestKept();
    return nextMissed().map(missed -> (kept + missed) / 2).filter(rate -> kept > 0 && rate > kept);
  }

  /** Returns the median of a figure at a rate, unless that rate was not offered. */
  Optional<Double> median(int rate, Figure figure) {
    return Optional.ofNullable(turnsByRate.get(rate)).map(it -> Sample.of(it, figure).median());
  }
}
