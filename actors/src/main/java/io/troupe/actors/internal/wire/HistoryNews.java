package io.troupe.actors.internal.wire;

import java.util.List;

/**
 * The histories that the sender of an envelope knows, and its receiver has not confirmed. The
 * sender numbers the changes of its histories as editions, from 1 in each run. Level 5.
 *
 * @param edition the sender's latest
 * @param heard the edition of the receiver up to which the sender has all changes
 * @param count that of the sender's own run; it grows without a new edition
 * @param after the edition that the histories continue
 * @param upTo the edition to which they lead
 * @param histories take at most {@link #MAX_BYTES}; mostly there are none
 */
public record HistoryNews(
    long edition, long heard, long count, long after, long upTo, List<RunHistory> histories) {
  /** This fits into a frame of Artery beside the largest items. */
  public static final int MAX_BYTES = 32 << 10;

  public HistoryNews {
    histories = List.copyOf(histories);
  }
}
