package io.troupe.protocols.ring;

import java.util.List;
import java.util.Optional;

/**
 * Holds the next table, and the moves that lead to it.
 *
 * @param before the table that was planned from; empty for the first
 * @param table what to publish; {@code before} itself if nothing has to change
 * @param moves by shard
 * @param report what could not be done as asked
 */
public record ShardPlan(
    Optional<ShardTable> before, ShardTable table, List<Move> moves, PlacementReport report) {
  public ShardPlan {
    moves = List.copyOf(moves);
  }

  /** Returns how many replicas have to be copied to a node that does not have them. */
  public long copies() {
    return moves.stream().filter(Move::copies).count();
  }
}
