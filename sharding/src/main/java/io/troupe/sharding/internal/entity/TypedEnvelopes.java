package io.troupe.sharding.internal.entity;

import io.troupe.actors.spi.Feature;
import io.troupe.sharding.internal.common.Serializers;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * Decides whether the application's envelope of a typed entity travels to other nodes, or only its
 * content. Release 58752d80 always sent the content: its nodes cannot open an envelope, and
 * programs written for it may have no serializer for one. Thread-safe.
 */
final class TypedEnvelopes {
  private final Serializers serializers;
  private final IntSupplier level;

  TypedEnvelopes(ClassicActorSystemProvider system, IntSupplier level) {
    this.serializers = new Serializers(system);
    this.level = level;
  }

  boolean travels(Object envelope) {
    return Feature.TYPED_ENVELOPES.isIn(level.getAsInt())
        && serializers.hasOneFor(envelope.getClass());
  }
}
