package io.troupe.sharding.internal.base.pekko;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import org.apache.pekko.actor.ActorSystem;

/**
 * Changes the configuration of an ActorSystem that is loading its first extensions. HOCON cannot
 * make one section depend on the value of a key, and Pekko reads a plugin's section only when the
 * plugin is first used.
 */
public final class SystemConfig {
  private SystemConfig() {}

  /**
   * Returns false if Pekko Persistence has started, and so may have read the old sections.
   *
   * @throws IllegalAccessException if Java lets no final field be set
   */
  public static boolean replace(ActorSystem system, Config config) throws IllegalAccessException {
    try {
      field().set(system.settings(), config);
    } catch (NoSuchFieldException e) {
      throw new LinkageError("the configuration was found at the start, and is not any more", e);
    }
    return !system.hasExtension(org.apache.pekko.persistence.Persistence$.MODULE$);
  }

  /** Throws if this version of Pekko does not fit. */
  static void check(ActorSystem system) throws ReflectiveOperationException {
    PekkoFeature.expect(
        system.settings().config().equals(field().get(system.settings())),
        "the ActorSystem keeps its configuration in another way");
  }

  private static Field field() throws NoSuchFieldException {
    Field config = ActorSystem.Settings.class.getDeclaredField("config");
    config.setAccessible(true);
    return config;
  }
}
