package io.troupe.sharding.internal.entity;

import io.troupe.sharding.internal.common.Serializers;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * Decides whether the application's envelope of a typed entity travels to other nodes, or only its
 * content. Release 58752d80 always sent the content: its nodes cannot open an envelope, and
 * programs written for it may have no serializer for one. Thread-safe.
 */
final class TypedEnvelopes {
  /** The level of compatibility from which nodes open envelopes. */
  private static final int LEVEL = 2;

  private final Serializers serializers;
  private final IntSupplier level;

  TypedEnvelopes(ClassicActorSystemProvider system, IntSupplier level) {
    this.serializers = new Serializers(system);
    this.level = level;
  }

  boolean travels(Object envelope) {
    return level.getAsInt() >= LEVEL && serializers.hasOneFor(envelope.getClass());
  }
}
