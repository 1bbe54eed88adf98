package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtensionId;
import org.apache.pekko.persistence.PersistencePlugin;
import org.apache.pekko.persistence.query.PersistenceQuery;
import scala.jdk.javaapi.CollectionConverters;

/** Finds the plugin id of a read journal, which Pekko keeps in a private field. */
public final class StartedReadJournals {
  private StartedReadJournals() {}

  /** Returns empty unless {@code PersistenceQuery} has made this very object. */
  public static Optional<String> idOf(ActorSystem system, Object readJournal) {
    Object started;
    try {
      started = ((AtomicReference<?>) plugins().get(PersistenceQuery.get(system))).get();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(
          "the read journals of Pekko were found at the start, and are not any more", e);
    }
    return CollectionConverters.asJava((scala.collection.Map<?, ?>) started).entrySet().stream()
        .filter(entry -> isMadeBy((ExtensionId<?>) entry.getValue(), system, readJournal))
        .map(entry -> (String) entry.getKey())
        .findFirst();
  }

  @SuppressWarnings("ReferenceEquality") // asks for this very instance
  private static boolean isMadeBy(ExtensionId<?> plugin, ActorSystem system, Object readJournal) {
    try {
      return plugin.apply(system) instanceof PersistencePlugin.PluginHolder<?, ?> holder
          && holder.javadslPlugin() == readJournal;
    } catch (Exception couldNotStart) {
      return false;
    }
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() throws NoSuchFieldException {
    PekkoFeature.expect(
        plugins().getType() == AtomicReference.class,
        "PersistenceQuery keeps its plugins in another way");
  }

  private static Field plugins() throws NoSuchFieldException {
    Field plugins = PersistencePlugin.class.getDeclaredField("plugins");
    plugins.setAccessible(true);
    return plugins;
  }
}
