package io.troupe.actors.spi;

import io.troupe.actors.Codec;
import java.util.Optional;

/**
 * A codec of commands by which a leader puts a command of its own in front of its clients'
 * commands. This preface shares their frame, so no replica applies the clients' commands without
 * it.
 */
public interface PrefacingCodec<C> extends Codec<C> {
  /**
   * Returns the preface of a frame, if the frame needs one. The leader calls this before it
   * proposes any frame, on a thread of consensus. The frame may still be refused or lost. A preface
   * must take at most 64 bytes, and nobody gets its reply.
   *
   * @param term in which this node leads
   * @param firstIndex where the frame begins in the log
   */
  Optional<C> preface(long term, long firstIndex);
}
