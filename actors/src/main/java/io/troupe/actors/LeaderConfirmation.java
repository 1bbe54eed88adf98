package io.troupe.actors;

import org.apache.pekko.annotation.InternalApi;

/**
 * A quorum's answer about a leader, see {@link
 * io.troupe.actors.spi.HostedGroup#confirmLeader(long)}.
 *
 * @param leads whether the node led in the term that was asked for
 * @param aloneUntilNanos until when no other node leads the group, by {@link System#nanoTime}; in
 *     the past if that is not certain. Without {@code troupe.raft.leases} it is always in the past.
 */
@InternalApi
public record LeaderConfirmation(boolean leads, long aloneUntilNanos) {
  /** The node does not lead in that term. */
  public static final LeaderConfirmation NO = new LeaderConfirmation(false, Long.MIN_VALUE);
}
