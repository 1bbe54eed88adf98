package io.troupe.actors.internal.wire;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.protocols.paxos.PaxosMessage.Accept;
import io.troupe.protocols.paxos.PaxosMessage.Accepted;
import io.troupe.protocols.paxos.PaxosMessage.Chosen;
import io.troupe.protocols.paxos.PaxosMessage.Introduce;
import io.troupe.protocols.paxos.PaxosMessage.Introduced;
import io.troupe.protocols.paxos.PaxosMessage.Promise;
import io.troupe.protocols.paxos.Proposal;

/**
 * A message between two roles of single-decree Paxos. It needs no incarnation: ballots have one,
 * and an answer counts for its ballot only.
 */
public record PaxosItem(GroupId synod, PaxosMessage message) implements Item {
  private static final int BALLOT_BYTES = 96;

  /** No message has more ballots than two. */
  static final int BALLOTS_BYTES = 2 * BALLOT_BYTES;

  /** The name of a member and the number of its log. */
  private static final int MEMBER_BYTES = 80;

  @Override
  public int encodedBytesAtMost() {
    return Math.addExact(OVERHEAD_BYTES + BALLOTS_BYTES, valueBytes());
  }

  static int bytesOf(Introduction who) {
    return 2 * BALLOT_BYTES + who.standing().members().size() * MEMBER_BYTES;
  }

  private int valueBytes() {
    return switch (message) {
      case Promise promise ->
          promise.lastAccepted().proposal().map(PaxosItem::valueBytes).orElse(0);
      case Accept accept -> valueBytes(accept.proposal());
      case Accepted accepted -> valueBytes(accepted.proposal());
      case Chosen chosen -> valueBytes(chosen.proposal());
      case Introduce introduce -> bytesOf(introduce.who());
      case Introduced introduced ->
          bytesOf(introduced.who())
              + introduced
                  .state()
                  .flatMap(it -> it.lastAccepted().proposal())
                  .map(PaxosItem::valueBytes)
                  .orElse(0);
      default -> 0;
    };
  }

  private static int valueBytes(Proposal<Bytes> proposal) {
    return proposal.value().size();
  }

  @Override
  public Addressee addressee() {
    return Addressee.synod(synod);
  }
}
