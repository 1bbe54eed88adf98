package io.troupe.s3.internal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds a setting in the system properties, the node's {@code Config}, {@code application.conf} or
 * the environment.
 */
final class SettingSources {
  private SettingSources() {}

  /**
   * Returns the first value that is not blank.
   *
   * @throws IllegalArgumentException if the configuration has no text or number there
   */
  static Optional<String> find(String key, Function<String, Optional<String>> ofNode) {
    return unlessBlank(System.getProperty(key))
        .or(() -> ofNode.apply(key).flatMap(SettingSources::unlessBlank))
        .or(() -> hasConfigLibrary() ? ApplicationConf.find(key) : Optional.empty())
        .or(() -> unlessBlank(System.getenv(variableOf(key))));
  }

  static String variableOf(String key) {
    return key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
  }

  /** A secret that comes from a file often ends with a line break. */
  static Optional<String> unlessBlank(@Nullable String value) {
    return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
  }

  /** The operator's command runs without it. */
  private static boolean hasConfigLibrary() {
    return SettingSources.class.getClassLoader().getResource("com/typesafe/config/Config.class")
        != null;
  }

  /** A class of its own, which is loaded only if the library is there. */
  private static final class ApplicationConf {
    private static Optional<String> find(String key) {
      try {
        Config config =
            ConfigFactory.defaultApplication()
                .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
        return config.hasPath(key) ? unlessBlank(config.getString(key)) : Optional.empty();
      } catch (ConfigException e) {
        // Its message may quote a secret.
        throw new IllegalArgumentException(
            key + " cannot be read from application.conf: write it as text in quotes");
      }
    }
  }
}
