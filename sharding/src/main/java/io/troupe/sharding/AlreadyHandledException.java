package io.troupe.sharding;

/**
 * The command with this key was handled before, and its reply is not known. Troupe stores a reply
 * that the effect gives with {@code reply} or {@code thenReply}, if it has a serializer and takes
 * at most 64 KiB. A reply from {@code thenRun}, or a later one, comes too late to be stored. If
 * this node cannot deserialize the stored reply, the cause says why.
 */
public final class AlreadyHandledException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean hasPersisted;

  public AlreadyHandledException(String message, boolean hasPersisted) {
    super(message);
    this.hasPersisted = hasPersisted;
  }

  /**
   * Returns whether the command's own effect has persisted events or a state. If not, a later
   * message may still have done the command's work.
   */
  public boolean hasPersisted() {
    return hasPersisted;
  }
}
