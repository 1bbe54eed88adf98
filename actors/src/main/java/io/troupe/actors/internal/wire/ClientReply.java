package io.troupe.actors.internal.wire;

import io.troupe.protocols.GroupId;

/**
 * The outcome of a {@link ClientRequest}.
 *
 * @param requestId the request's
 * @param group the request's
 */
public record ClientReply(long requestId, GroupId group, CarriedOutcome outcome) implements Item {
  @Override
  public int encodedBytesAtMost() {
    return Math.addExact(OVERHEAD_BYTES, outcome.payloadBytesAtMost());
  }

  @Override
  public Addressee addressee() {
    return Addressee.group(group);
  }
}
