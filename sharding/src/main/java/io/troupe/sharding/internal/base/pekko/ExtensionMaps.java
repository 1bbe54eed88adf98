package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.util.concurrent.ConcurrentMap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.ExtensionSetup;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Enters an extension under an id of Pekko's, in the private map of the classic or the typed
 * ActorSystem. Pekko offers that only to the code that creates the ActorSystem.
 */
public final class ExtensionMaps {
  private record Probe() implements Extension, org.apache.pekko.actor.Extension {}

  private ExtensionMaps() {}

  /** Enters a classic extension. Returns false if the id has an extension, or is starting one. */
  public static <T extends org.apache.pekko.actor.Extension> boolean enter(
      ActorSystem system, org.apache.pekko.actor.ExtensionId<T> id, T extension) {
    return mapOf(system).putIfAbsent(id, extension) == null;
  }

  /** Does the same for a typed extension. */
  public static <T extends Extension> boolean enter(
      ActorSystem system, ExtensionId<T> id, T extension) {
    return mapOf(Adapter.toTyped(system)).putIfAbsent(id, extension) == null;
  }

  /** Returns whether the creator of the ActorSystem has given an extension of its own for an id. */
  public static boolean hasSetup(ActorSystem system, ExtensionId<?> id) {
    return CollectionConverters.asJava(system.settings().setup().setups()).values().stream()
        .anyMatch(setup -> setup instanceof ExtensionSetup<?> own && own.extId().equals(id));
  }

  /** Throws if this version of Pekko does not fit. */
  static void check(ActorSystem system) {
    AbstractExtensionId<Probe> classic =
        new AbstractExtensionId<>() {
          @Override
          public Probe createExtension(ExtendedActorSystem any) {
            return new Probe();
          }
        };
    ExtensionId<Probe> typed =
        new ExtensionId<>() {
          @Override
          public Probe createExtension(org.apache.pekko.actor.typed.ActorSystem<?> any) {
            return new Probe();
          }
        };
    enter(system, classic, new Probe());
    enter(system, typed, new Probe());
    PekkoFeature.expect(
        system.hasExtension(classic) && Adapter.toTyped(system).hasExtension(typed),
        "the ActorSystem does not find an extension in its map");
  }

  /** Scala puts the name of a trait before the name of the trait's field. */
  @SuppressWarnings("unchecked") // Pekko's values are of any class
  private static ConcurrentMap<Object, Object> mapOf(Object system) {
    for (Field field : system.getClass().getDeclaredFields()) {
      if (field.getName().matches("(.*\\$)?extensions") && field.trySetAccessible()) {
        try {
          return (ConcurrentMap<Object, Object>) field.get(system);
        } catch (IllegalAccessException e) {
          throw new LinkageError(field + " cannot be read", e);
        }
      }
    }
    throw new IllegalStateException(system.getClass().getName() + " has no map of extensions");
  }
}
