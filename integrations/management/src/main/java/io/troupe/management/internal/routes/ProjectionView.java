package io.troupe.management.internal.routes;

import io.troupe.management.spi.Call;
import io.troupe.sharding.spi.ProjectionStatus;
import java.util.Locale;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;
import org.jspecify.annotations.Nullable;

/**
 * One worker of a projection, as JSON.
 *
 * @param offset a text, as JavaScript would round the number; null at the beginning
 * @param lag null if it is not known
 * @param next the first event that a failing worker has not handled
 */
record ProjectionView(
    String name,
    String key,
    String state,
    @Nullable String offset,
    @Nullable String node,
    @Nullable String failure,
    @Nullable LagView lag,
    @Nullable NextView next) {

  record NextView(String persistenceId, long sequenceNr, String offset) {}

  record LagView(long waiting, boolean more, long millis) {}

  static ProjectionView of(ProjectionStatus status) {
    return new ProjectionView(
        status.name(),
        status.key(),
        status.state().name().toLowerCase(Locale.ROOT),
        status.offset().map(ProjectionView::shown).orElse(null),
        status.node().orElse(null),
        status.failure().orElse(null),
        status
            .lag()
            .map(it -> new LagView(it.waiting(), it.hasMore(), it.age().toMillis()))
            .orElse(null),
        status
            .next()
            .map(
                it -> new NextView(it.persistenceId(), it.sequenceNr(), Long.toString(it.offset())))
            .orElse(null));
  }

  /** Leaves out what may name a user: the text of the failure, and the next event. */
  ProjectionView withoutData() {
    return new ProjectionView(
        name, key, state, offset, node, failure == null ? null : Call.HIDDEN, lag, null);
  }

  /** An offset that is a text may be long, and is the application's own. */
  private static String shown(Object offset) {
    return switch (offset) {
      case Sequence sequence -> Long.toString(sequence.value());
      case TimeBasedUUID uuid -> uuid.value().toString();
      case String _ -> "(a text)";
      default -> offset.toString();
    };
  }
}
