package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;
import java.util.Optional;

/**
 * The ballots of one incarnation of a proposer, under the former name.
 *
 * @deprecated Use {@link OwnBallots}.
 */
@Deprecated
public final class Rounds {
  /** See {@link OwnBallots.Reserving}. */
  public interface Reserving {
    void reserve(long incarnation, long upTo);
  }

  private final OwnBallots ballots;

  public Rounds(
      NodeId self,
      ReservedRounds reserved,
      long incarnation,
      int reservation,
      Reserving reserving) {
    this.ballots = new OwnBallots(self, reserved, incarnation, reservation, reserving::reserve);
  }

  public Optional<Ballot> next(Ballot seen) {
    return ballots.next(seen);
  }

  public Optional<Ballot> next(Ballot seen, int skipped) {
    return ballots.next(seen, skipped);
  }

  @Override
  public String toString() {
    return ballots.toString();
  }
}
