package io.troupe.persistence.internal.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.Map;

/** The sections of persistence plugins, whose keys are partly Troupe's and partly Pekko's. */
public final class PluginSections {
  /** The key that marks a section in which Troupe has taken the place of another plugin. */
  public static final String REPLACED_CLASS = "replaced-class";

  private static final Config DEFAULTS = Defaults.ofTroupe();

  /** The application names the keys below these, so they are known as values. */
  private static final ConfigObject FREE_FORM =
      ConfigValueFactory.fromMap(
          Map.of("event-adapters", "", "event-adapter-bindings", "", "snapshot-adapters", ""));

  private static final ConfigObject KEYS_OF_PEKKO =
      FREE_FORM
          .withFallback(DEFAULTS.getObject("pekko.persistence.journal-plugin-fallback"))
          .withFallback(DEFAULTS.getObject("pekko.persistence.snapshot-store-plugin-fallback"))
          .withFallback(DEFAULTS.getObject("pekko.persistence.state-plugin-fallback"));

  private PluginSections() {}

  /**
   * Returns the section of a plugin, if all its keys are known.
   *
   * @param plugin the section, as Pekko passes it to the plugin
   * @param path of that section
   * @param reference path of the plugin's section in {@code reference.conf}
   */
  public static Section check(Config plugin, String path, String reference) {
    Section section = Section.of(plugin.atPath(path), path);
    ConfigObject known =
        FREE_FORM.withFallback(DEFAULTS.getObject(reference)).withFallback(KEYS_OF_PEKKO);
    if (!isOverOtherPlugin(plugin, known)) {
      section.rejectUnknownKeys(known);
    }
    return section;
  }

  /** HOCON merges a section that takes the id of another plugin with all keys of that plugin. */
  private static boolean isOverOtherPlugin(Config plugin, ConfigObject known) {
    return plugin.hasPath(REPLACED_CLASS)
        || plugin.entrySet().stream()
            .anyMatch(entry ->
                isDefault(entry.getValue())
                    && !known.containsKey(ConfigUtil.splitPath(entry.getKey()).get(0)));
  }

  /** Returns whether a value comes from a library, and not from the application. */
  public static boolean isDefault(ConfigValue value) {
    return "reference.conf".equals(value.origin().resource());
  }

  /** Returns whether Pekko reads {@code key}, which has no dots, in the section of any plugin. */
  public static boolean isKeyOfPekko(String key) {
    return KEYS_OF_PEKKO.containsKey(key);
  }

  /**
   * Returns whether the section of a plugin sets a key to other than its default.
   *
   * @param reference path of the plugin's section in {@code reference.conf}
   */
  public static boolean isChanged(Config plugin, String key, String reference) {
    return plugin.hasPath(key)
        && !plugin.getString(key).equals(DEFAULTS.getConfig(reference).getString(key));
  }
}
