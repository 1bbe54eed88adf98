package io.troupe.sharding.internal.entity;

import java.io.NotSerializableException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;

/**
 * Decides whether the application's envelope of a typed entity travels to other nodes, or only its
 * content. Release 58752d80 always sent the content: its nodes cannot open an envelope, and
 * programs written for it may have no serializer for one. Thread-safe.
 */
final class TypedEnvelopes {
  /** The level of compatibility from which nodes open envelopes. */
  private static final int LEVEL = 2;

  private final Serialization serialization;
  private final IntSupplier level;
  private final Map<Class<?>, Boolean> hasSerializer = new ConcurrentHashMap<>();

  TypedEnvelopes(ClassicActorSystemProvider system, IntSupplier level) {
    this.serialization = SerializationExtension.get(system);
    this.level = level;
  }

  boolean travels(Object envelope) {
    return level.getAsInt() >= LEVEL
        && hasSerializer.computeIfAbsent(envelope.getClass(), this::findsSerializer);
  }

  private boolean findsSerializer(Class<?> envelope) {
    try {
      return !(serialization.serializerFor(envelope) instanceof DisabledJavaSerializer);
    } catch (NotSerializableException none) {
      return false;
    }
  }
}
