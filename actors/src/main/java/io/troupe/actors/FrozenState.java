package io.troupe.actors;

import java.io.IOException;
import java.io.InputStream;

/**
 * An unchanging view of the state of a {@link DiskStateMachine}, to be sent to other replicas. It
 * is used by one thread at a time, concurrently with the state machine.
 */
@FunctionalInterface
public interface FrozenState extends AutoCloseable {
  /** Returns the whole state from its start, the same bytes each time. */
  InputStream newStream() throws IOException;

  /** Releases the view's resources. No stream is read afterwards. */
  @Override
  default void close() {}
}
