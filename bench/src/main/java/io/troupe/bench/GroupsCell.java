package io.troupe.bench;

import java.util.List;

/** So many groups, on which so many writes are under way. */
record GroupsCell(int groups, int outstanding) implements Results.Load {
  static final List<String> COLUMNS = List.of("groups", "outstanding");

  @Override
  public List<String> columns() {
    return List.of(String.valueOf(groups), String.valueOf(outstanding));
  }

  @Override
  public String toString() {
    return groups + " groups x " + outstanding;
  }
}
