package io.troupe.sharding.internal.cluster.downing;

/**
 * The reasons for which a member downs itself, the most urgent first. {@link Situation} decides
 * whether one holds, and {@link Downing} counts how long it has.
 */
public enum Ending {
  SINGLETON(0, "it is cut off or may have been removed, so its singletons may run twice"),
  REMOVED(0, "it was removed, or is in quarantine with the majority"),
  APART(
      1,
      "it was removed, is quarantined or is in another Pekko Cluster, and the store can do without"
          + " it"),
  BLOCKS_MAJORITY(1, "it is quarantined by a node that it needs for a majority"),
  /** In this time the other member may end, and be downed. */
  NO_REPLICAS(3, "only a restart ends its quarantine, and it has no replicas");

  private final int patience;
  private final String words;

  Ending(int patience, String words) {
    this.patience = patience;
    this.words = words;
  }

  /** Returns how many times {@code down-after} the reason must last. */
  int patience() {
    return patience;
  }

  /** Returns the reason for the log. */
  public String words() {
    return words;
  }
}
