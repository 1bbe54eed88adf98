package io.troupe.actors;

/**
 * A change of members did not succeed; the message says why, and what to do. Troupe always throws
 * one of the subclasses: {@link Refused} if nothing was changed, {@link Unknown} if it cannot tell.
 */
public sealed class MembersChangeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MembersChangeException(String message) {
    super(message);
  }

  /** The call has changed nothing, and never will. */
  public static final class Refused extends MembersChangeException {
    private static final long serialVersionUID = 1L;

    public Refused(String message) {
      super(message);
    }
  }

  /**
   * The change may have been carried out, may be carried out later, or never. Look at the status
   * before you rely on either.
   */
  public static final class Unknown extends MembersChangeException {
    private static final long serialVersionUID = 1L;

    public Unknown(String message) {
      super(message);
    }
  }
}
