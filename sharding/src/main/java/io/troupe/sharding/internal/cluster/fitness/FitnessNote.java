package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.protocols.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that a node tells another node about itself, in a question and in an answer alike.
 *
 * @param askedNanos the time of the question by the asker's clock; an answer repeats it
 * @param lateMillis see {@link Lateness#oftenMillis}
 * @param reached the nodes that the sender reaches, also guests and itself
 */
record FitnessNote(
    NodeId sender,
    boolean isQuestion,
    long askedNanos,
    long lateMillis,
    FitnessVerdict standing,
    Set<NodeId> reached) {
  static final String TOPIC = "fitness-1";

  /** A note must fit into one message, so further nodes are left out. */
  private static final int MAX_NODES = 360;

  private static final int FIELDS = 7;

  String write() {
    return String.join(
        " ",
        isQuestion ? "asks" : "answers",
        Long.toString(askedNanos),
        Long.toString(lateMillis),
        Integer.toString(standing.handicap().missed()),
        Boolean.toString(standing.handicap().isStarved()),
        Boolean.toString(standing.isOnProbation()),
        reached.stream()
            .sorted()
            .limit(MAX_NODES)
            .map(NodeId::value)
            .collect(Collectors.joining(",")));
  }

  /** Skips further fields. Returns nothing if the text is no note. */
  static Optional<FitnessNote> read(NodeId sender, String text) {
    String[] fields = text.split(" ", FIELDS + 1);
    if (fields.length < FIELDS) {
      return Optional.empty();
    }
    try {
      Handicap handicap =
          new Handicap(Integer.parseInt(fields[3]), Boolean.parseBoolean(fields[4]));
      return Optional.of(
          new FitnessNote(
              sender,
              fields[0].equals("asks"),
              Long.parseLong(fields[1]),
              Long.parseLong(fields[2]),
              new FitnessVerdict(handicap, Boolean.parseBoolean(fields[5])),
              Stream.of(fields[6].split(",", MAX_NODES))
                  .map(NodeId::new)
                  .collect(Collectors.toUnmodifiableSet())));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
