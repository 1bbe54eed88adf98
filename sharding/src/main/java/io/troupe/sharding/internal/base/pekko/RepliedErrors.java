package io.troupe.sharding.internal.base.pekko;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.pekko.pattern.StatusReply;
import scala.util.Try;

/**
 * Tells an exception of Troupe that an entity has replied with from a failure of the ask itself. An
 * entity may pass on the failure of its own ask, which says nothing of the command that it answers.
 */
public final class RepliedErrors {
  private RepliedErrors() {}

  /** Adds a note to such an exception in a reply, and returns the reply. */
  static <R> R marked(R reply) {
    switch (reply) {
      case StatusReply<?> status when status.isError() -> mark(status.getError());
      case Throwable error -> mark(error);
      case null, default -> {}
    }
    return reply;
  }

  /** Does the same with an outcome, unless it is the ask's own failure. */
  static <R> Try<R> marked(Try<R> outcome, OpenAsk ask) {
    if (outcome.isSuccess() || !ask.hasFailedWith(outcome.failed().get())) {
      markReply(outcome);
    }
    return outcome;
  }

  /** Pekko makes a failure of a {@code Status.Failure}. */
  static void markReply(Try<?> outcome) {
    marked(outcome.isSuccess() ? outcome.get() : outcome.failed().get());
  }

  /** {@code AskFailure} looks into the exceptions in which stages wrap their failures. */
  private static void mark(Throwable error) {
    Throwable cause = error.getCause();
    if (cause != null
        && (error instanceof CompletionException || error instanceof ExecutionException)) {
      mark(cause);
    } else if (error.getClass().getName().startsWith("io.troupe.") && !hasNote(error)) {
      error.addSuppressed(new Note());
    }
  }

  public static boolean includes(Throwable failure) {
    MarkingPromise.markCompleted();
    return hasNote(failure);
  }

  private static boolean hasNote(Throwable failure) {
    return Stream.of(failure.getSuppressed()).anyMatch(Note.class::isInstance);
  }

  private static final class Note extends Exception {
    private static final long serialVersionUID = 1L;

    private Note() {
      super("an entity has replied with this exception", null, false, false);
    }
  }
}
