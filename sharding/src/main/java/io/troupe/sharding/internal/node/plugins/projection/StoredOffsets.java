package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.sharding.internal.proto.projection.Handled;
import io.troupe.sharding.internal.proto.projection.Position;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;

/** Puts offsets into positions, and takes them out. */
public final class StoredOffsets {
  private static final int MAX_TEXT_LENGTH = 10_000;

  private StoredOffsets() {}

  public static Optional<Object> of(Position position) {
    return switch (position.getOffsetCase()) {
      case SEQUENCE -> Optional.of(Offset.sequence(position.getSequence()));
      case TIME_BASED_UUID ->
          Optional.of(Offset.timeBasedUUID(UUID.fromString(position.getTimeBasedUuid())));
      case TEXT -> Optional.of(position.getText());
      case LONG_VALUE -> Optional.of(position.getLongValue());
      case INT_VALUE -> Optional.of(position.getIntValue());
      case OFFSET_NOT_SET -> Optional.empty();
    };
  }

  /**
   * Checks that an offset can be stored.
   *
   * @throws IllegalArgumentException if it cannot
   */
  public static void require(Object offset) {
    switch (offset) {
      case String text when text.length() > MAX_TEXT_LENGTH ->
          throw new IllegalArgumentException(
              "an offset has %d characters: Troupe stores at most %d"
                  .formatted(text.length(), MAX_TEXT_LENGTH));
      case Sequence _, TimeBasedUUID _, String _, Long _, Integer _ -> {}
      case Offset none when Offset.noOffset().equals(none) -> {}
      default ->
          throw new IllegalArgumentException(
              ("Troupe cannot store an offset of %s: let the SourceProvider give a Sequence, a"
                      + " TimeBasedUUID, a String, a Long or an Integer")
                  .formatted(offset.getClass()));
    }
  }

  /** Returns the position of a worker that has handled all up to an offset. */
  public static Position.Builder movedTo(Position position, Object offset) {
    require(offset);
    Position.Builder moved = position.toBuilder().clearOffset().clearFailure().setIsBegun(true);
    switch (offset) {
      case Sequence sequence -> {
        List<Handled> ahead =
            position.getAheadList().stream()
                .filter(it -> it.getOffset() > sequence.value())
                .toList();
        moved.setSequence(sequence.value()).clearAhead().addAllAhead(ahead);
      }
      case TimeBasedUUID uuid -> moved.setTimeBasedUuid(uuid.value().toString());
      case String text -> moved.setText(text);
      case Long number -> moved.setLongValue(number);
      case Integer number -> moved.setIntValue(number);
      default -> {} // NoOffset
    }
    return moved;
  }

  /** Returns whether an earlier slice range has handled what a slice has at this offset. */
  public static boolean isHandledAhead(Position position, int slice, long offset) {
    return position.getAheadList().stream()
        .anyMatch(it ->
            it.getMinSlice() <= slice && slice <= it.getMaxSlice() && offset <= it.getOffset());
  }
}
