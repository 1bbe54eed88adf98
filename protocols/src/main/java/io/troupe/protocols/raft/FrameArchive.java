package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.InternalApi;
import java.util.List;
import java.util.function.Supplier;

/** Holds the old frames of a log outside the heap, for as long as the replica runs. */
@InternalApi
@FunctionalInterface
public interface FrameArchive {
  /**
   * Takes consecutive frames, which follow those that it has.
   *
   * @return what reads them back. It may throw {@link java.io.UncheckedIOException}, after which
   *     the replica must be built anew
   */
  Supplier<List<Frame>> store(List<Frame> frames);
}
