package io.troupe.sharding;

/**
 * Says that a {@link View} is being built, so that a page would lack rows. Read again later. The
 * message has the progress, and names an entity whose rows cannot be made, if there is one.
 */
public final class ViewNotReadyException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final long done;
  private final long total;

  /** Creates the failure for a view that has the rows of {@code done} of {@code total} entities. */
  public ViewNotReadyException(String message, long done, long total) {
    super(message);
    this.done = done;
    this.total = total;
  }

  /** Returns how far the view is. Its total grows while the shards still list their entities. */
  public Progress progress() {
    return new Progress("entities", done, total);
  }
}
