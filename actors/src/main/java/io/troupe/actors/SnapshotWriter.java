package io.troupe.actors;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes a state as it was when the snapshot was taken. Called at most once, possibly on another
 * thread.
 */
@FunctionalInterface
public interface SnapshotWriter {
  /** Writes the state. Troupe buffers, checksums, syncs and closes the stream. */
  void writeTo(OutputStream out) throws IOException;
}
