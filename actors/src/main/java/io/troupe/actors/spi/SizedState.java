package io.troupe.actors.spi;

/**
 * A {@link io.troupe.actors.DiskStateMachine} that knows its size, so that its log can be kept in
 * proportion. Whoever runs one must call {@link ReplicaHost#setLogRoom} when the disk fills.
 */
public interface SizedState {
  /** Returns about how many bytes the state has. Called often, on the machine's thread. */
  long sizeBytes();
}
