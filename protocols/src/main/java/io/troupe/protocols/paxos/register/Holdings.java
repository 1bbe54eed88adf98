package io.troupe.protocols.paxos.register;

import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.Proposal;
import java.util.List;
import java.util.Optional;

/**
 * A part of what an acceptor holds, in the order of the keys, for one that has lost its memory.
 *
 * @param highest the largest ballot that it has promised for any key
 * @param after the key that these follow
 * @param accepted its latest proposals; keys for which it has accepted nothing are left out
 * @param isLast whether it holds none that follow these
 */
public record Holdings(
    Ballot highest, Optional<RegisterKey> after, List<Accepted> accepted, boolean isLast) {
  /** The latest proposal that was accepted for a key. */
  public record Accepted(RegisterKey key, Proposal<RegisterState> proposal) {}

  public Holdings {
    accepted = List.copyOf(accepted);
  }
}
