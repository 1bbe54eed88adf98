package io.troupe.management.internal.routes;

import io.troupe.sharding.spi.EntityReader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The mark of a mended entity, as the routes show it. */
record MendView(@Nullable String request, long sequenceNr) {
  static Optional<MendView> of(Optional<EntityReader.Mended> mark) {
    return mark.map(it -> new MendView(it.request().orElse(null), it.sequenceNr()));
  }
}
