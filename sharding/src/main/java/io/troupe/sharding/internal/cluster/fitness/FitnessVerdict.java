package io.troupe.sharding.internal.cluster.fitness;

/**
 * The judgement of a node about itself as a leader.
 *
 * @param handicap the one that it seems to have, also if that has not lasted yet
 * @param isOnProbation whether it has had a lasting handicap lately
 */
public record FitnessVerdict(Handicap handicap, boolean isOnProbation) {
  public static final FitnessVerdict FIT = new FitnessVerdict(Handicap.NONE, false);

  /** A node that has not been heard, or has not compared itself with any other yet. */
  static final FitnessVerdict UNKNOWN =
      new FitnessVerdict(new Handicap(Integer.MAX_VALUE, false), false);
}
