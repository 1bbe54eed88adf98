package io.troupe.persistence.internal.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The contents of all {@code reference.conf} files. A system property fills a substitution, but
 * adds no key to Troupe's and changes no value. A substitution that only the application's
 * configuration can fill stays unresolved. Thread-safe.
 */
public final class Defaults {
  /** The keys are weak, so that an application that is reloaded can be collected. */
  private static final Map<ClassLoader, Config> BY_LOADER = new WeakHashMap<>();

  private Defaults() {}

  /** Returns the files that Troupe's class loader finds. The thread's need not find any. */
  public static Config ofTroupe() {
    return of(Defaults.class.getClassLoader());
  }

  /** Returns the files that a class loader finds, and then those of {@link #ofTroupe}. */
  public static synchronized Config of(ClassLoader loader) {
    Config defaults = BY_LOADER.get(loader);
    if (defaults == null) {
      defaults =
          filesOf(loader)
              .withFallback(
                  loader.equals(Defaults.class.getClassLoader())
                      ? ConfigFactory.systemProperties().withoutPath("troupe").withoutPath("pekko")
                      : ofTroupe())
              .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
      BY_LOADER.put(loader, defaults);
    }
    return defaults;
  }

  private static Config filesOf(ClassLoader loader) {
    try {
      return ConfigFactory.defaultReferenceUnresolved(loader); // Pekko has parsed these already
    } catch (ConfigException.UnresolvedSubstitution needsTheApplication) {
      return ConfigFactory.parseResources(loader, "reference.conf");
    }
  }
}
