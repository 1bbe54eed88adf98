package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import io.troupe.persistence.internal.settings.Section;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the keys of Troupe's dispatchers and plugins, which are read only when the dispatcher or
 * plugin is first used. Many sections have the same keys, so a rule belongs to a key's last part.
 */
final class LateKeys {
  private static final List<String> TYPES = List.of("Dispatcher", "PinnedDispatcher");
  private static final List<String> EXECUTORS =
      List.of(
          "default-executor",
          "fork-join-executor",
          "thread-pool-executor",
          "affinity-pool-executor",
          "virtual-thread-executor");
  private static final List<String> FILTER_MODES =
      List.of("fail", "warn", "repair-by-discard-old", "off");
  private static final Map<String, ConfigValue> DEFAULTS = new TreeMap<>();

  static {
    KnownKeys.ALL
        .toConfig()
        .entrySet()
        .forEach(it -> DEFAULTS.put("troupe." + it.getKey(), it.getValue()));
  }

  private final Section keys;
  private final ClassLoader loader;

  private LateKeys(Config system, ClassLoader loader) {
    this.keys = TroupeSettings.section(system, "");
    this.loader = loader;
  }

  /** Refuses a wrong value, and names its key. */
  static void check(Config system, ClassLoader loader) {
    LateKeys rules = new LateKeys(system, loader);
    DEFAULTS.forEach((key, standard) -> {
      if (system.hasPath(key) && !system.getValue(key).equals(standard)) {
        rules.check(key);
      }
    });
  }

  private void check(String key) {
    switch (key.substring(key.lastIndexOf('.') + 1)) {
      case "type" -> requireClassOr(key, TYPES);
      case "executor" -> {
        if (!keys.text(key).isEmpty()) {
          requireClassOr(key, EXECUTORS);
        }
      }
      case "class", "lease-class" ->
          keys.require(
              isClass(keys.text(key)), key, "name a class on the class path, or leave the key out");
      case "throughput" -> keys.number(key);
      case "parallelism-min", "max-failures" -> keys.number(key, 0);
      case "parallelism-max" -> keys.number(key, 1);
      case "parallelism-factor" -> keys.factor(key);
      case "fixed-pool-size" -> {
        if (!keys.text(key).equals("off")) {
          keys.number(key, 1);
        }
      }
      case "max-wait", "blocked-after", "call-timeout", "reset-timeout" ->
          keys.duration(key, Duration.ZERO);
      case "plugin-dispatcher" -> // empty for Pekko's default dispatcher
          keys.require(
              keys.text(key).isEmpty() || exists(keys.text(key)),
              key,
              "name the section of a dispatcher");
      case "replay-dispatcher", "read-dispatcher", "io-dispatcher" ->
          keys.require(exists(keys.text(key)), key, "name the section of a dispatcher");
      case "journal-plugin" -> requireJournal(key);
      case "write-plugin" -> {
        if (!keys.text(key).isEmpty()) {
          requireJournal(key);
        }
      }
      case "mode" ->
          keys.require(
              !key.endsWith(".replay-filter.mode")
                  || FILTER_MODES.contains(keys.text(key).toLowerCase(Locale.ROOT)),
              key,
              "use fail, or off");
      case "shares-data", "write-response-global-order" -> keys.flag(key);
      case "dir" -> keys.file(key);
      default -> {} // the module reads the key at the start
    }
  }

  private void requireJournal(String key) {
    keys.require(exists(keys.text(key) + ".class"), key, "name the section of a journal");
  }

  private void requireClassOr(String key, List<String> words) {
    String value = keys.text(key);
    keys.require(
        words.contains(value) || isClass(value),
        key,
        "use " + String.join(", ", words) + ", or the name of a class");
  }

  private boolean exists(String path) {
    try {
      return keys.config().hasPath(path);
    } catch (ConfigException.BadPath noPath) {
      return false;
    }
  }

  private boolean isClass(String name) {
    try {
      Class.forName(name, false, loader);
      return true;
    } catch (ClassNotFoundException | LinkageError missing) {
      return false;
    }
  }
}
