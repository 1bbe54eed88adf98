package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/** The tags in the envelopes of queries by slices, which only Pekko 2 has. */
public final class EnvelopeTags {
  private static final int FIELDS_WITH_TAGS = 11;

  private static final @Nullable Constructor<?> WITH_TAGS =
      Stream.of(EventEnvelope.class.getConstructors())
          .filter(it -> it.getParameterCount() == FIELDS_WITH_TAGS)
          .findAny()
          .orElse(null);

  private EnvelopeTags() {}

  /** Throws if this version of Pekko does not fit. */
  static void check() {
    if (PekkoVersion.isAtLeast2()) {
      EventEnvelope<String> plain =
          EventEnvelope.create(Offset.noOffset(), "id", 1, "event", 0, "type", 0);
      PekkoFeature.expect(!with(plain, List.of("tag")).equals(plain), "an envelope takes no tags");
    }
  }

  /** Returns the envelope with these tags; on Pekko 1, as it is. */
  @SuppressWarnings("unchecked") // it has the same event
  public static <E> EventEnvelope<E> with(EventEnvelope<E> plain, List<String> tags) {
    if (tags.isEmpty() || WITH_TAGS == null) {
      return plain;
    }
    try {
      return (EventEnvelope<E>)
          WITH_TAGS.newInstance(
              plain.offset(),
              plain.persistenceId(),
              plain.sequenceNr(),
              plain.eventOption(),
              plain.timestamp(),
              plain.eventMetadata(),
              plain.entityType(),
              plain.slice(),
              /* filtered */ false,
              /* source */ "",
              CollectionConverters.asScala(tags).toSet());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("an envelope with tags cannot be made: " + e, e);
    }
  }
}
