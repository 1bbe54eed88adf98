package io.troupe.actors.internal.wire;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.Beat;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.DeadLetterSuppression;

/**
 * Everything that one gateway has for another at one moment, as one message of the transport. Items
 * are in the order in which they were handed over. Envelopes may be lost, duplicated, reordered and
 * delayed, so a lost one is not logged as a dead letter.
 *
 * @param from the node that sends
 * @param fromIncarnation the sender's, as in its {@link Hello}. Not negative
 * @param to the node meant: another may have taken its address
 * @param items possibly none; the sender bounds their bytes with {@link Item#encodedBytesAtMost}
 * @param beat asks the receiver's node for support, now and then
 * @param level the compatibility level that the sender uses, and that the items may be of
 * @param round confirms leaders
 * @param histories by which old copies of disks are noticed
 */
public record Envelope(
    NodeId from,
    long fromIncarnation,
    NodeId to,
    List<Item> items,
    Optional<Beat> beat,
    int level,
    SharedRound round,
    Optional<HistoryNews> histories)
    implements DeadLetterSuppression {
  /** Bytes that an envelope takes beyond its items and histories, at most. */
  public static final int OVERHEAD_BYTES = 288;

  public Envelope {
    items = List.copyOf(items);
    if (fromIncarnation < 0) {
      throw new IllegalArgumentException("incarnation must not be negative: " + fromIncarnation);
    }
  }

  /** Makes an envelope without histories. */
  public Envelope(
      NodeId from,
      long fromIncarnation,
      NodeId to,
      List<Item> items,
      Optional<Beat> beat,
      int level,
      SharedRound round) {
    this(from, fromIncarnation, to, items, beat, level, round, Optional.empty());
  }
}
