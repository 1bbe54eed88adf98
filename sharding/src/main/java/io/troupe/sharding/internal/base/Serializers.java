package io.troupe.sharding.internal.base;

import java.io.NotSerializableException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;

/** Tells which classes of the application have a serializer. Thread-safe. */
public final class Serializers {
  private final Serialization serialization;
  private final Map<Class<?>, Boolean> known = new ConcurrentHashMap<>();

  public Serializers(ClassicActorSystemProvider system) {
    this.serialization = SerializationExtension.get(system);
  }

  public boolean hasOneFor(Class<?> type) {
    return known.computeIfAbsent(type, this::findsOne);
  }

  private boolean findsOne(Class<?> type) {
    try {
      return !(serialization.serializerFor(type) instanceof DisabledJavaSerializer);
    } catch (NotSerializableException none) {
      return false;
    }
  }
}
