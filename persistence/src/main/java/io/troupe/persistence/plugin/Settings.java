package io.troupe.persistence.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.annotation.InternalApi;

/** Reads the settings of a plugin. Every error names the full key, the value and the fix. */
@InternalApi
public final class Settings {
  private static final Set<String> FREE_FORM =
      Set.of("event-adapters", "event-adapter-bindings", "snapshot-adapters");
  private static final Set<String> PEKKO_FALLBACKS =
      Set.of(
          "pekko.persistence.journal-plugin-fallback",
          "pekko.persistence.snapshot-store-plugin-fallback",
          "pekko.persistence.state-plugin-fallback");

  /** Not of the thread's class loader, which need not have the libraries. */
  private static final Config DEFAULTS =
      ConfigFactory.defaultReference(Settings.class.getClassLoader());

  private Settings() {}

  /**
   * Refuses unknown keys, which are usually misspelt.
   *
   * @param config the section of a plugin
   * @param path of that section
   * @param reference path of the plugin's section in {@code reference.conf}
   */
  public static void rejectUnknownKeys(Config config, String path, String reference) {
    Set<String> known = new TreeSet<>(leaves(DEFAULTS.getConfig(reference)));
    for (String fallback : PEKKO_FALLBACKS) {
      known.addAll(leaves(DEFAULTS.getConfig(fallback)));
    }
    for (String key : leaves(config)) {
      if (!known.contains(key) && FREE_FORM.stream().noneMatch(key::startsWith)) {
        throw new ConfigException.BadPath(
            path + "." + key,
            "unknown key; remove it or correct its spelling. Known keys: "
                + leaves(DEFAULTS.getConfig(reference)));
      }
    }
  }

  /** Returns whether Pekko reads {@code key}, which has no dots, in the section of any plugin. */
  public static boolean isKeyOfPekko(String key) {
    return FREE_FORM.contains(key)
        || PEKKO_FALLBACKS.stream()
            .anyMatch(fallback -> DEFAULTS.getObject(fallback).containsKey(key));
  }

  /**
   * Returns whether the section of a plugin sets a key to other than its default.
   *
   * @param reference path of the plugin's section in {@code reference.conf}
   */
  public static boolean isChanged(Config config, String key, String reference) {
    return config.hasPath(key)
        && !config.getString(key).equals(DEFAULTS.getConfig(reference).getString(key));
  }

  private static Set<String> leaves(Config config) {
    Set<String> keys = new TreeSet<>();
    config.entrySet().forEach(entry -> keys.add(entry.getKey()));
    return keys;
  }

  /** Returns a directory; its path must not be empty. */
  public static Path directory(Config config, String path, String key) {
    String value = config.getString(key);
    if (value.isBlank()) {
      throw new ConfigException.BadValue(path + "." + key, "is empty; name a directory");
    }
    return Path.of(value);
  }

  /** Returns a size such as {@code 64 MiB}, which must be within the bounds. */
  public static int bytes(Config config, String path, String key, int least, int most) {
    return within(config.getBytes(key), path, key, least, most, "bytes");
  }

  /** Returns a count, which must be within the bounds. */
  public static int number(Config config, String path, String key, int least, int most) {
    return within(config.getLong(key), path, key, least, most, "");
  }

  private static int within(long value, String path, String key, int least, int most, String unit) {
    if (value < least || value > most) {
      throw new ConfigException.BadValue(
          path + "." + key,
          String.format("is %d %s; use a value from %d to %d", value, unit, least, most));
    }
    return (int) value;
  }
}
