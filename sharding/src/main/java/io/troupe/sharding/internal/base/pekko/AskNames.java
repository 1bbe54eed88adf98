package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.LocalActorRefProvider;

/**
 * Gives the asks of an ActorSystem names that no other run of the node has used. Pekko names the
 * {@code replyTo} of an ask after a counter that begins at 0, and such a reference has no uid. But
 * a {@code replyTo} outlives its run in a send, a timer, a state, or an entity on another node. The
 * answer would then reach the ask that has the same name after a restart.
 *
 * <p>So this class moves Pekko's counter to a random place. A prefix of Troupe's own would miss the
 * asks that Pekko makes, as to a region or a singleton.
 */
public final class AskNames {
  private AskNames() {}

  /** Moves the counter to a place that follows from the random id of this run. */
  public static void startAt(ActorSystem system, long run) {
    try {
      counterOf(system).addAndGet(run >>> 2);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Pekko's counter of asks is not found", e);
    }
  }

  /** Throws if this version of Pekko does not fit. */
  static void check(ActorSystem system) throws ReflectiveOperationException {
    long before = counterOf(system).get();
    ((ExtendedActorSystem) system).provider().tempPath();
    PekkoFeature.expect(counterOf(system).get() > before, "asks are not named after a counter");
  }

  /** A provider for a network has a local one inside. */
  private static AtomicLong counterOf(ActorSystem system) throws ReflectiveOperationException {
    Object provider = ((ExtendedActorSystem) system).provider();
    Object local =
        provider instanceof LocalActorRefProvider
            ? provider
            : read(provider, LocalActorRefProvider.class, "local");
    return read(local, AtomicLong.class, "tempNumber");
  }

  private static <T> T read(Object owner, Class<T> type, String name)
      throws ReflectiveOperationException {
    for (Class<?> each = owner.getClass(); each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (field.getType() == type && field.getName().endsWith(name)) {
          field.setAccessible(true);
          return type.cast(field.get(owner));
        }
      }
    }
    throw new NoSuchFieldException(owner.getClass().getName() + "." + name);
  }
}
