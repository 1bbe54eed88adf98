package io.troupe.sharding.internal.cluster.fitness;

import java.util.Comparator;

/**
 * The reasons why a node is a bad leader; the lesser handicap is the better. A node that is slow
 * still serves all, so a missed node weighs more.
 *
 * @param missed the number of nodes that it does not reach, although most others do
 * @param isStarved whether its process runs much later than most others
 */
public record Handicap(int missed, boolean isStarved) implements Comparable<Handicap> {
  public static final Handicap NONE = new Handicap(0, false);

  /** That of a node that is about to end. It is no better than a node that has not been heard. */
  static final Handicap DOWNED = new Handicap(Integer.MAX_VALUE, false);

  private static final Comparator<Handicap> ORDER =
      Comparator.comparingInt(Handicap::missed).thenComparing(Handicap::isStarved);

  @Override
  public int compareTo(Handicap other) {
    return ORDER.compare(this, other);
  }
}
