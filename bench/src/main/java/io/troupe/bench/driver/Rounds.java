package io.troupe.bench.driver;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Has entries take turns, and repeats a round that other processes have disturbed. */
public final class Rounds {
  static final int MAX_ATTEMPTS = 4;

  /** Measures one turn. Its {@link Figure#OTHERS_PERCENT} says whether the turn was disturbed. */
  public interface Measurement<E> {
    MeasuredRun of(E entry) throws RunFailed, IOException;
  }

  private final int maxOthersPercent;
  private int roundsDone;

  public Rounds(int maxOthersPercent) {
    this.maxOthersPercent = maxOthersPercent;
  }

  /** Gives each entry a turn in each of so many rounds, and returns the turns. */
  public <E> Map<E, List<MeasuredRun>> compare(
      int rounds, List<E> entries, Measurement<E> measurement) throws RunFailed, IOException {
    Map<E, List<MeasuredRun>> turns = new LinkedHashMap<>();
    entries.forEach(entry -> turns.put(entry, new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      List<E> order = new ArrayList<>(entries);
      if (roundsDone++ % 2 == 1) {
        Collections.reverse(order); // so that a slow drift of the machine favours none
      }
      Map<E, MeasuredRun> runs = undisturbedRound(order, measurement);
      turns.forEach((entry, earlier) -> earlier.add(runs.get(entry)));
    }
    return turns;
  }

  private <E> Map<E, MeasuredRun> undisturbedRound(List<E> order, Measurement<E> measurement)
      throws RunFailed, IOException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Map<E, MeasuredRun> round = new LinkedHashMap<>();
      for (E entry : order) {
        MeasuredRun run = measurement.of(entry);
        if (run.get(Figure.OTHERS_PERCENT) > maxOthersPercent) {
          System.err.println("that turn was disturbed, so its round does not count");
          break;
        }
        round.put(entry, run);
      }
      if (round.size() == order.size()) {
        return round;
      }
    }
    throw new RunFailed(
        "other processes have disturbed %d rounds in a row: end them, or raise --max-others"
            .formatted(MAX_ATTEMPTS));
  }

  /**
   * Adds {@link Figure#OTHERS_PERCENT} to turns that start and end their own processes, and prints
   * each turn. Others are all processes that do not stem from this JVM. Needs Linux.
   */
  public static <E> Measurement<E> withOthers(Measurement<E> measurement) {
    return entry -> {
      ResourceUse before = ResourceUse.now();
      double childrenBefore = ProcessUse.cpuSecondsOfChildren();
      MeasuredRun run = measurement.of(entry);
      double childrenNanos = (ProcessUse.cpuSecondsOfChildren() - childrenBefore) * 1e9;
      ResourceUse used = ResourceUse.now().minus(before);
      double coreNanos = Runtime.getRuntime().availableProcessors() * (double) used.wallNanos();
      double others = Math.max(0, used.shareOfOthers() - childrenNanos / coreNanos);
      MeasuredRun judged = run.with(Figure.OTHERS_PERCENT, 100 * others);
      System.err.println(entry + ": " + judged);
      return judged;
    };
  }
}
