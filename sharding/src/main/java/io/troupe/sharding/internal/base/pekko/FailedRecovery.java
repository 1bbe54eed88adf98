package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.RecoveryMessages;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.SnapshotProtocol;
import scala.jdk.javaapi.OptionConverters;

/**
 * A recovery that has failed by the actor's own data or code. A timeout or another failure of the
 * store is none.
 *
 * @param cause of bounded length
 */
public record FailedRecovery(String persistenceId, Position position, String cause) {

  private static final int MAX_CAUSE_CHARS = 400;
  private static final int MAX_CAUSES = 16;

  /** The steps of a recovery in which the application's code runs. */
  public enum Step {
    SNAPSHOT,
    EVENT,
    STATE,
    COMPLETION;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A step, with its sequence number or revision. */
  public record Position(Step step, long number) {}

  /** A suppressed exception, so that the actor still gets the exception of its serializer. */
  private static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1L;

    private final Step step;
    private final long number;

    private Unreadable(Step step, long number) {
      super("the " + step + " with the number " + number + " cannot be read", null, false, false);
      this.step = step;
      this.number = number;
    }
  }

  /** Notes in the exception of a serializer or an adapter which stored value it could not read. */
  public static void markUnreadable(Throwable thrown, Step step, long number) {
    if (unreadableIn(thrown).isEmpty()) { // one instance may be thrown again and again
      thrown.addSuppressed(new Unreadable(step, number));
    }
  }

  /** Returns the value that the store could not read; empty for all its other failures. */
  public static Optional<Position> unreadableIn(Throwable failure) {
    return causes(failure)
        .flatMap(cause -> Stream.of(cause.getSuppressed()))
        .filter(Unreadable.class::isInstance)
        .map(Unreadable.class::cast)
        .map(mark -> new Position(mark.step, mark.number))
        .findFirst();
  }

  /**
   * Returns the step that a message of a store begins; empty if the actor is not to blame for it.
   */
  static Optional<Position> positionOf(Object message) {
    return switch (RecoveryMessages.outOfBatch(message)) {
      case JournalProtocol.ReplayedMessage replayed ->
          Optional.of(new Position(Step.EVENT, replayed.persistent().sequenceNr()));
      case SnapshotProtocol.LoadSnapshotResult loaded ->
          OptionConverters.toJava(loaded.snapshot())
              .map(it -> new Position(Step.SNAPSHOT, it.metadata().sequenceNr()));
      case JournalProtocol.RecoverySuccess end ->
          Optional.of(new Position(Step.COMPLETION, end.highestSequenceNr()));
      default -> failureIn(message).flatMap(FailedRecovery::unreadableIn);
    };
  }

  static Optional<Throwable> failureIn(Object message) {
    return switch (RecoveryMessages.outOfBatch(message)) {
      case JournalProtocol.ReplayMessagesFailure failed -> Optional.of(failed.cause());
      case SnapshotProtocol.LoadSnapshotFailed failed -> Optional.of(failed.cause());
      default -> Optional.empty();
    };
  }

  /** Returns an exception and its root cause as a short text. */
  public static String describe(Throwable failure) {
    String text = textOf(failure);
    String root = textOf(causes(failure).reduce(failure, (outer, inner) -> inner));
    return text.contains(root)
        ? shortened(text, MAX_CAUSE_CHARS)
        : shortened(text, MAX_CAUSE_CHARS / 2)
            + ", caused by "
            + shortened(root, MAX_CAUSE_CHARS / 2);
  }

  private static String textOf(Throwable failure) {
    try {
      return failure.toString();
    } catch (RuntimeException inItsMessage) {
      return failure.getClass().getName();
    }
  }

  private static String shortened(String text, int max) {
    return text.length() <= max
        ? text
        : text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max)
            + "...";
  }

  /** Returns an exception and its causes. */
  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
