package io.troupe.actors.spi;

/**
 * A {@link io.troupe.actors.DiskStateMachine} cannot apply a command, because the command refers to
 * data that other replicas have got beside the log, and this one lacks. The replica starts again
 * with a new machine, and receives the leader's state.
 */
public final class CopyNeededException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public CopyNeededException(String message) {
    super(message, null, false, false);
  }
}
