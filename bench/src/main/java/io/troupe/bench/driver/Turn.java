package io.troupe.bench.driver;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** One run: a contestant under the load of a cell. Rounds count from 1. */
record Turn(Cell cell, String name, int round) {

  /** Returns a name for the files of this run. */
  String fileName() {
    return name + "-" + cell.toString().replace(" ", "") + "-round" + round;
  }

  @Override
  public String toString() {
    return name + " " + cell + (round > 1 ? " round " + round : "");
  }

  /**
   * Returns all runs in the order in which to make them: all take turns within each cell, and every
   * other round turns their order around, so that a slow drift of the machine favours none.
   */
  static List<Turn> interleaved(List<Cell> cells, List<String> names, int rounds) {
    List<String> turned = new ArrayList<>(names);
    Collections.reverse(turned);
    List<Turn> turns = new ArrayList<>();
    for (Cell cell : cells) {
      for (int round = 1; round <= rounds; round++) {
        for (String name : round % 2 == 1 ? names : turned) {
          turns.add(new Turn(cell, name, round));
        }
      }
    }
    return turns;
  }
}
