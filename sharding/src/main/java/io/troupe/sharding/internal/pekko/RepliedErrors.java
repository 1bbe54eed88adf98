package io.troupe.sharding.internal.pekko;

import java.util.stream.Stream;
import org.apache.pekko.pattern.StatusReply;

/**
 * Tells an exception of Troupe that an entity has replied with from a failure of the ask itself. An
 * entity may pass on the failure of its own ask, which says nothing of the command that it answers.
 */
public final class RepliedErrors {
  private RepliedErrors() {}

  /** Adds a note to such an exception in a reply, and returns the reply. */
  static <R> StatusReply<R> marked(StatusReply<R> reply) {
    if (reply.isError()
        && reply.getError().getClass().getName().startsWith("io.troupe.")
        && !includes(reply.getError())) {
      reply.getError().addSuppressed(new Note());
    }
    return reply;
  }

  public static boolean includes(Throwable failure) {
    return Stream.of(failure.getSuppressed()).anyMatch(Note.class::isInstance);
  }

  private static final class Note extends Exception {
    private static final long serialVersionUID = 1L;

    private Note() {
      super("an entity has replied with this exception", null, false, false);
    }
  }
}
